import FormData
import Markup
import PortalCore
import PortalKit
import Primitives

/// Handles the list of statements and the selection of several for one sheet.
struct StatementsPage: VisitorPage {
    let visit: Visit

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
        return .redirect(PortalURL(publicPage: "/redemptions/" + entries.joined(separator: ",")))
    }
}
