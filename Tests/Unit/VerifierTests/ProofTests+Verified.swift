import Foundation
import Ledger
import LedgerSchema
import Mutations
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Verifier
import Wire

/// Verified energy in proof files.
struct VerifiedProofTests {
    typealias Sample = SampleNetwork

    @Test("A school's month is proved from the evidence to the registry's retirement")
    func month() throws {
        var school = try AttestedChain()
        let rows = [
            Sample.history(1, "2021-06-01", 700_000), Sample.history(1, "2021-06-02", 650_000),
            Sample.history(1, "2021-06-03", 800_000),
        ]
        let evidence = try #require(try school.submit(rows))
        try school.attest(evidence)
        try school.issue(evidence)
        try school.request(2, 2)
        try school.anchor(2, 2, number: nil)
        try school.request(1, 2)
        try school.anchor(1, 2, number: 501)
        let offer = try #require(try school.offer(AttestedChain.eacs(1, 2), price: 85))
        try school.buy(1, of: offer)
        try school.attempt(
            Sample.redeem([AttestedChain.eacs(1, 1)]), as: AttestedChain.buyer, by: "buyer")
        try school.retire(1, 1, id: "R-1")

        let sold = try statement(of: 900, in: school)
        #expect(sold.steps.map(\.action) == ["mint", "request", "offer", "sell", "redeem"])
        #expect(sold.holdings.map(\.owner) == [AccountID(AttestedChain.buyer)])
        #expect(sold.verifications.flatMap(\.attestors).map(\.name) == ["auditor", "metering"])
        #expect(sold.certificates.map(\.number) == [501])
        #expect(sold.registryRetirements.map(\.id) == ["R-1"])
        #expect(sold.frozen.isEmpty)

        // The buyer's statement carries such a proof, too.
        let redemption = try #require(sold.redemptions.first?.entry)
        let file = try #require(try school.chain.proof(of: .redemption(redemption)))
        let page = Array("<p>1 MWh</p>".utf8) + (try #require(EmbeddedProof(file)).element)
        #expect(school.chain.report(page).holds && school.chain.report(page).isInPage)

        // What the registry retired first is retired here, and its offer ends.
        try school.retire(2, 2, id: "R-2")
        let retired = try statement(of: 1_500, in: school)
        #expect(
            retired.steps.map(\.action) == [
                "mint", "request", "release", "request", "offer", "withdrawOffer", "retire",
            ])
        #expect(retired.holdings.map(\.status) == ["retired"])

        try school.revoke(evidence)
        let frozen = try statement(of: 2_100, in: school, version: .sixth)
        #expect(frozen.sources.isEmpty && frozen.verifications.isEmpty)
        #expect(frozen.frozen.map(\.range) == [try school.chain.range(2_100, 2_100)])
        try school.attest(evidence)
        try school.issue(evidence)
        let restored = try statement(of: 2_100, in: school)
        #expect(restored.frozen.isEmpty && restored.refills.map(\.kind) == [.restored])
        try school.chain.remove()
    }

    private func statement(
        of serial: UInt64, in school: AttestedChain, version: ProofFile.Version = .fourth
    ) throws -> ProofStatement {
        let file = try school.chain.proof(serial, serial)
        #expect(file.version == version)
        let report = school.chain.report(file.bytes)
        #expect(report.holds, "\(serial): \(report.lines)")
        return try #require(report.statement)
    }

    /// DREC_SCHOOLS says how many are tried.
    private static let seeds =
        1...(ProcessInfo.processInfo.environment["DREC_SCHOOLS"].flatMap { UInt64($0) } ?? 3)

    @Test("Whatever happened to verified energy, its proof holds and says so")
    func random() throws {
        var seen: Set<String> = []
        for seed in VerifiedProofTests.seeds { try random(seed, &seen) }
        #expect(
            seen.isSuperset(of: [
                "frozen", "mint", "offer", "redeem", "request", "retire", "retired there", "sell",
                "trade", "withdrawOffer",
            ]), "\(seen)")
    }

    private func random(_ seed: UInt64, _ seen: inout Set<String>) throws {
        var random = SmallRandom(seed: seed)
        var school = try AttestedChain()
        var evidence: [AttestedChain.Evidence] = []
        var offers: [UInt64] = []
        var requests: [ClosedRange<UInt64>] = []
        var day = time("2021-03-01").rawValue
        for step in 0..<120 {
            func roll(_ end: UInt64) -> UInt64 { .random(in: 0..<end, using: &random) }
            let minted = try school.minted
            let first = 1 + roll(max(1, minted))
            let range = Sample.range(first, min(max(1, minted), first + roll(1_500)))
            let eac = 1 + roll(minted / 1_000 + 1)
            let (owner, name) =
                roll(2) == 0
                ? (AttestedChain.developer, "developer") : (AttestedChain.buyer, "buyer")
            switch roll(13) {
            case 0, 1:
                let rows = (0...roll(3)).map { number in
                    ReadRow(
                        device: DeviceID(1), start: Timestamp(day + number * 86_400),
                        end: Timestamp(day + (number + 1) * 86_400),
                        energy: WattHours(1 + roll(700_000)), kind: .history)
                }
                day += UInt64(rows.count) * 86_400
                guard let sent = try school.submit(rows) else { break }
                evidence.append(sent)
                try school.attest(sent)
                try school.issue(sent)
            case 2:
                guard let one = evidence.randomElement(using: &random) else { break }
                try school.revoke(one)
            case 3:
                guard let one = evidence.randomElement(using: &random) else { break }
                try school.attest(one)
                try school.issue(one)
            case 4:
                guard let place = evidence.indices.randomElement(using: &random) else { break }
                let rows = evidence[place].rows.map {
                    ReadRow(
                        device: $0.device, start: $0.start, end: $0.end,
                        energy: WattHours($0.energy.rawValue / 2 + 1), kind: .history)
                }
                guard let sent = try school.submit(rows, correcting: evidence[place]) else { break }
                evidence[place] = sent
                try school.attest(sent)
                if roll(2) == 0 { try school.issue(sent) }
            case 5:
                let other = AttestedChain.developer + AttestedChain.buyer - owner
                try school.attempt(
                    .trade(.with { ($0.ranges, $0.to) = ([range], other) }), as: owner, by: name)
            case 6: try school.attempt(Sample.redeem([range]), as: owner, by: name)
            case 7:
                try school.attempt(
                    .retire(.with { ($0.ranges, $0.reason) = ([range], .correction) }), as: owner,
                    by: name)
            case 8:
                let last = eac + roll(3)
                if try school.request(eac, last) != nil { requests.append(eac...last) }
            case 9:
                guard let asked = requests.randomElement(using: &random) else { break }
                let last = min(asked.upperBound, asked.lowerBound + roll(3))
                try school.anchor(
                    asked.lowerBound, last,
                    number: roll(4) == 0 ? nil : 1 + UInt64(step) * 10)
            case 10:
                let range = roll(2) == 0 ? range : AttestedChain.eacs(eac, eac)
                if let offer = try school.offer(range, price: 1 + roll(9)) { offers.append(offer) }
            case 11:
                guard let offer = offers.randomElement(using: &random) else { break }
                if roll(4) == 0 {
                    try school.attempt(
                        .withdrawOffer(.with { $0.offer = offer }), as: AttestedChain.developer,
                        by: "developer")
                } else {
                    try school.buy(1 + roll(2) * roll(900), of: offer)
                }
            default:
                guard let asked = requests.randomElement(using: &random) else { break }
                try school.retire(asked.lowerBound, asked.upperBound, id: "R-\(step)")
            }
        }
        try everythingHolds(in: school, &random, &seen)
        try school.chain.remove()
    }

    /// Ranges by chance, and what the node itself says of them.
    private func everythingHolds(
        in school: AttestedChain, _ random: inout SmallRandom, _ seen: inout Set<String>
    ) throws {
        let minted = try school.minted
        try #require(minted > 0)
        for _ in 0..<40 {
            let first = UInt64.random(in: 1...minted, using: &random)
            let last = min(minted, first + .random(in: 0..<1_200, using: &random))
            let range = try school.chain.range(first, last)
            let report = school.chain.report(try school.chain.proof(first, last).bytes)
            #expect(report.holds, "\(range): \(report.lines)")
            let statement = try #require(report.statement)
            let known = try #require(
                try school.chain.store.readNow { try $0.verifiedEnergy(of: range) })
            let lots = try #require(try school.chain.store.readNow { try $0.provenance(of: range) })
            #expect(statement.holdings.map(\.owner) == lots.lots.map(\.owner))
            #expect(statement.holdings.map(\.status).count == lots.lots.count)
            let stands = statement.sources.reduce(0) { $0 + $1.share.rawValue }
            #expect(stands == UInt64(range.energy.count) - known.frozenWattHours)
            #expect(statement.verifications.map(\.entry) == known.verifications.map(\.entry))
            #expect(statement.certificates.count == known.certificates.count)
            seen.formUnion(statement.steps.map(\.action))
            if !statement.frozen.isEmpty { seen.insert("frozen") }
            if !statement.registryRetirements.isEmpty { seen.insert("retired there") }
        }
    }
}

extension AttestedChain {
    /// D-RECs of the school's year.
    var minted: UInt64 {
        get throws {
            let id = SeriesID(project: PoolID(AttestedChain.project), vintage: 2021)
            return try chain.store.readNow { try $0.series(id)?.issuedWattHours ?? 0 } / 1_000
        }
    }
}
