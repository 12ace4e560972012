import Client
import FormData
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire
import Workflows

/// Closes the devices that were selected in the list, which may belong to several clients.
struct DeviceClosing: VisitorPage {
    let visit: Visit

    func close(_ values: FormValues) async throws -> PortalAnswer {
        let list: DevicesPage = DevicesPage(visit: visit)
        let path: PortalURL = .closeDevices
        let ids = Set(values.all("device").compactMap { DeviceID(argument: $0) })
        guard (1...V1.pageLimit).contains(ids.count) else {
            let text = tr("Select from 1 to {limit} devices first.", ["limit": V1.pageLimit])
            return try await list.page(notice: .notice(text, .bad))
        }
        var roles = try await FleetLoader(visit: visit).managedClients().rolesByAccount
        roles[visitor.account] = visitor.roles
        let devices = try await active(ids)
        guard devices.allSatisfy({ roles[$0.owner]?.contains(.devices) == true }) else {
            return DevicePage.unknown
        }
        guard ConfirmationPage.isConfirmed(values) || devices.isEmpty else {
            return .page(try await question(devices, values).page(sendingTo: path))
        }
        let problem: Phrase
        do {
            let end = try DeviceFields.start("end", values, now: context.clock.now)
            for (owner, own) in Dictionary(grouping: devices, by: \.owner).sorted(by: {
                $0.key < $1.key
            }) {
                try await close(own, of: owner, from: end, typed: values["end"])
            }
            let text = tr(
                "{count} device was closed.", plural: "{count} devices were closed.",
                count: devices.count)
            return try await list.page(notice: .done(text))
        } catch let invalid as RowProblem {
            problem = invalid.message
        } catch ClientFailure.refused(let reason) {
            problem = reason.phrase
        }
        var view = try await question(active(ids), values)
        view.problem = problem
        view.closed = devices.count - view.devices.count
        return .page(view.page(sendingTo: path))
    }

    /// A day begins at each device's own midnight.
    private func close(
        _ devices: [V1.Device], of owner: AccountID, from end: Timestamp?, typed text: String
    ) async throws {
        guard let end else {
            return try await editor(for: owner).close(devices.map(\.id), from: nil)
        }
        var groups: [Timestamp: [DeviceID]] = [:]
        for device in devices {
            let time: Timestamp = try await LocalZone.start(
                typed: text, as: end, at: device, client)
            groups[time, default: []].append(device.id)
        }
        for (time, ids) in groups.sorted(by: { $0.key < $1.key }) {
            try await editor(for: owner).close(ids, from: time)
        }
    }

    func question(_ devices: [V1.Device], _ values: FormValues) async throws -> DeviceClosingView {
        let names = try await store.names(of: devices)
        let owners = try await client.names(of: devices.map(\.owner))
        return DeviceClosingView(
            devices: devices.map { ($0.id, names[$0.id], owners[$0.owner]) }, end: values["end"])
    }

    /// Leaves out closed devices, so that a form that is sent again does no harm.
    private func active(_ ids: Set<DeviceID>) async throws -> [V1.Device] {
        try await client.devices(ids).values.filter { $0.status == .active }.sorted {
            $0.id < $1.id
        }
    }
}

/// Asks for confirmation, and names each device and the account that would sign for it.
struct DeviceClosingView {
    let devices: [(id: DeviceID, name: String?, owner: String)]
    var end = ""
    var problem: Phrase?
    /// The number of devices that were closed before the problem.
    var closed = 0

    func page(sendingTo path: PortalURL) -> PortalPage {
        let warning = tr(
            "{count} device will be permanently closed, and later readings refused.",
            plural: "{count} devices will be permanently closed, and later readings refused.",
            count: devices.count)
        let table = HTML.table(
            tr("Devices"), [.text(tr("Device")), .text(tr("Number")), .text(tr("Owner"))],
            devices.map {
                [HTML(user: $0.name ?? "\($0.id)"), HTML($0.id.description), HTML(user: $0.owner)]
            }, showsCaption: false)
        var day = DeviceForms.end
        day.value = end
        day.problem = problem?.localized
        let fields =
            devices.map { HTML.hidden("device", "\($0.id)") } + [
                .hidden("do", "close"), .hidden("sure", "yes"), .field(day),
            ]
        let button = tr(
            "Close {count} device", plural: "Close {count} devices", count: devices.count)
        let done = tr(
            "{count} device was closed.", plural: "{count} devices were closed.", count: closed)
        return PortalPage(
            Phrase("Check and confirm"), menu: .devices, hasProblems: problem != nil,
            body: """
                \(closed > 0 ? HTML.done(done) : .empty)<section><p class="lead">\(warning)</p>
                \(table)\(HTML.form(path, button, isGrave: true, "\(fields)"))
                <p>\(HTML.link(.devices, tr("No, back")))</p></section>

                """)
    }
}

extension VisitorPage {
    func editor(for owner: AccountID, acceptsDoubts: Bool = false) -> DeviceEditor {
        var signer: Signer = context.signer(owner, visitor.key)
        signer.isConfirmed = acceptsDoubts
        return DeviceEditor(signer, channel: .web)
    }
}
