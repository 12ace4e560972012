import Catalogue
import Client
import Foundation
import Intake
import Ledger
import Localization
import Markup
import Primitives
import Synchronization
import Wire

/// An account's devices, and registering more of them.
struct DevicesPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    static let kinds = [
        "Solar Home System", "Rooftop Solar", "Mini-Grid", "Micro-Grid", "Irrigation Pump",
        "Behind-the-Meter", "Solar Lantern", "Other",
    ]
    static let users = [
        "Residential", "Community", "School", "Health Facility", "Commercial", "Industrial",
        "Agriculture", "Public Sector", "Utility",
    ]

    /// Named as the columns of the importers' table are.
    private static let fields: [HTML.FormField] = [
        .init(
            "externalId", "Your name for it",
            hint: """
                As in your files of readings: ROOF-1. Never a person’s name or phone number: the \
                ledger keeps a hash of it forever, and such a name can be guessed from that.
                """),
        .init("countryCode", "Country", hint: "Its code or name: KEN or Kenya."),
        .init(
            "latitude", "Latitude",
            hint: "Degrees, north positive: -1.28. Homes are shown to half a degree."),
        .init("longitude", "Longitude", hint: "Degrees, east positive: 36.82."),
        .init(
            "capacity", "Size in kW", hint: "Of the inverter: 27.6; a 200 W home system has 0.2."),
        .init(
            "commissioningDate", "Works since", .input("date"),
            hint: "The first day, as 2024-05-31."),
        .init("deviceDescription", "Kind", choice(of: kinds)),
        .init("offTaker", "Who uses its energy", choice(of: users)),
        .init(
            "gridInterconnection", "Connected to the grid",
            .choice([("", "Please choose"), ("false", "No"), ("true", "Yes")])),
        .init(
            "meterSerial", "Serial number of its meter",
            hint: "Only a hash of it is published; one meter is registered once.",
            isRequired: false),
        .init(
            "countsFrom", "Counts from", .input("date"),
            hint: "Only if its earlier energy was certified elsewhere. This cannot be changed.",
            isRequired: false),
        .init(
            "deemedThrough", "Deemed through the year", .input("number"),
            hint: "Only if it got certificates at installation, such as Australian STCs.",
            isRequired: false),
        .init("deemedCertificates", "Numbers of those certificates", isRequired: false),
    ]

    /// What the form calls columns of the table, in quotation marks.
    static func labels(of columns: [String]) -> [HTML] {
        columns.map { column in "“\(fields.first { $0.name == column }?.label ?? HTML(column))”" }
    }

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty, finding wanted: String = "", after cursor: String = ""
    ) async throws -> PortalAnswer {
        let list = DeviceList(
            client: routes.client, account: visitor.account,
            names: try await routes.store.deviceNames(of: visitor.account))
        let registered = try await list.section(finding: wanted, after: cursor)
        let files = try await routes.store.jobs(of: visitor.account, openTo: visitor.roles)
            .filter { $0.kind == .devices }
        let mayAdd = visitor.roles.contains(.devices)
        let toForms: HTML = "<p><a href=\"#more\">Register more devices</a></p>\n"
        return .page(
            title: "Devices", place: "/my/devices", problems: problems,
            body: """
                \(notice)\(mayAdd && !registered.isEmpty ? toForms : .empty)\(registered)\
                \(mayAdd ? forms(values, problems) : .empty)\
                \(files.isEmpty ? .empty : HTML.section("Earlier files", JobListView.table(files)))
                """)
    }

    /// Nothing is chosen for somebody who did not look: what is registered is public.
    private static func choice(of words: [String]) -> HTML.FormField.Control {
        .choice([("", "Please choose")] + words.map { ($0, $0) })
    }

    private func forms(_ values: FormValues, _ problems: [String: String]) -> HTML {
        """
        <div class="grid" id="more">
        <section class="w7"><h2>Register a device</h2>
        \(HTML.form("/my/devices", "Register", fields(values, problems)))</section>
        <section class="w5"><h2>Many at once</h2>
        <p>Fill in <a href="/my/devices/template.xlsx" download>this table</a>, a row for each
        device, and upload it; as CSV it is fine too. The second row is an example: write over
        it.</p>
        \(HTML.form(
            "/my/upload", "Upload", files: true,
            HTML.hidden("kind", "devices") + HTML.field(.init("file", "File", .input("file")))))\
        </section></div>

        """
    }

    /// The table that people fill in.
    ///
    /// - Parameter folder: where it may lie until it is sent.
    static func template(_ folder: String) throws -> PortalAnswer {
        let path = folder + "/template-" + Seal.random(16).hex
        defer { try? FileManager.default.removeItem(atPath: path) }
        // Codes that are the same for all solar devices.
        let places = DeviceLayout.columns.indices.filter {
            !["fuelCode", "deviceTypeCode"].contains(DeviceLayout.columns[$0])
        }
        let rows = [DeviceLayout.columns, DeviceLayout.example].map { row in places.map { row[$0] }
        }
        try WorkbookFile.write(rows, sheet: "Devices", to: path)
        return .file(try KeyFile.readFile(path, limit: 1 << 20), name: "devices.xlsx")
    }

    func register(_ values: FormValues) async throws -> PortalAnswer {
        let open = ["deviceDescription", "offTaker"].filter { values[$0].isEmpty }
        guard open.isEmpty else {
            let problems = open.map { ($0, "Please choose.") }
            return try await page(values, problems: Dictionary(uniqueKeysWithValues: problems))
        }
        let cells = DevicesPage.fields.map { (column: $0.name, value: values[$0.name]) }
        let row: DeviceRow
        do {
            row = try DeviceCells.row(
                cells + [("fuelCode", "ES100"), ("deviceTypeCode", "TC120")])
        } catch let problem as RowProblem {
            return try await page(
                values, problems: [problem.column ?? "externalId": problem.message.localized])
        }
        guard LedgerLimits.capacityWatts.contains(row.details.capacityWatts) else {
            let most = LedgerLimits.capacityWatts.upperBound.thousandth
            return try await page(
                values, problems: ["capacity": "More than 0, at most \(most) kW."])
        }
        var outcome: DeviceOutcome?
        var importer = DeviceImport(
            signer, channel: .web, acceptsDoubts: values["accept"] == "yes",
            updates: values["accept"] == "yes",
            notify: { outcome = $0 })
        do {
            try await importer.register([.success(row)])
        } catch let failure as ClientFailure {
            if !failure.isRefusal {
                // The ledger may have it later.
                try await routes.store.remember(
                    [(row.externalID, row.writtenName)], of: visitor.account)
            }
            throw failure
        }
        if case .refused(let problem) = outcome?.status {
            return try await page(
                values,
                problems: [
                    problem.remedy?.isConfirmation == true ? "accept" : "": problem.localized
                ])
        }
        try await routes.store.remember([(row.externalID, row.writtenName)], of: visitor.account)
        return try await page(
            notice: DevicesPage.notice(outcome, of: row, called: values["externalId"]))
    }

    /// What came of a device.
    private static func notice(
        _ answer: DeviceOutcome?, of row: DeviceRow, called typed: String
    ) -> HTML {
        let id = answer?.device?.description ?? ""
        let what: HTML =
            switch answer?.status {
            case .known: "was already registered"
            case .updated: "is changed"
            default: "is registered"
            }
        let name = row.externalID.text
        let spelling: HTML =
            name == typed
            ? .empty : " as “\(user: name)”: files may keep using your spelling"
        return .done("\(HTML.link("/devices/\(id)", HTML(id))) \(what)\(spelling).")
    }

    private func fields(_ values: FormValues, _ problems: [String: String]) -> HTML {
        var fields = HTML.empty
        if let problem = problems[""] {
            fields += """
                <p class="problem" role="alert" tabindex="-1" autofocus>\(user: problem)</p>

                """
        }
        fields += values.html(DevicesPage.fields, problems)
        if let doubt = problems["accept"] {
            fields += HTML.field(
                .init(
                    "accept", "Is that right?",
                    .choice([("no", "No, let me correct it"), ("yes", "Yes, record it as it is")]),
                    problem: doubt))
        }
        return fields
    }
}
