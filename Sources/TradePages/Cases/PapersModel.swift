import Catalogue
import Client
import Ledger
import Localization
import Markup
import Primitives
import Wire
import Workflows

/// Papers about devices, with the reasons for a closer look at some of them.
struct PapersModel {
    private static let pageSize: Int = 25
    /// Each look-up of look-alikes is a request, so only the largest devices get one.
    private static let lookUps: Int = 200

    let thread: DocumentThread
    /// The doubtful ones first, and then the largest.
    var devices: [V1.Device]
    var findings: [DeviceID: [HTML]] = [:]
    /// The number of devices that were not compared with those of other papers.
    var notCompared: Int = 0
    var pageNumber: Int = 1
    var months: [DeviceID: [V1.DeviceMonth]] = [:]

    var shown: ArraySlice<V1.Device> {
        devices.dropFirst((pageNumber - 1) * Self.pageSize).prefix(Self.pageSize)
    }

    var pageCount: Int { max(1, (devices.count + Self.pageSize - 1) / Self.pageSize) }

    func isApproved(_ device: V1.Device) -> Bool { device.review?.document == thread.number }

    static func load(_ thread: DocumentThread, _ named: DeviceRanges, _ client: NodeClient)
        async throws -> PapersModel
    {
        let devices: [V1.Device] = try await client.devices(named.devices).values.sorted {
            ($1.capacityWatts, $0.id) < ($0.capacityWatts, $1.id)
        }
        var model: PapersModel = PapersModel(thread: thread, devices: devices)
        try await model.findLookAlikes(client)
        for device in devices {
            if device.suspension != nil { model.note(tr("It is suspended."), on: device) }
            if device.entry > thread.first.header.entry, !model.isApproved(device) {
                model.note(
                    tr("It was changed after these papers, so the owner must send new ones."),
                    on: device)
            }
        }
        model.devices =
            devices.filter { model.findings[$0.id] != nil }
            + devices.filter { model.findings[$0.id] == nil }
        return model
    }

    mutating func show(page number: Int, _ client: NodeClient) async throws {
        pageNumber = min(max(1, number), pageCount)
        for device in shown where device.readCount > 0 {
            months[device.id] = try await client.page(.months(of: device.id), after: nil, limit: 12)
                .items
        }
    }

    private mutating func note(_ finding: HTML, on device: V1.Device) {
        findings[device.id, default: []].append(finding)
    }

    /// Small plants are built in series, so only another owner's twin is doubtful for them.
    private mutating func findLookAlikes(_ client: NodeClient) async throws {
        var known: [PlantLikeness: [V1.Device]] = [:]
        let own: [PlantLikeness?: [V1.Device]] = Dictionary(grouping: devices) {
            $0.details.flatMap(PlantLikeness.init)
        }
        for device in devices {
            guard let likeness = device.details.flatMap(PlantLikeness.init) else { continue }
            if known[likeness] == nil, known.count < Self.lookUps {
                known[likeness] = try await client.all(.devices(likeness: likeness.hash))
            }
            if known[likeness] == nil { notCompared += 1 }
            let isLarge: Bool = device.capacityWatts >= PlantLikeness.distinctWatts
            let twin: V1.Device? = (known[likeness] ?? own[likeness] ?? []).first {
                $0.id != device.id && $0.id != device.predecessor && $0.id != device.successor
                    && (isLarge || $0.owner != device.owner)
            }
            guard let twin else { continue }
            note(
                tr(
                    """
                    It may be registered twice: <a>{id}</a> has the same position, capacity and \
                    commissioning date.
                    """, ["id": twin.id.description], link: "/devices/\(twin.id)"), on: device)
        }
    }
}
