import Client
import Foundation
import Ledger
import Markup
import Primitives

/// What an account has used in public, to print one by one or together.
struct StatementsPage: VisitorPage {
    private static let shown = 200
    private static let none: HTML =
        "<p class=\"problem\" role=\"alert\">Choose some first.</p>\n"

    let routes: PortalRoutes
    let visitor: Visitor

    func page(problem: Bool = false) async throws -> PortalAnswer {
        let items = try await routes.client.all(
            "/v1/redemptions?account=\(visitor.account)", limit: StatementsPage.shown)
        let rows = items.map { item -> [HTML] in
            let entry = item.text("entry")
            let name = item.text("beneficiary")
            return [
                "<a href=\"/redemptions/\(entry)\">\(user: name)</a>"
                    + HTML.faults(item.standingParts),
                "\(grouped: item.number("kilowattHours") ?? 0)", HTML(user: item.text("purpose")),
                HTML(item.day("periodStart")),
                """
                <input type="checkbox" name="of" value="\(entry)" aria-label="Statement \(entry)">
                """,
            ]
        }
        let table = HTML.table(
            "Newest first",
            [
                .text("Used by"), .number("kWh"), .text("Purpose"), .text("From"),
                .text("On one sheet"),
            ], rows)
        let body: HTML =
            rows.isEmpty
            ? """
            <p>There are none yet. <a href="/my/certificates">Use certificates</a>, and each use has
            a statement to show.</p>

            """
            : """
            <section>\(problem ? StatementsPage.none : .empty)\
            <form class="whole" action="/my/statements/sheet" method="get">
            \(table)<div><button class="button" type="submit">Print the selected ones
            together</button></div></form></section>

            """
        return .page(
            title: "Statements", heading: "Statements of use", place: "/my/certificates", body: body
        )
    }

    /// Leads to the sheet that everybody can see.
    func sheet(_ values: FormValues) async throws -> PortalAnswer {
        let numbers = values.all("of").compactMap { UInt64(decimal: $0) }
        guard let first = numbers.first else { return try await page(problem: true) }
        return .redirect(
            numbers.count == 1
                ? "/redemptions/\(first)"
                : "/redemptions/\(numbers.map(String.init).joined(separator: ","))")
    }
}
