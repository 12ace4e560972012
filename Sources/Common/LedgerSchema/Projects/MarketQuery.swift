package import Ledger
package import Localization
package import Primitives
import Wire

/// A search of the market. Each filter accepts any of its values, and all filters must accept.
package struct MarketQuery: Equatable, Sendable {
    /// The order of the results.
    package enum Order: String, CaseIterable, Phrased, Sendable {
        case available, newest, people, price

        package var phrase: Phrase {
            switch self {
            case .available: Phrase("Most available")
            case .newest: Phrase("Newest first")
            case .people: Phrase("Most people served")
            case .price: Phrase("Lowest price, by currency")
            }
        }
    }

    package static let names: [String] =
        OriginFilter.names + [
            "q", "goal", "reviewed", "grid", "since", "forward", "seller", "order", "offset",
            "irec",
        ]

    package var origin: OriginFilter = OriginFilter()
    package var text: String = ""
    package var goals: Set<DevelopmentGoal> = []
    package var isReviewed: Bool = false
    /// These two hold for all devices of a listing, as a claim's policy requires.
    package var isOnGrid: Bool = false
    package var commissionedSince: UInt16?
    /// Counts as one more vintage.
    package var isForward: Bool = false
    package var hasIRECs: Bool = false
    package var sellers: Set<AccountID> = []
    package var order: Order = .available
    package var offset: Int = 0
    package var limit: Int = 12

    package init() {}

    package init(parsing value: (String) -> String?) throws(InvalidFilter) {
        origin = try OriginFilter(parsing: value)
        text = value("q") ?? ""
        goals = try DevelopmentGoal.set(value("goal"))
        let flags: [String: Bool] = ["true": true, "yes": true, "false": false, "no": false]
        isReviewed = try InvalidFilter.values("reviewed", value) { flags[$0] }.contains(true)
        isOnGrid = try InvalidFilter.values("grid", value) { flags[$0] }.contains(true)
        commissionedSince = try InvalidFilter.values("since", value) { UInt16($0) }.min()
        isForward = try InvalidFilter.values("forward", value) { flags[$0] }.contains(true)
        hasIRECs = try InvalidFilter.values("irec", value) { flags[$0] }.contains(true)
        sellers = try InvalidFilter.values("seller", value) { AccountID(argument: $0) }
        order = try InvalidFilter.values("order", value) { Order(rawValue: $0) }.first ?? .available
        offset = Int(try InvalidFilter.values("offset", value) { UInt32($0) }.first ?? 0)
    }

    /// The inverse of ``init(parsing:)``.
    package var parameters: [String: String] {
        let own: [String: String] = [
            "q": text, "goal": goals.sorted().map { "\($0.rawValue)" }.joined(separator: ","),
            "reviewed": isReviewed ? "true" : "", "forward": isForward ? "true" : "",
            "grid": isOnGrid ? "true" : "", "since": commissionedSince.map { "\($0)" } ?? "",
            "seller": sellers.sorted().map(\.description).joined(separator: ","),
            "order": order == .available ? "" : order.rawValue,
            "irec": hasIRECs ? "yes" : "",
            "offset": offset > 0 ? "\(offset)" : "",
        ]
        return origin.parameters.merging(own.filter { !$0.value.isEmpty }) { first, _ in first }
    }
}

/// One page of a search of the market.
package struct MarketResults: Described {
    package var listings: [MarketListing] = []
    package var matches: Int = 0
    package var total: Int = 0
    /// The values that any listing has, for the filter form.
    package var choices: OriginFilter = OriginFilter()

    package init() {}

    package static let fields: Fields<MarketResults> = Fields("Market") {
        Field("items", "Projects", .list(.record(MarketListing.fields))) { $0.listings }
        Field("matches", "Results", .small) { $0.matches }
        Field("total", "Total", .small) { $0.total }
    }
}

/// A query for the D-RECs that a seller can put into escrow.
package struct SupplyQuery: Sendable {
    /// The whole MWh that count as I-RECs. The raw values are published.
    package enum IRECs: String, CaseIterable, Sendable {
        case issued
        /// Also those that are requested, or that are a facility's and can be.
        case possible
    }

    /// Enough for twenty sales.
    package static let rangeLimit: Int = 20 * LedgerLimits.rangesPerAction

    package let seller: AccountID
    package var page: LogIndex?
    package var origin: OriginFilter
    /// Searches this sale's escrow instead of the seller's available D-RECs.
    package var sale: LogIndex?
    /// Leaves out the D-RECs with any energy of these devices.
    package var without: DeviceRanges?
    /// Nil for plain D-RECs.
    package var irecs: IRECs?

    package init(of seller: AccountID, page: LogIndex?, _ origin: OriginFilter) {
        (self.seller, self.page, self.origin) = (seller, page, origin)
    }

    package static let answer: Fields<[DRECRange]> = Fields("Supply") {
        Field("kilowattHours", "kWh", .kilowattHours) { $0.reduce(0) { $0 + $1.count } }
        Field(
            "ranges", "D-RECs", .list(.drecs),
            about: "At most 5,120: the oldest, and of those the largest."
        ) {
            $0.sorted { ($0.series.vintage, $1.count) < ($1.series.vintage, $0.count) }.prefix(
                rangeLimit
            ).map(\.self).oldestFirst.map { ProtoRange($0) }
        }
    }
}
