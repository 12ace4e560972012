import Client
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The list of devices, and the forms that register more.
struct DevicesView {
    let list: DeviceList
    var files: JobListModel?
    var values = FormValues()
    /// The empty name has a problem of the whole form.
    var problems: [String: String] = [:]
    var notice = HTML.empty
    /// The warning about names that strangers can guess.
    var publicNames: Phrase?

    var page: PortalPage {
        let mayAdd = list.owners.first?.roles.contains(.devices) == true
        var table = DeviceTable(list: list).card
        if table.isEmpty, !mayAdd {
            table = .notice(tr("No devices are registered yet."), .neutral)
        }
        let add = HTML.linkButton("#more", tr("Add devices"), icon: .plus)
        let warning: HTML = publicNames.map { .note("\($0)") } ?? .empty
        return PortalPage(
            Phrase("Devices"), menu: .devices,
            actions: mayAdd && !table.isEmpty ? add : .empty,
            hasProblems: !problems.isEmpty,
            body: notice + table + warning + (mayAdd ? .split(registration, aside: upload) : .empty)
                + (files.map { JobListView(model: $0).card } ?? .empty))
    }

    /// The result of registering one device.
    static func notice(_ outcome: DeviceOutcome, name: String, typed: String) -> HTML {
        let number = outcome.device?.description ?? ""
        let label: HTML = "\(user: name) (\(number))"
        let link: HTML = outcome.device.map { .link(.device($0), label) } ?? label
        let result =
            switch outcome.status {
            case .known: tr("{name} was already registered.", ["name": link])
            case .updated: tr("{name} is changed.", ["name": link])
            default: tr("{name} is registered.", ["name": link])
            }
        return .done(
            name == typed ? result : "\(result) \(tr("Files may keep using your spelling."))")
    }

    private var registration: HTML {
        var fields = values.html(DeviceFields.required + DeviceFields.optional, problems)
        if let problem = problems[""].map(ManualLink.message) {
            fields = """
                <p class="problem" role="alert" tabindex="-1" autofocus>\(problem)</p>
                \(fields)
                """
        }
        if problems["accept"] != nil, values["do"] != DeviceSale.takeOverName {
            fields += FormValues().html([DeviceFields.confirmation], problems)
        }
        let owner = tr(
            "It will belong to {name}. For a client’s device, <a>act for that client</a> first.",
            ["name": HTML(user: list.owners.first?.name ?? "")], link: .clients)
        return .card(
            tr("Register a device"), note: list.owners.count > 1 ? owner : .empty, id: "more",
            .form(.devices, tr("Register device"), fields)
                + DeviceSale.takeOverForm(values, problems))
    }

    private var upload: HTML {
        let help = tr(
            """
            Fill in <a>this table</a> with one row per device, replacing its example row. Upload \
            it as a spreadsheet or as CSV.
            """, link: .deviceTemplate)
        let fields =
            HTML.hidden("kind", "devices") + .field(.init("file", tr("File"), .input("file")))
        let owners: HTML = tr(
            "For your clients’ devices, add a column “client” with each owner’s name.")
        return .card(
            tr("Register many devices"), note: list.owners.count > 1 ? owners : .empty,
            "<p>\(help)</p>\n"
                + .form(.upload, tr("Upload"), files: true, isPrimary: false, fields))
    }
}
