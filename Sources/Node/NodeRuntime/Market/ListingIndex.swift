import Ledger
import LedgerSchema
import Primitives
import Wire

/// Finds listings by bit sets, so that a search looks at 64 of them in one step.
struct ListingIndex {
    /// The slots of listings, as the words of a bit set that are not zero.
    private typealias Slots = [Int: UInt64]

    private enum Term: Hashable {
        case listed, reviewed, forward, onGrid, irecs
        case firstYear(Int)
        case seller(AccountID)
        case country(CountryCode)
        case offTaker(ProtoOffTaker)
        case kind(ProtoDeviceKind)
        case vintage(UInt32)
        case grade(ProtoGrade)
        case goal(DevelopmentGoal)
    }

    private var listings: [MarketListing?] = []
    private var slots: [LogIndex: Int] = [:]
    private var freeSlots: [Int] = []
    private var terms: [Term: Slots] = [:]
    /// By a word's first two letters, so that a prefix is compared with few words.
    private var words: [String: [String: Slots]] = [:]
    private var orders: [MarketQuery.Order: [Int]] = [:]
    private var choices: OriginFilter?

    subscript(number: LogIndex) -> MarketListing? {
        get { slots[number].flatMap { listings[$0] } }
        set {
            guard slots[number] != nil || newValue != nil else { return }
            let slot: Int = slots[number] ?? freeSlots.popLast() ?? listings.count
            if slot == listings.count { listings.append(nil) }
            let old: MarketListing? = listings[slot]
            for term in Self.terms(of: old).symmetricDifference(Self.terms(of: newValue)) {
                Self.toggle(slot, in: &terms[term])
            }
            if old?.searchText != newValue?.searchText {
                for word in Self.words(of: old).symmetricDifference(Self.words(of: newValue)) {
                    Self.toggle(slot, in: &words[String(word.prefix(2)), default: [:]][word])
                }
            }
            listings[slot] = newValue
            slots[number] = newValue == nil ? nil : slot
            if newValue == nil { freeSlots.append(slot) }
            (orders, choices) = ([:], nil)
        }
    }

    private static func toggle(_ slot: Int, in slots: inout Slots?) {
        var changed: Slots = slots.take() ?? [:]
        let word: UInt64 = changed[slot / 64, default: 0] ^ (1 << UInt64(slot % 64))
        changed[slot / 64] = word == 0 ? nil : word
        slots = changed.isEmpty ? nil : changed
    }

    private static func words(of listing: MarketListing?) -> Set<String> {
        Set(NameWords.words(of: listing?.searchText ?? "", limit: .max))
    }

    private static func terms(of listing: MarketListing?) -> Set<Term> {
        guard let listing else { return [] }
        var terms: Set<Term> = [.seller(listing.seller.id)]
        guard listing.seller.value.status == .active,
            listing.offer != nil || listing.devices.all.count > 0
        else { return terms }
        var origins: OriginFilter = listing.devices.origins
        origins.vintages = Set(listing.available.vintages + listing.irecs.vintages)
        terms.formUnion(
            groups(origins, listing.page?.presentation.goals ?? [], listing.sellsForward).joined())
        terms.formUnion(listing.grades.map(Term.grade))
        if listing.devices.areReviewed { terms.insert(.reviewed) }
        if listing.devices.areOnGrid { terms.insert(.onGrid) }
        if listing.sellsIRECs { terms.insert(.irecs) }
        return terms.union([.listed, .firstYear(listing.devices.firstYear)])
    }

    private static func groups(
        _ origin: OriginFilter, _ goals: Set<DevelopmentGoal>, _ isForward: Bool
    ) -> [[Term]] {
        [
            origin.allCountries.map(Term.country), origin.offTakers.map(Term.offTaker),
            origin.kinds.map(Term.kind), goals.map(Term.goal),
            origin.vintages.map(Term.vintage) + (isForward ? [.forward] : []),
        ]
    }

    /// A search for sellers also finds their pages that the market hides.
    mutating func search(_ query: MarketQuery) -> MarketResults {
        let grades: [ProtoGrade] = ProtoGrade.allCases.filter { query.origin.accepts($0) }
        let groups: [[Term]] =
            Self.groups(query.origin, query.goals, query.isForward) + [
                query.isReviewed ? [.reviewed] : [], query.isOnGrid ? [.onGrid] : [],
                query.hasIRECs ? [.irecs] : [],
                query.origin.minGrade == nil ? [] : grades.map(Term.grade),
                query.sellers.isEmpty ? [.listed] : query.sellers.map(Term.seller),
            ]
        var conditions: [[Slots]] = groups.filter { !$0.isEmpty }.map {
            $0.compactMap { terms[$0] }
        }
        if let since = query.commissionedSince {
            conditions.append(
                terms.compactMap {
                    if case .firstYear(Int(since)...) = $0.key { $0.value } else { nil }
                })
        }
        for prefix in NameWords.words(of: query.text) {
            let similar: [String: Slots] = words[String(prefix.prefix(2))] ?? [:]
            conditions.append(similar.compactMap { $0.hasPrefix(prefix) ? $1 : nil })
        }
        var found: [UInt64] = Array(repeating: .max, count: listings.count / 64 + 1)
        for alternatives in conditions {
            var kept: [UInt64] = Array(repeating: 0, count: found.count)
            for (index, word) in alternatives.joined() { kept[index] |= word & found[index] }
            found = kept
        }
        var results: MarketResults = MarketResults()
        results.matches = found.reduce(0) { $0 + $1.nonzeroBitCount }
        results.total = terms[.listed]?.values.reduce(0) { $0 + $1.nonzeroBitCount } ?? 0
        results.choices = allChoices()
        var seen: Int = 0
        for slot in sorted(by: query.order) {
            guard seen < min(results.matches, query.offset + query.limit) else { break }
            guard found[slot / 64] >> UInt64(slot % 64) & 1 == 1 else { continue }
            seen += 1
            if seen > query.offset, let listing = listings[slot] {
                results.listings.append(listing)
            }
        }
        return results
    }

    private mutating func sorted(by order: MarketQuery.Order) -> [Int] {
        if let known = orders[order] { return known }
        let ranked: [(rank: (String, Int128, UInt64), slot: Int)] = slots.values.compactMap {
            slot in
            listings[slot].map { ($0.rank(order), slot) }
        }
        let sorted: [Int] = ranked.sorted { $0.rank < $1.rank }.map(\.slot)
        orders[order] = sorted
        return sorted
    }

    private mutating func allChoices() -> OriginFilter {
        if let choices { return choices }
        var all: OriginFilter = OriginFilter()
        for term in terms.keys {
            switch term {
            case .country(let country): all.countries.insert(country)
            case .offTaker(let offTaker): all.offTakers.insert(offTaker)
            case .kind(let kind): all.kinds.insert(kind)
            case .vintage(let vintage): all.vintages.insert(vintage)
            case .listed, .reviewed, .forward, .seller, .goal, .onGrid, .firstYear, .grade, .irecs:
                break
            }
        }
        all.regions = Set(Region.allCases.filter { !$0.countries.isDisjoint(with: all.countries) })
        choices = all
        return all
    }
}

extension MarketListing {
    fileprivate var searchText: String {
        let own: [String] = page.map(\.presentation).map { [$0.name, $0.region, $0.story] } ?? []
        let countries: [String] = devices.origins.countries.compactMap {
            Country.named($0.description)?.name
        }
        return (own + countries.sorted() + [seller.value.legalName]).joined(separator: " ")
    }

    /// Smaller ranks come first, and the newest listing breaks a tie.
    fileprivate func rank(_ order: MarketQuery.Order) -> (String, Int128, UInt64) {
        let age: UInt64 = .max - number.rawValue
        return switch order {
        case .available: ("", -Int128(kilowattHours), age)
        case .newest: ("", 0, age)
        case .people: ("", -Int128(page?.presentation.peopleServed ?? 0), age)
        case .price: (price?.currency.code ?? "~", price?.minor ?? 0, age)
        }
    }
}
