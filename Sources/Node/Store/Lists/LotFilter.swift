import Ledger
import LedgerSchema
import Primitives
import Wire

/// Of what a lot is now, and of what its energy is from.
struct LotFilter {
    var owner: AccountID?
    var status: ProtoLotStatus?
    var series: SeriesID?
    var vintage: UInt32?
    /// Of the project.
    var country: CountryCode?
    /// Some of the lot's energy is from such a device, as it was when it generated.
    var deviceKind: Int?
    /// Some of the lot's energy is from a device with such an off-taker, as it was then.
    var offTaker: Int?

    init(_ query: ListQuery<LotRecord>) {
        func number(_ facet: Facet) -> UInt64? { query[facet]?.posting }
        owner = number(.lotOwner).map { AccountID($0) }
        status = number(.lotStatus).flatMap { ProtoLotStatus(rawValue: Int($0)) }
        if case .series(let wanted) = query[.lotSeries] { series = wanted }
        vintage = number(.lotVintage).map { UInt32(truncatingIfNeeded: $0) }
        country = number(.lotCountry).flatMap { CountryCode(word: $0) }
        deviceKind = number(.lotDeviceKind).map { Int($0) }
        offTaker = number(.lotOffTaker).map { Int($0) }
    }

    /// Whether owner and status of a lot are what the filter asks for.
    func takes(_ lot: ProtoLotValue) -> Bool {
        (owner.map { $0.rawValue == lot.owner } ?? true)
            && (status.map { $0 == lot.status } ?? true)
    }

    /// Whether no lot can be both.
    var isContradictory: Bool {
        guard let series, let vintage else { return false }
        return series.vintage != vintage
    }
}
