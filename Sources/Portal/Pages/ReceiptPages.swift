import Client
import HTTPTypes
import Ledger
import Markup
import Primitives

/// What came of a signature.
struct ReceiptPages: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// Of what is final: where others see it.
    ///
    /// - Parameter isOld: whether the same form was signed before, so that this time nothing was.
    func receipt(_ id: String, isOld: Bool) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let answer = try await routes.client.jsonIfPresent("/v1/entries/\(entry)")
        else {
            return .problem("No such receipt", "<p>It is not on the ledger.</p>", .notFound)
        }
        let isUse = answer["action"]?.text("name") == "redeem"
        var sentences = EntrySentences(routes.client, for: visitor.account)
        let place = isUse ? "/redemptions/\(entry)" : "/entries/\(entry)"
        let state: HTML =
            isOld
            ? "It was already signed and was not signed again. To repeat it, start a new form."
            : "It is signed, and final."
        return page(
            isOld ? "This was already done" : "Done",
            """
            <p class="lead">\(try await sentences.sentence(answer)).</p>
            <p>\(state)</p>
            <p><a class="button" href="\(place)">\(isUse
                ? "See and print the statement" : "See it on the ledger")</a></p>

            """)
    }

    /// Of what was signed and not final in time; tells it by itself as soon as it is.
    func sent(_ id: String) async throws -> PortalAnswer {
        guard let transaction = Digest(hex: id) else { return .redirect("/my") }
        guard let answer = try await routes.client.jsonIfPresent("/v1/transactions/\(transaction)")
        else {
            return page(
                "Not found on the ledger",
                """
                <p class="lead">Nothing was done so far.</p>
                <p>Pending transactions expire after an hour. If this member’s node was restarted \
                in the meantime, another node may still submit it within that hour, so wait until \
                then before you try again.</p>

                """)
        }
        switch answer.text("status") {
        case "pending":
            return page(
                "Received, not final",
                """
                <p class="lead">It is signed and on its way. Until the network confirms it, it does
                not count.</p><p>Too few members are online to confirm it now. Do not do it again:
                this page will show the result, and you can close it meanwhile.</p>

                """, refresh: 3)
        case "refused":
            let problem = answer["problem"]
            let reason = ["title", "detail"].map { problem?.text($0) ?? "" }
                .joined(separator: " ")
            return .problem(
                "Refused by the ledger", "<p>\(user: reason)</p><p>Nothing was changed.</p>",
                .conflict)
        default: return .redirect("/my/receipts/\(answer.text("entry"))")
        }
    }

    private func page(_ title: String, _ body: HTML, refresh: Int? = nil) -> PortalAnswer {
        .page(
            PortalPage(
                title: title, heading: HTML(title),
                body: """
                    <section class="narrow">\(body)\
                    <p><a href="/my/activity">All activity</a></p></section>

                    """, refresh: refresh))
    }
}
