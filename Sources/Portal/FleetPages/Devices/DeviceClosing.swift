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
            try await close(devices.map(\.id), from: end, values)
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
        return .page(view.page(sendingTo: path))
    }

    /// A day begins at each device's own midnight.
    private func close(_ ids: [DeviceID], from end: Timestamp?, _ values: FormValues) async throws {
        try await carryOut("close-devices", .devices, values) { plan in
            try await DeviceEditor.close(ids, in: plan, client) {
                context.signer($0.owner, visitor.key)
            } from: { device in
                guard let end else { return nil }
                return try await LocalZone.start(typed: values["end"], as: end, at: device, client)
            }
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
        return PortalPage(
            Phrase("Check and confirm"), menu: .devices, hasProblems: problem != nil,
            body: """
                <section><p class="lead">\(warning)</p>
                \(table)\(HTML.form(path, button, isGrave: true, "\(fields)"))
                <p>\(HTML.link(.devices, tr("No, back")))</p></section>

                """)
    }
}
