import Catalogue
import Ledger
import Primitives
import Wire

/// What is told of ranges of D-RECs, besides who holds them and their provenance.
enum EnergyAnswers {
    static let eac = Fields<
        (range: DRECRange, records: [GranuleRecord], verified: VerifiedEnergy?)
    >("EAC") {
        Field("range", .drecs) { ProtoRange($0.range) }
        Field("records", .list(.record(GranuleRecord.fields))) { $0.records }
        Field("verified", .optional(.record(VerifiedEnergy.fields))) { $0.verified }
    }

    static let matching = Fields<[DRECRange]>("Matching") {
        Field("kilowattHours", .kilowattHours) { $0.reduce(0) { $0 + $1.count } }
        Field("ranges", .list(.drecs)) { $0.map { ProtoRange($0) } }
    }
}
