import Catalogue
import Intake
import Ledger
import Markup
import Primitives
import Wire

/// What was understood of a table of devices, and what is wrong with it, before any is registered.
struct DevicesPreview: Sendable {
    /// Rows that are looked at; the others are as they are.
    private static let looked = 5_000
    private static let shown = 20

    let path: String

    func html() throws(IntakeError) -> HTML {
        var file = try RowFile.devices(
            try TableFile(path: path), batchSize: DevicesPreview.looked)
        let items = try file.nextBatch() ?? []
        let rows = items.compactMap { try? $0.get() }
        let more = items.count < DevicesPreview.looked ? "" : " at least"
        let wrong = items.compactMap { DevicesPreview.problem(of: $0) }
        let unused = file.unusedColumns
        let left: HTML =
            unused.isEmpty
            ? .empty
            : """
            <p class="notice">Not read: \(user: unused.joined(separator: ", ")). Use the column \
            names from <a href="/my/devices#more">the form or the table there</a>.</p>

            """
        let assumed = DevicesPage.labels(of: file.assumedColumns)
        let guessed: HTML =
            assumed.isEmpty
            ? .empty
            : """
            <p class="notice bad" role="alert">The file does not say \
            \(assumed.joined(by: " and ")). The values below were guessed, and everybody can
            read it: add a column of that name where it is wrong.</p>

            """
        return """
            \(left)\(guessed)\
            <p class="lead">\(items.count)\(more) \(items.count == 1 ? "row" : "rows"), \
            \(wrong.count) of them to check.</p>
            \(wrong.isEmpty ? .empty : HTML.section("Is that right?", DevicesPreview.table(wrong)))\
            \(HTML.section("Preview of the first rows", DevicesPreview.table(rows)))
            """
    }

    /// Nil where nothing is wrong with a row.
    private static func problem(
        of item: Result<DeviceRow, RowProblem>
    ) -> (line: Int, name: String, text: String)? {
        switch item {
        case .failure(let problem):
            (
                problem.line, "",
                [problem.column, problem.message].compactMap { $0 }.joined(separator: ": ")
            )
        case .success(let row):
            row.doubts.isEmpty
                ? nil : (row.line, row.externalID.text, row.doubts.joined(separator: "; "))
        }
    }

    private static func table(_ wrong: [(line: Int, name: String, text: String)]) -> HTML {
        HTML.table(
            wrong.count > shown ? "The first \(shown) of \(wrong.count)" : "Rows to check",
            [.number("Line"), .text("Name"), .text("What")],
            wrong.prefix(shown).map { row in
                [
                    HTML("\(row.line)"), row.name.isEmpty ? .empty : HTML(user: row.name),
                    HTML(user: row.text),
                ]
            })
    }

    private static func table(_ rows: [DeviceRow]) -> HTML {
        HTML.table(
            "Nothing is registered yet",
            [
                .text("Name"), .text("Kind"), .text("Used by"), .text("Country"), .number("kW"),
                .text("Works since"), .text("Meter"),
            ],
            rows.prefix(5).map { row in
                let details = row.details
                return [
                    HTML(user: row.writtenName), HTML(details.kind.label),
                    HTML(details.offTaker.label),
                    HTML(Country.named(details.country)?.name ?? details.country),
                    HTML("\(details.capacityWatts.thousandth)"),
                    HTML.day(Timestamp(details.commissioned)),
                    row.meterSerial.map { HTML(user: $0) } ?? .empty,
                ]
            })
    }
}
