import Ledger
import LedgerSchema
import Mutations
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Wire

@Suite("When MWh were generated")
struct GenerationPeriodTests {
    private let series = SeriesID(project: PoolID(101), vintage: 2021)

    /// Ten weeks of one device, a late reading of the other, and a withdrawn reading.
    private func chain(_ directory: Directory, seed: UInt64) throws -> StoredChain {
        var random = SmallRandom(seed: seed)
        var network = SampleNetwork { $0.rules = 7 }
        var chain = try StoredChain(path: directory.file(), genesis: network.genesis)
        try chain.make(network.settling())
        let first = SampleNetwork.history(1, "2021-01-10", 1)
        let days = (0..<UInt64(70)).map { day in
            ReadRow(
                device: first.device, start: Timestamp(first.start.rawValue + day * 86_400),
                end: Timestamp(first.end.rawValue + day * 86_400),
                energy: WattHours(.random(in: 50_000...300_000, using: &random)), kind: .history)
        }
        let early = Array(days.prefix(40))
        try chain.make([network.reads(early)])
        let late = SampleNetwork.history(2, "2021-01-05", "2021-01-25", 3_300_000)
        try chain.make([network.reads([late])])
        try chain.make([network.reads(Array(days.dropFirst(40)))])
        let withdrawal = ProtoWithdrawReads.with {
            $0.entry = 3
            $0.rows = [2]
        }
        let block = try chain.make([
            network.signed(
                .withdrawReads(withdrawal), as: SampleNetwork.developer, by: "developer",
                reads: early)
        ])
        #expect(block?.transactions.count == 1)
        return chain
    }

    @Test("Each period agrees with the readings of its MWh", arguments: [1, 2, 3] as [UInt64])
    func likeReadings(seed: UInt64) throws {
        let directory = try Directory()
        let chain = try chain(directory, seed: seed)
        try chain.store.readNow { access in
            let range = try #require(DRECRange(series: series, eacs: 1...12))
            let answer = try #require(try access.periods(of: range))
            #expect(answer.isComplete && answer.next == nil)
            #expect(answer.periods.map(\.range).merged == [range])
            #expect((4..<12).contains(answer.periods.count))
            #expect(Set(answer.periods.map(\.device)) == [nil, DeviceID(1), DeviceID(2)])
            for period in answer.periods {
                let sources = try #require(try access.provenance(of: period.range)).sources
                #expect(period.time.lowerBound == sources.map(\.read.start).min())
                #expect(period.time.upperBound == sources.map(\.read.end).max())
                #expect(period.wattHours == sources.reduce(0) { $0 + $1.share.rawValue })
                #expect((period.device == nil) == (Set(sources.map(\.device)).count > 1))
                for eac in try #require(period.range.eacs) {
                    let one = try #require(DRECRange(series: series, eacs: eac...eac))
                    let months = try #require(try access.provenance(of: one)).sources
                        .map { CivilMonth($0.read.start) }
                    #expect(period.months.lowerBound == months.min())
                    #expect(period.months.upperBound == months.max())
                }
            }
        }
        try chain.store.close()
    }

    @Test("An answer beyond the limit ends with a whole MWh and names the rest")
    func limit() throws {
        let directory = try Directory()
        let chain = try chain(directory, seed: 1)
        try chain.store.readNow { access in
            let whole = try #require(
                DRECRange(series: series, first: DRECSerial(500), last: DRECSerial(11_500)))
            var rest: DRECRange? = whole
            var parts: [DRECRange] = []
            while let asked = rest {
                let answer = try #require(try access.periods(of: asked, limit: 1))
                #expect(answer.periods.map(\.range.touchedEACs.count) == [1])
                parts += answer.periods.map(\.range)
                rest = answer.next
            }
            #expect(parts.count == 12 && parts.merged == [whole])
            let unminted = try #require(DRECRange(series: series, eacs: 1...100))
            #expect(try access.periods(of: unminted) == nil)
        }
        try chain.store.close()
    }
}
