import Client
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Refused rows by their cause, before or after an import.
struct RefusalsView {
    let summary: RefusalSummary
    /// The URL that reviews the file as a correction.
    var correction: PortalURL?

    var tasks: [HTML] {
        summary.groups.sorted { $0.count > $1.count }.map { group in
            let row = group.examples[0]
            let isDoubt = row.problem.remedy?.isConfirmation == true
            return .task(
                isDoubt ? .warning : .cross, isDoubt ? .waiting : .bad, title(row, group.count),
                tr(
                    "Row {line}, {subject}: {problem}",
                    ["line": row.line, "subject": subject(row), "problem": row.problem.formPhrase]),
                action: action(row))
        }
    }

    /// Empty if there are no tasks.
    func card(_ tasks: [HTML], note: HTML, download: PortalURL) -> HTML {
        guard !tasks.isEmpty else { return .empty }
        return .card(
            tr("{count} thing to check", plural: "{count} things to check", count: tasks.count),
            note: note,
            actions: summary.count > 0 ? .link(download, tr("Download these rows")) : .empty,
            id: "problems", .tasks(tasks) + examples)
    }

    var examples: HTML {
        let rows = summary.groups.flatMap(\.examples).sorted { $0.line < $1.line }
        guard rows.count > summary.groups.count else { return .empty }
        return .folded(
            tr("View rows"),
            .table(
                tr("Showing {shown} of {total}.", ["shown": rows.count, "total": summary.count]),
                [.text(tr("Row")), .text(tr("Device or column")), .text(tr("Reason"))],
                rows.map { [HTML(count: $0.line), subject($0), HTML($0.problem.formPhrase)] }))
    }

    private func subject(_ row: RefusedRow) -> HTML {
        (row.device ?? row.column).map { HTML(user: $0) } ?? tr("all columns")
    }

    private func title(_ row: RefusedRow, _ count: Int) -> HTML {
        switch (row.cause, row.problem.remedy, row.code) {
        case (.unreadable, _, _):
            tr("{count} row cannot be read", plural: "{count} rows cannot be read", count: count)
        case (.unknownDevice, _, _):
            tr(
                "{count} row is for a device that isn't registered",
                plural: "{count} rows are for a device that isn't registered", count: count)
        case (.unclearClient, _, _):
            tr(
                "{count} row cannot be assigned to a client",
                plural: "{count} rows cannot be assigned to a client", count: count)
        case (_, .replace, _), (_, .correct, _):
            tr(
                "{count} row conflicts with another reading",
                plural: "{count} rows conflict with other readings", count: count)
        case (_, .update, _):
            tr(
                "{count} row differs from its registered device",
                plural: "{count} rows differ from their registered devices", count: count)
        case (_, .acceptDoubts, _):
            tr(
                "{count} row looks implausible", plural: "{count} rows look implausible",
                count: count)
        case (_, _, .aboveWindowLimit), (_, _, .aboveDayLimit), (_, _, .aboveMonthLimit),
            (_, _, .aboveYearLimit):
            tr(
                "{count} reading is too high for its device",
                plural: "{count} readings are too high for their devices", count: count)
        default: tr("{count} row is refused", plural: "{count} rows are refused", count: count)
        }
    }

    private func action(_ row: RefusedRow) -> HTML {
        switch (row.cause, row.problem.remedy) {
        case (.unknownDevice, _): .linkButton(.devices.at("more"), tr("Register device"))
        case (.unclearClient, _): .linkButton(.clients, tr("View clients"))
        case (_, .replace):
            correction.map { .linkButton($0, tr("Preview as a correction")) } ?? .empty
        case (_, .correct(let entry)):
            .linkButton(.attestation(LogIndex(entry)), tr("Correct readings"))
        default: .empty
        }
    }
}
