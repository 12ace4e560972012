import Client
import Foundation
import Intake
import Ledger
import Markup
import Primitives

/// What was understood of a file of readings, and all that can be said of it, before any is
/// recorded.
struct ReadsPreview: Sendable {
    let routes: PortalRoutes
    let visitor: Visitor
    let job: Job
    let choices: ReadChoices
    /// What the account calls its devices.
    var names: [String] = []

    func page() async throws -> PortalPage {
        let body: HTML
        do {
            body = try await understood(
                routes.jobs.reader.readings(
                    at: routes.jobs.files.file(job.id), of: visitor.account, choices))
        } catch let problem as FileProblem {
            body = unread(problem, back: "/my/readings")
        }
        return PortalPage(
            title: "Preview", heading: HTML(user: job.name), body: body,
            place: "/my/readings")
    }

    private func understood(_ found: ReadingsFindings) async throws -> HTML {
        var rows: [[HTML]] = []
        for device in found.devices {
            rows.append([
                HTML(user: device.name), HTML("\(device.rows)"), HTML(device.firstDay),
                HTML(device.lastDay), "\(grouped: device.kilowattHours)",
                try await recordedUntil(device.id),
                device.doubt.map {
                    "<strong class=\"problem\">\(user: ReadsPreview.inWords($0))</strong>"
                } ?? "–",
            ])
        }
        let doubts = found.devices.count { $0.doubt != nil }
        let owned = found.devices.filter { $0.id != nil }.compactMap { ExternalID($0.name) }
        try await routes.store.remember(owned.map { ($0, $0.text) }, of: visitor.account)
        let rest = found.deviceCount - rows.count
        return """
            <p class="lead">\(user: found.summary)</p>
            \(found.columnUses.map { "<p>\(user: $0)</p>\n" } ?? .empty)\
            <section><h2>Device by device</h2>
            \(HTML.table(
                "Nothing is recorded yet",
                [
                    .text("Device"), .number("Rows"), .text("From"), .text("To"), .number("kWh"),
                    .text("Already recorded"), .text("Unlikely"),
                ], rows))\
            \(rest > 0 ? "<p>and \(rest.counted("more device"))</p>\n" : .empty)</section>
            <div class="grid"><section class="w6"><h2>Is that right?</h2>
            \(doubts > 0 && !owned.isEmpty ? ReadsPreview.unlikely : .empty)\
            \(owned.isEmpty ? unknownDevices(found.deviceCount == 1) : record)\
            \(JobPage.forget(job))</section>
            <section class="w6">\(HTML.folded("No: change how it is read", ways()))</section></div>

            """
    }

    /// The last day that the ledger has of a device: what comes again counts once.
    private func recordedUntil(_ device: String?) async throws -> HTML {
        guard let device else { return "–" }
        let latest = try await routes.client.json("/v1/devices/\(device)/reads?limit=1")
        guard let end = latest.items.first?.text("end") else { return "nothing" }
        return "until \(String(end.prefix(10)))"
    }

    /// - Parameter isOne: whether all readings are of one device, which can be named here.
    private func unknownDevices(_ isOne: Bool) -> HTML {
        guard isOne, !names.isEmpty else {
            return """
                <p>None of these names is one of your devices.
                <a href="/my/devices">Register \(isOne ? "it" : "them")</a>.</p>

                """
        }
        let field = HTML.FormField("device", "It is this device", suggestions: names)
        return """
            <p>You have no device of this name. <a href="/my/devices">Register it</a>, or say which
            one it is.</p>
            \(HTML.form(
                "/my/jobs/\(job.id)", "Look again", isQuestion: true,
                choices.without(\.device).hidden + HTML.fields([field], of: "own")))
            """
    }

    private var record: HTML {
        HTML.form(
            "/my/jobs/\(job.id)", "Record these readings",
            choices.hidden
                + HTML.field(
                    .init(
                        "replace", "Where other readings of the same time are recorded",
                        .choice([
                            ("", "leave them"),
                            ("yes", "take them back, if none of their energy is sold"),
                        ]), isRequired: false)))
    }

    private static let unlikely: HTML = """
        <p>Some values look implausible: see above. Wrong energy can be taken back only as long as \
        none \
        of it is sold.</p>

        """

    /// What a file leaves open, or why it is none.
    func unread(_ problem: FileProblem, back path: HTML) -> HTML {
        if case .question(let text) = problem { return question(text) }
        if case .noDevice = problem {
            return question("The file names no device. Which device is it for?", at: "--device")
        }
        return """
            <div class="notice bad" role="alert">\
            <p>\(user: ReadsPreview.inWords(problem.description))</p></div>
            <p><a class="button" href="\(path)">Choose another file</a></p>
            \(JobPage.forget(job))
            """
    }

    /// Where a file has two readings, or none.
    ///
    /// - Parameter option: what answers it, where the text does not name it.
    func question(_ text: String, at option: String = "") -> HTML {
        """
        <div class="notice bad" role="alert"><p>\(user: ReadsPreview.inWords(text))</p></div>
        <section><h2>How should it be read?</h2>
        \(ways(askedBy: text + option))</section>
        \(JobPage.forget(job))
        """
    }

    /// Options of the command line as the form below calls them.
    static func inWords(_ text: String) -> String {
        [
            (", as --dates dmy or --dates mdy", ""),
            (", as --decimal comma or --decimal point", ""),
            ("give --unit kWh or Wh", "say which one it is"),
            (
                ", as --kind aggregate, or the energy of each row, as --kind history",
                ", or the energy of each row"
            ),
            ("with --corrects", "under “Attestations”"),
            ("--dates", "“Dates”"), ("--decimal", "“Decimal mark”"), ("--unit", "“Unit”"),
            ("--column", "“Column of energy”"), ("--interval", "“Length”"),
            ("--time-zone", "“Time zone”"), ("--kind", "“Values”"), ("--device", "“Device”"),
            ("--only", "“Only rows with”"), ("--replace", "“take them back”"),
        ].reduce(text) { $0.replacing($1.0, with: $1.1) }
    }

    /// All that can be said of a file.
    ///
    /// - Parameter question: its options come first, and the others are folded.
    func ways(askedBy question: String = "") -> HTML {
        let all = ReadsPreview.fields.map { field in
            var field = field
            field.value = choices[field.name] ?? ""
            if field.name == "device" { field.suggestions = names }
            return field
        }
        let asked = all.filter { question.contains("--\($0.name)") }
        let others = all.filter { !question.contains("--\($0.name)") }
        let rest = HTML.fields(others)
        let known = asked.isEmpty ? rest : HTML.folded("More", rest)
        return """
            <form class="fields" action="/my/jobs/\(job.id)" method="get">
            \(asked.map { HTML.field($0) })\(known)\
            <div><button class="button" type="submit">Look again</button></div></form>

            """
    }

    /// Named as the options of the command line are.
    private static var fields: [HTML.FormField] {
        func choice(_ name: String, _ label: HTML, _ choices: [(String, String)]) -> HTML.FormField
        {
            .init(name, label, .choice([("", "as the file shows")] + choices), isRequired: false)
        }
        func text(_ name: String, _ label: HTML, _ hint: HTML) -> HTML.FormField {
            .init(name, label, hint: hint, isRequired: false)
        }
        return [
            choice(
                "dates", "Dates",
                [("dmy", "day first: 31/12/2025"), ("mdy", "month first: 12/31/2025")]),
            choice("decimal", "Decimal mark", [("point", "point: 1.5"), ("comma", "comma: 1,5")]),
            choice("unit", "Unit", [("Wh", "Wh"), ("kWh", "kWh"), ("MWh", "MWh")]),
            choice(
                "kind", "Values",
                [("aggregate", "a counter that only rises"), ("history", "energy of each time")]),
            text(
                "column", "Column of energy",
                "Its header or number. Join several with + to add them up."),
            text("device", "Device", "Where the file names none, or uses another name."),
            text(
                "time-zone", "Time zone",
                "For times without a zone: Africa/Nairobi, or +05:30; default UTC."),
            text("interval", "Length of a row in seconds", "3600 for an hour."),
            text("only", "Only rows with", "COLUMN=TEXT, as Flow=Generation."),
        ]
    }
}

extension ReadChoices {
    /// What a form can say, by the names of its fields.
    private static let fields:
        [(name: String, choice: any WritableKeyPath<ReadChoices, String?> & Sendable)] = [
            ("device", \.device), ("interval", \.interval), ("time-zone", \.timeZone),
            ("kind", \.kind), ("unit", \.unit), ("column", \.column), ("only", \.condition),
            ("dates", \.dates), ("decimal", \.decimal),
        ]

    /// The names of what can be said.
    static var names: [String] { fields.map(\.name) }

    fileprivate subscript(name: String) -> String? {
        ReadChoices.fields.first { $0.name == name }.flatMap { self[keyPath: $0.choice] }
    }

    /// A form has room for one.
    private var column: String? {
        get { columns.first }
        set { columns = newValue.map { [$0] } ?? [] }
    }

    private var condition: String? {
        get { only.first }
        set { only = newValue.map { [$0] } ?? [] }
    }

    /// What a form says; as before where it has none of the fields.
    init(_ values: FormValues, else before: ReadChoices) {
        guard ReadChoices.fields.contains(where: { values.filled($0.name) != nil }) else {
            self = before
            return
        }
        self.init()
        for field in ReadChoices.fields { self[keyPath: field.choice] = values.filled(field.name) }
    }

    func without(_ choice: WritableKeyPath<ReadChoices, String?>) -> ReadChoices {
        var choices = self
        choices[keyPath: choice] = nil
        return choices
    }

    /// What was looked at is what is recorded.
    var hidden: HTML {
        ReadChoices.fields.compactMap { field in
            self[keyPath: field.choice].map { HTML.hidden(field.name, $0) }
        }.joined(by: .empty)
    }
}
