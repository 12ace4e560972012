import Ledger
import LedgerSchema
import Primitives
import Wire

/// What is told of ranges of D-RECs, besides who holds them and their provenance.
enum EnergyAnswers {
    /// Some EACs, which may be unfinished.
    struct EACs {
        /// The most granules of one answer.
        static let limit = 1_000

        let range: DRECRange
        /// One more than the limit if there are more.
        let records: [GranuleRecord]
        let verified: VerifiedEnergy?
        /// Of the D-RECs that are minted; empty if none is.
        let parts: [Standing.Part]
    }

    static let eac = Fields<EACs>("EAC") {
        Field("range", .drecs) { ProtoRange($0.range) }
        Field("records", .list(.record(GranuleRecord.fields))) {
            Array($0.records.prefix(EACs.limit))
        }
        Field("truncated", .flag) { $0.records.count > EACs.limit }
        Field("verified", .optional(.record(VerifiedEnergy.fields))) { $0.verified }
        Field("standing", .optional(.verdict)) { $0.parts.isEmpty ? nil : $0.parts.worst }
        Field("standingParts", .list(.record(Standing.Part.fields))) { $0.parts }
    }

    static let delivery: Fields<(key: CivilMonth, value: UInt64)> = Fields("Delivery") {
        Field("month", .month) { $0.key }
        Field("wattHours", .wattHours) { $0.value }
    }

    static let matching = Fields<ListPage<DRECRange, LotPosition>>("Matching") {
        Field("kilowattHours", .kilowattHours) { $0.items.reduce(0) { $0 + $1.count } }
        Field("ranges", .list(.drecs)) { $0.items.map { ProtoRange($0) } }
        Field("next", .optional(.text), "The cursor of the next page.") { $0.next?.description }
    }
}
