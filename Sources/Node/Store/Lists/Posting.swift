import LedgerSchema

/// A row of the index of lists.
struct Posting: Hashable {
    let facet: Facet
    let value: Int64
    let item: UInt64

    init(_ facet: Facet, _ value: UInt64, _ item: UInt64) {
        self.facet = facet
        self.value = Int64(bitPattern: value)
        self.item = item
    }
}

/// What is summed up by a kind, a country or a month. Numbers are frozen.
enum Tally: Int64, CaseIterable {
    case accountsByKind = 1
    case devicesByKind = 2
    case devicesByCountry = 3
    /// Wh; month 0 stands for all that was before the blocks that are here.
    case issuedByMonth = 4
    // kWh.
    case redeemedByMonth = 5
    case retiredByMonth = 6
    /// Wh.
    case issuedByCountry = 7
    // kWh.
    case activeByCountry = 8
    case redeemedByCountry = 9
    case retiredByCountry = 10
    /// Wh by days since 1970, as reads say it; a day is one of UTC.
    case generatedByDay = 11
    /// Wh by a reservation's project and the month in which they were generated; month 0 for what
    /// came before the blocks that are here.
    case reservedByMonth = 12
    // kWh.
    case listedByCountry = 13
    case registryLockedByCountry = 14
    /// The part of `reservedByMonth` that came after the reservation's period.
    case lateByMonth = 15
    // kWh that were retired as a correction.
    case withdrawnBySeries = 16
    case withdrawnByCountry = 17
    case withdrawnByMonth = 18
}

/// Where a sum is kept.
struct TallyKey: Hashable, Comparable {
    let tally: Tally
    let key: UInt64

    init(_ tally: Tally, _ key: UInt64) {
        self.tally = tally
        self.key = key
    }

    static func < (left: TallyKey, right: TallyKey) -> Bool {
        (left.tally.rawValue, left.key) < (right.tally.rawValue, right.key)
    }
}
