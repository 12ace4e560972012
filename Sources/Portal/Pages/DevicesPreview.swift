import Markup
import Primitives

/// What was understood of a table of devices, and what is wrong with it, before any is registered.
struct DevicesPreview: Sendable {
    let found: DeviceFindings

    var html: HTML {
        let more = found.rowCount < DeviceFindings.rowLimit ? "" : " at least"
        let unused = found.unusedColumns
        let left: HTML =
            unused.isEmpty
            ? .empty
            : """
            <p class="notice">Not read: \(user: unused.joined(separator: ", ")). Use the column \
            names from <a href="/my/devices#more">the form or the table there</a>.</p>

            """
        let assumed = DevicesPage.labels(of: found.assumedColumns)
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
            <p class="lead">\(found.rowCount)\(more) \(found.rowCount == 1 ? "row" : "rows"), \
            \(found.problemCount) of them to check.</p>
            \(found.problems.isEmpty ? .empty : HTML.section("Is that right?", problems))\
            \(HTML.section("Preview of the first rows", samples + DevicesPreview.nameWarning))
            """
    }

    private static let nameWarning: HTML = """
        <p class="note">Do not name devices after people or phone numbers. The ledger keeps a hash \
        of each name forever, and such a name can be guessed from that.</p>

        """

    private var problems: HTML {
        let shown = found.problems.count
        return HTML.table(
            found.problemCount > shown
                ? "The first \(shown) of \(found.problemCount)" : "Rows to check",
            [.number("Line"), .text("Name"), .text("What")],
            found.problems.map { row in
                [
                    HTML("\(row.line)"), row.name.isEmpty ? .empty : HTML(user: row.name),
                    HTML(user: row.text),
                ]
            })
    }

    private var samples: HTML {
        HTML.table(
            "Nothing is registered yet",
            [
                .text("Name"), .text("Kind"), .text("Used by"), .text("Country"), .number("kW"),
                .text("Works since"), .text("Meter"),
            ],
            found.samples.map { row in
                [
                    HTML(user: row.name), HTML(row.kind), HTML(row.offTaker), HTML(row.country),
                    HTML("\(row.watts.thousandth)"), HTML.day(Timestamp(row.commissioned)),
                    row.meter.map { HTML(user: $0) } ?? .empty,
                ]
            })
    }
}
