import Client
import FormData
import Intake
import Localization
import Markup
import PortalImports
import PortalKit

/// A file's columns, each with an example and a select for its role.
struct ColumnTableView {
    let outline: ColumnOutline
    let choices: ReadChoices
    /// Nil while a question about the file is open.
    var found: ReadingsFindings?

    /// A column without a header is known by its number.
    var names: [String] { outline.columns.indices.map(name) }

    var html: HTML {
        let rows = outline.columns.enumerated().map { index, column -> [HTML] in
            [
                .cell(HTML(user: name(index)), detail: HTML(user: column.example)), select(index),
                .small(reason(column.role)),
            ]
        }
        return .table(
            tr("Columns in the file"),
            [.text(tr("Column and example")), .text(tr("Read as"))]
                + (found == nil ? [] : [.text(tr("Why"))]), rows,
            showsCaption: false,
            chosen: Set(outline.columns.indices.filter { outline.columns[$0].role == .generation }))
    }

    private func name(_ index: Int) -> String {
        outline.columns[index].name.isEmpty ? String(index + 1) : outline.columns[index].name
    }

    /// A detected role has an empty value. Sent back as a choice, it would switch off the checks
    /// that a detected column must pass.
    private func select(_ index: Int) -> HTML {
        let column = outline.columns[index]
        let assigned = choices.roles?[index]
        let detected = assigned == nil ? column.role : nil
        let options =
            [("", (detected?.label ?? Phrase("Detect automatically")).localized)]
            + roles(for: column).filter { $0 != detected }.map {
                ($0.value(at: index), $0.label.localized)
            }
        let label = Phrase("Read “{column}” as", ["column": name(index)]).localized
        return """
            <select name="\(ReadChoices.roleName)" aria-label="\(label)"\
            \(column.isFixed ? " disabled" : "")>\
            \(HTML.options(options, selected: assigned?.value(at: index) ?? ""))</select>
            """
    }

    private func roles(for column: ColumnOutline.Column) -> [ColumnRole] {
        guard !column.isFixed else { return [] }
        let fixed = outline.columns.filter(\.isFixed).map(\.role)
        var roles = ColumnRole.allCases.filter { $0 != .detail }
        if !fixed.isEmpty { roles = [.device, .client, .ignored].filter { !fixed.contains($0) } }
        if found?.isDerived == true { roles = [.client, .ignored] }
        return roles.filter { $0 != .client || choices.servesClients == true }
    }

    private func reason(_ role: ColumnRole?) -> HTML {
        guard let found, let role else { return .empty }
        return switch role {
        case .generation:
            "<b class=\"good\">\(tr("Certificates are issued for this column"))</b><br>"
                + (found.unitNote.map { HTML($0) } ?? .empty)
        case .device:
            tr(
                "Matches {count} registered device", plural: "Matches {count} registered devices",
                count: found.matchedDevices)
        case .client:
            tr(
                "Matches {count} account", plural: "Matches {count} accounts",
                count: found.owners.count)
        case .start, .end: HTML(Phrase(sentences: found.timeNotes))
        case .clock: tr("Read together with the date.")
        case .counter where found.evidence.counterDeviation != nil: tr("Used as a cross-check.")
        case .consumption, .grid, .counter, .ignored: tr("Not counted.")
        case .detail: tr("Says how the row is read.")
        }
    }
}
