import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Verifier
import Wire

extension ProofTests {
    @Test("What was withdrawn is proved by the second version, its neighbours by the first")
    func withdrawals() throws {
        var chain = try ProofChain { $0.rules = 1 }
        let developer = UInt64(5)
        try chain.make([
            chain.network.signed(
                Sample.registration("developer", .developer), as: 1, by: "initiative",
                "developer"),
            chain.network.signed(
                Sample.devices(named: ["one", "two"]), as: developer, by: "developer"),
        ])
        let rows = [
            Sample.history(1, "2021-03-01", 400), Sample.history(2, "2021-03-01", 2_000),
            Sample.history(1, "2021-03-02", 700), Sample.history(2, "2021-03-02", 2_500),
        ]
        let later = [Sample.history(1, "2021-03-03", 900)]
        try chain.make([chain.reads(rows, as: developer), chain.reads(later, as: developer)])
        func withdraw(_ entry: UInt64, _ taken: [UInt32], _ all: [ReadRow]) -> Data {
            chain.network.signed(
                .withdrawReads(
                    .with {
                        $0.entry = entry
                        $0.rows = taken
                    }), as: developer, by: "developer", reads: all)
        }
        // The second one had begun a D-REC, which is completed with nothing.
        try chain.make([withdraw(2, [1], rows), withdraw(3, [], later)])
        try chain.make([
            chain.reads(
                [Sample.history(2, "2021-03-01", 1_000), Sample.history(1, "2021-03-03", 1_000)],
                as: developer)
        ])
        let taken: Set<UInt64> = [1, 2, 3, 6, 7]
        for serial in 1...UInt64(9) {
            let file = try chain.proof(serial, serial)
            let report = chain.report(file.bytes)
            #expect(report.holds, "\(serial): \(report.lines)")
            #expect(file.version == (taken.contains(serial) ? .second : .first), "\(serial)")
            let statement = try #require(report.statement)
            #expect(statement.sources.contains(where: \.isWithdrawn) == taken.contains(serial))
            let status = taken.contains(serial) ? "retired" : "active"
            #expect(statement.holdings.map(\.status) == [status])
        }
        try everyRangeHolds(of: chain, upTo: 9) { range in
            taken.contains { range.contains($0) } ? .second : .first
        }
        try chain.remove()
    }
}
