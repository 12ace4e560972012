import Client
import Localization
import Primitives
import Workflows

/// One offer, with the price of some of its units.
struct OfferModel: Sendable {
    let offer: V1.Offer
    let seller: V1.Account
    let project: V1.Project
    /// The programme's indicative prices.
    let band: Phrase?
    let isOwn: Bool
    /// The facility's owner, and the name of the reviewer who checked the seller's papers.
    let owner: V1.Account
    private(set) var checkedBy: String?
    let hasExpired: Bool
    /// The number of units that the buyer asked about; nil until one is entered.
    let wanted: UInt64?
    /// Nil if the account cannot buy from this offer.
    private(set) var purchase: (quote: V1.Quotation, balance: V1.Units)?
    /// The total of the smallest purchase, if the account cannot pay even that.
    private(set) var unaffordableMinimum: V1.Units?

    /// Nil if the offer has ended.
    ///
    /// - Parameter units: nil for all. The quote is for the nearest number that can be bought.
    init?(_ entry: LogIndex, units: UInt64?, _ trading: Trading) async throws {
        let client = trading.client
        guard let offer = try await client.find(.offer(entry)) else { return nil }
        self.offer = offer
        wanted = units
        project = try await client.get(.project(offer.range.series.project))
        band = try await client.priceBand(of: offer)
        isOwn = offer.seller == trading.account
        hasExpired = offer.until < trading.now
        let accounts: [AccountID: V1.Account] = try await client.accounts([
            offer.seller, project.owner,
        ])
        guard let seller = accounts[offer.seller], let owner = accounts[project.owner] else {
            return nil
        }
        self.seller = seller
        self.owner = owner
        if let reviewer = seller.review?.reviewer {
            checkedBy = try await client.names(of: [reviewer])[reviewer]
        }
        guard !isOwn, !hasExpired, !offer.isBlocked else { return }
        let units = min(offer.units, max(offer.least, units ?? offer.units))
        let quote = try await client.get(.quote(offer: entry, units: units))
        let balance = try await client.get(.balance(of: trading.account)).amount
        purchase = (quote, balance)
        guard balance < quote.total else { return }
        let least = min(offer.units, max(offer.least, 1))
        let minimum = try await client.get(.quote(offer: entry, units: least)).total
        if balance < minimum { unaffordableMinimum = minimum }
    }
}
