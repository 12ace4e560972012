import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives
import Wire
import Workflows

/// Papers about devices, with the reasons for a closer look at some of them.
struct PapersModel {
    private static let pageSize: Int = 25

    let thread: DocumentThread
    let declined: DeviceRanges
    /// The doubtful ones first, and then the largest.
    var devices: [V1.Device]
    var findings: [DeviceID: [HTML]] = [:]
    /// The devices with open findings of the screen. Only a reviewer's model has any.
    var flagged: Set<DeviceID> = []
    var reports: [DeviceID: ScreenReport] = [:]
    var pageNumber: Int = 1
    /// Whether the network has announced approvals, for which older reviews do not count.
    var needsCoverage: Bool = false
    var months: [DeviceID: [V1.DeviceMonth]] = [:]

    var shown: ArraySlice<V1.Device> {
        devices.dropFirst((pageNumber - 1) * Self.pageSize).prefix(Self.pageSize)
    }

    var pageCount: Int { max(1, (devices.count + Self.pageSize - 1) / Self.pageSize) }

    func isApproved(_ device: V1.Device) -> Bool {
        device.review?.document == thread.number && (device.coverage != nil || !needsCoverage)
    }

    func isDoubtful(_ device: V1.Device) -> Bool {
        findings[device.id] != nil || flagged.contains(device.id)
    }

    /// The first day with energy of the devices that wait, if the usual first day would leave
    /// it out. What a paused device has reported is under suspicion, so nothing is proposed for it.
    var proposedFirstDay: Timestamp? {
        guard devices.allSatisfy({ $0.pausedByRecall == nil }), let day = earlyDays.min() else {
            return nil
        }
        // One day holds for all devices, and must not shorten any approval.
        return devices.map(Self.usualFirstDay).reduce(day, min)
    }

    var earlyDays: [Timestamp] {
        devices.filter { $0.waitingWattHours != nil }.flatMap { device in
            months[device.id, default: []].compactMap { month -> Timestamp? in
                guard let index = month.dayWattHours.firstIndex(where: { $0 > 0 }) else {
                    return nil
                }
                let day: Timestamp = .init(
                    month.month.start.rawValue + UInt64(index) * Timestamp.secondsPerDay)
                return day < Self.usualFirstDay(of: device) ? day : nil
            }
        }
    }

    private static func usualFirstDay(of device: V1.Device) -> Timestamp {
        CivilDay(device.coverage?.firstDay ?? device.registered).start
    }

    static func load(
        _ thread: DocumentThread, _ named: DeviceRanges, flagged: [DeviceID], _ client: NodeClient
    ) async throws -> PapersModel {
        let devices: [V1.Device] = try await client.devices(named.devices).values.sorted {
            ($1.capacityWatts, $0.id) < ($0.capacityWatts, $1.id)
        }
        var model: PapersModel = PapersModel(
            thread: thread, declined: thread.declinedDevices, devices: devices)
        if devices.contains(where: { $0.review != nil && $0.coverage == nil }) {
            model.needsCoverage = try await client.startOfApprovals() != nil
        }
        model.flagged = Set(flagged)
        try await model.findLookAlikes(client)
        let inPapers: DeviceRanges? = thread.first.devices()
        for device in devices {
            if device.suspension != nil { model.note(tr("It is suspended."), on: device) }
            if inPapers?.contains(device.id) == false {
                model.note(
                    tr("The papers do not name it, and no standing approval has covered it."),
                    on: device)
            } else if device.entry > thread.first.header.entry, !model.isApproved(device) {
                model.note(
                    tr("It was changed after these papers, so the owner must send new ones."),
                    on: device)
            }
        }
        model.devices = devices.filter(model.isDoubtful) + devices.filter { !model.isDoubtful($0) }
        return model
    }

    mutating func show(page number: Int, _ client: NodeClient) async throws {
        pageNumber = min(max(1, number), pageCount)
        months = try await client.latestMonths(
            of: Set(
                (shown.filter { $0.readCount > 0 } + devices.filter { $0.waitingWattHours != nil })
                    .map(\.id)
            ).sorted())
    }

    private mutating func note(_ finding: HTML, on device: V1.Device) {
        findings[device.id, default: []].append(finding)
    }

    private mutating func findLookAlikes(_ client: NodeClient) async throws {
        let found: LookAlikes = try await LookAlikes(of: devices, client)
        for (device, twin) in found.twins {
            findings[device, default: []].append(
                tr(
                    """
                    It may be registered twice: <a>{id}</a> has the same position, capacity and \
                    commissioning date.
                    """, ["id": twin.description], link: "/devices/\(twin)"))
        }
        for device in found.tooCommon {
            findings[device, default: []].append(
                tr("Thousands of devices have the same position, capacity and commissioning date."))
        }
    }
}
