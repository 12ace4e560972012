import Foundation
import Ledger
import Primitives
import SampleNetworks
import Store
import Testing
import Verifier
import Wire

@Suite("Redemptions in a series with more holes than a file can hold")
struct ManyHolesTests {
    /// Each batch makes 256 holes. `DREC_HOLE_BATCHES=100` makes enough for the real size limit.
    private static let batches = ProcessInfo.processInfo.environment["DREC_HOLE_BATCHES"]
        .flatMap { UInt64($0) }

    /// 64 kWh in 512 readings of ten minutes.
    private func rows(_ batch: UInt64) -> [ReadRow] {
        (batch * 512..<batch * 512 + 512).map { number in
            let start = time("2021-01-02").rawValue + number * 600
            return ReadRow(
                device: DeviceID(1), start: Timestamp(start), end: Timestamp(start + 600),
                energy: WattHours(125), kind: .history)
        }
    }

    @Test("A sound one stays sound, and one with the holes is proved as doubted")
    func redemptions() throws {
        let count = ManyHolesTests.batches ?? 1
        var school = try AttestedChain()
        let evidence = try (0...count).map { batch in
            let sent = try #require(try school.submit(rows(batch)))
            try school.attest(sent)
            try school.issue(sent)
            return sent
        }
        let entries = try [(1, 64 * count), (64 * count + 1, 64 * count + 64)].map { first, last in
            let action = SampleNetwork.redeem([SampleNetwork.range(first, last)])
            return try #require(
                try school.attempt(action, as: AttestedChain.developer, by: "developer"))
        }
        let odd = stride(from: UInt32(1), to: 512, by: 2)
        for sent in evidence.dropLast() {
            let right = odd.map { sent.rows[Int($0)].with(120) }
            try #require(try school.submit(right, correcting: sent, rows: Array(odd)) != nil)
        }
        let chain = school.chain
        let sizes =
            ManyHolesTests.batches == nil
            ? 1...60_000 : ProofFile.preferredBytes...ProofFile.byteLimit
        let statements = try entries.map { entry in
            let file = try chain.store.readNow {
                try $0.proofFile(
                    of: .redemption(LogIndex(entry)), network: chain.network.network, sizes: sizes)
            }
            let bytes = try #require(file).bytes
            #expect(bytes.count <= sizes.upperBound)
            try chain.keep(bytes, as: "\(entry)", in: "holes")
            return try #require(chain.report(bytes).statement)
        }
        #expect(statements[0].depth == .totals && statements[0].worst?.verdict == .doubted)
        #expect(
            statements[0].limits[0].hasPrefix("\(32_000 * count) Wh of DREC101-2021 are frozen"))
        #expect(statements[0].redemptions.map(\.entry) == [LogIndex(entries[0])])
        #expect(statements[1].depth.hasHistory && statements[1].worst?.verdict == .redeemed)
        try chain.remove()
    }
}
