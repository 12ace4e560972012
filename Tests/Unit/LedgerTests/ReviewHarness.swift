import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

/// A network in which D1 gave 200 kWh a day in two months, and then 330; A7 is an auditor.
enum Reviewed {
    static let auditor: UInt64 = 7

    static func day(_ date: String, _ wattHours: UInt64) -> ReadRow {
        let start = time(date)
        return SampleNetwork.history(
            1, date, Timestamp(start.rawValue + 86_400).description, wattHours)
    }

    static func days(_ month: String, _ days: ClosedRange<Int>, _ wattHours: UInt64) -> [ReadRow] {
        days.map { day("\(month)-\($0 < 10 ? "0" : "")\($0)", wattHours) }
    }

    /// Before rules 9 the hold expects of a weak device only its own mean.
    static var meanParameters: ProtoParameters {
        var parameters = GenesisDocument.newParameters
        parameters.rules = 8
        return parameters
    }

    static func network(parameters: ProtoParameters = meanParameters) throws -> LedgerHarness {
        var ledger = try Inhabited.network(parameters: parameters)
        try ledger.apply(
            SampleNetwork.registration("auditor", .auditor), as: Inhabited.initiative,
            by: "initiative", "auditor")
        try ledger.submit(days("2022-07", 1...31, 200_000))
        try ledger.submit(days("2022-08", 1...31, 200_000))
        try ledger.submit(days("2022-09", 1...6, 330_000))
        try ledger.seal()
        return ledger
    }

    static func review(_ evidence: AppliedTransaction, _ verdict: ProtoVerdict) -> Action {
        .reviewEvidence(
            .with {
                $0.evidence = evidence.index.rawValue
                $0.verdict = verdict
            })
    }

    static func mint(_ evidence: AppliedTransaction) -> Action {
        .mint(.with { $0.evidence = evidence.index.rawValue })
    }
}
