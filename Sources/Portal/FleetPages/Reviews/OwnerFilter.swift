import Client
import FormData
import Localization
import Markup
import Primitives

/// A list's filter by the name or id of an account.
struct OwnerFilter {
    static let name = "owner"

    var text = ""
    var account: AccountID?
    /// Why the text names no account, in which case the list is not filtered.
    var problem: Phrase?

    var field: HTML.FormField { .init(OwnerFilter.name, tr("Owner"), value: text) }

    var notice: HTML { problem.map { .notice(HTML($0), .bad) } ?? .empty }

    static func load(_ query: FormValues, _ client: NodeClient) async throws -> OwnerFilter {
        guard let text = query.filled(name) else { return OwnerFilter() }
        do {
            return OwnerFilter(text: text, account: try await client.account(called: text))
        } catch let unclear as UnclearName {
            return OwnerFilter(text: text, problem: unclear.phrase)
        }
    }
}
