import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

extension MarketPage {
    /// Project pages and offers as cards, with the filters and the basket.
    func catalogue(_ form: FormState) async throws -> HTML {
        let ledger: any HostLedger = pages.node.ledger
        var query: MarketQuery = MarketQuery()
        var problem: HTML = .empty
        do { query = try MarketQuery(parsing: form.values.list) } catch {
            problem = .notice(HTML(error.phrase), .bad)
        }
        var results: MarketResults = try await ledger.search(query)
        // A link from a project's page, or a form with a problem, shows only that project.
        if let number = LogIndex(argument: form.values.filled("page") ?? form.values["add"]),
            form.values.filled("page") != nil
                || !results.listings.contains(where: { $0.number == number })
        {
            results.listings = [try await ledger.page(number)].compactMap(\.self)
            results.matches = results.listings.count
            query.offset = 0
        }
        let basket: BasketView = BasketView(
            items: isTrader ? try await store.basket(of: visitor.account) : [], query: query)
        let search: MarketSearch = MarketSearch(at: PortalURL.market.text, query, results)
        let cards: HTML = search.cards { listing in
            let isOwn: Bool = listing.seller.id == visitor.account
            if listing.offer != nil {
                return listing.terms(.linkButton(.offer(listing.number), tr("View offer")))
            }
            return isOwn || !isTrader || listing.options.isEmpty
                ? listing.terms(.empty) : basket.form(for: listing, form)
        }
        return problem + search.form + (isTrader ? .split(cards, aside: basket.aside) : cards)
    }
}
