import Localization
package import Markup

extension HTML {
    /// The start of an uploaded table, beside a question about it.
    ///
    /// - Parameter rows: the names of the columns, and then some rows.
    package static func firstRows(_ rows: [[String]]?) -> HTML {
        guard let rows, let names = rows.first, rows.count > 1 else { return .empty }
        let title: HTML = tr("The first rows")
        return .card(
            title, id: "first-rows",
            .table(
                title, names.map { .text(HTML($0)) },
                rows.dropFirst().map { $0.map { HTML(user: $0) } }, showsCaption: false))
    }
}
