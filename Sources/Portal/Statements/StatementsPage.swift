import Markup
import Primitives

/// Handles the list of statements and the selection of several for one sheet.
struct StatementsPage: VisitorPage {
    static let path = "/my/statements"

    let routes: PortalRoutes
    let visitor: Visitor

    func page(_ form: FormState) async throws -> PortalAnswer {
        .page(
            StatementsView(model: try await StatementsModel(trading, form.values), form: form).page)
    }

    /// Redirects to the public sheet.
    func sheet(_ values: FormValues) async throws -> PortalAnswer {
        let entries = values.all("of").filter { UInt64(decimal: $0) != nil }
        guard !entries.isEmpty else {
            return try await page(
                FormState(notice: .notice(tr("Select at least one statement."), .bad)))
        }
        return .redirect("/redemptions/" + entries.joined(separator: ","))
    }
}
