import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Testing
import Verifier
import Wire

@Suite("The standing of attested energy in proofs")
struct StandingProofTests {
    typealias Sample = SampleNetwork

    private func issued(
        _ rows: [ReadRow], correcting old: AttestedChain.Evidence? = nil, row: UInt32? = nil,
        in school: inout AttestedChain
    ) throws -> AttestedChain.Evidence {
        let evidence = try #require(
            try school.submit(rows, correcting: old, rows: row.map { [$0] } ?? []))
        try school.attest(evidence)
        try school.issue(evidence)
        return evidence
    }

    /// Each part of a range as "first serial, verdict, notes".
    private func parts(
        _ first: UInt64, _ last: UInt64, of school: AttestedChain, keepingIn folder: String
    ) throws -> [String] {
        let statement = try school.chain.prove(school.chain.range(first, last), keepingIn: folder)
            .statement
        return statement.standing.flatMap(\.parts).map { part in
            (["\(part.range.first.rawValue)", part.verdict.rawValue] + part.notes.map(\.rawValue))
                .joined(separator: " ")
        }
    }

    @Test("A corrected row leaves a shortfall, which the next year's energy fills")
    func december() throws {
        var school = try AttestedChain()
        let rows = [Sample.history(1, "2021-12-01", 3_000), Sample.history(1, "2021-12-02", 5_500)]
        let december = try issued(rows, in: &school)
        _ = try issued([rows[0].with(1_000)], correcting: december, row: 0, in: &school)
        #expect(
            try parts(1, 8, of: school, keepingIn: "shortfall")
                == ["1 available corrected", "2 frozen", "4 available"])
        // Only the row in force is issued again.
        try school.revoke(december)
        try school.attest(december)
        try school.issue(december)
        _ = try issued([Sample.history(1, "2022-01-05", 4_000)], in: &school)
        #expect(
            try parts(1, 9, of: school, keepingIn: "carried") == [
                "1 available corrected", "2 available replaced", "4 available restored",
            ])
        try school.chain.remove()
    }

    @Test("Energy is doubted once its quorum needs a banned attestor")
    func ban() throws {
        var school = try AttestedChain()
        _ = try issued([Sample.history(1, "2021-06-01", 3_000)], in: &school)
        let ban = ProtoSetAttestor.with { ($0.account, $0.banned) = (AttestedChain.auditor, true) }
        try #require(try school.attempt(.setAttestor(ban), as: 1, by: "initiative") != nil)
        #expect(try parts(1, 3, of: school, keepingIn: "banned") == ["1 doubted"])
        try school.chain.remove()
    }

    @Test("A cancelled certificate is gone from the proof, and its D-RECs are available again")
    func cancellation() throws {
        var school = try AttestedChain()
        let days = ["2021-06-01", "2021-06-02"]
        _ = try issued(days.map { Sample.history(1, $0, 600_000) }, in: &school)
        try school.request(1, 1)
        #expect(
            try parts(1_000, 1_001, of: school, keepingIn: "requested") == [
                "1000 requested", "1001 available",
            ])
        try school.anchor(1, 1, number: 7)
        #expect(
            try parts(1, 2, of: school, keepingIn: "anchored") == ["1 available registryNumber"])
        let cancel = ProtoAnchorCertificates.with {
            ($0.project, $0.vintage, $0.first, $0.last) = (AttestedChain.project, 2021, 1, 1)
            ($0.refused, $0.document) = (true, hash("cancellation"))
        }
        try #require(
            try school.attempt(
                .anchorCertificates(cancel), as: AttestedChain.registrar, by: "registrar") != nil)
        #expect(try parts(1, 2, of: school, keepingIn: "cancelled") == ["1 available"])
        #expect(try school.chain.proof(1, 2).version == .sixth)
        try school.chain.remove()
    }

    @Test("Older rules let D-RECs be withdrawn under a registry's number, which the proof reports")
    func withdrawnUnderNumber() throws {
        var school = try AttestedChain(rules: 6)
        var open = Sample.programme(in: "ZAF", registrar: AttestedChain.registrar)
        open.attested = false
        try school.attempt(
            .setProgramme(.with { ($0.number, $0.programme) = (4, open) }), as: 1, by: "initiative")
        try school.chain.make([], now: Sample.beginning + 5_000)
        func make(_ action: Action, reads: [ReadRow] = []) throws -> UInt64 {
            try #require(
                try school.attempt(
                    action, as: AttestedChain.developer, by: "developer", reads: reads))
        }
        // Before the roof's assignment, so its energy is ordinary.
        let rows = ["2020-06-01", "2020-06-02"].map { Sample.history(1, $0, 600_000) }
        let entry = try make(.submitReads(.init()), reads: rows)
        _ = try make(
            .requestCertificates(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last, $0.programme) = (102, 2020, 1, 1, 4)
                }))
        let anchor = ProtoAnchorCertificates.with {
            ($0.project, $0.vintage, $0.first, $0.last) = (102, 2020, 1, 1)
            ($0.number, $0.issued, $0.document) = (7, time("2022-01-31").rawValue, hash("document"))
        }
        try school.attempt(
            .anchorCertificates(anchor), as: AttestedChain.registrar, by: "registrar")
        _ = try make(.withdrawReads(.with { $0.entry = entry }), reads: rows)
        let range = try #require(try school.chain.minted(102, 2020))
        let (file, statement) = try school.chain.prove(range, keepingIn: "withdrawn")
        #expect(file.version == .fourth && statement.worst?.verdict == .withdrawn)
        #expect(
            statement.warnings == [
                "DREC102-2020-1..1000: withdrawn, but registry number 7 still stands."
            ])
        try school.chain.remove()
    }

    @Test("Every range holds after random corrections around New Year", arguments: 1...UInt64(2))
    func random(seed: UInt64) throws {
        var random = SmallRandom(seed: seed)
        func roll(_ end: UInt64) -> UInt64 { .random(in: 0..<end, using: &random) }
        var school = try AttestedChain()
        var evidence: [AttestedChain.Evidence] = []
        var hour = time("2021-12-27").rawValue
        var seen: Set<Standing.Note> = []
        for step in 1...40 {
            let old = evidence.isEmpty ? nil : evidence[Int(roll(UInt64(evidence.count)))]
            var sent: AttestedChain.Evidence?
            switch (roll(6), old) {
            case (0...1, let old?):
                let row = UInt32(roll(UInt64(old.rows.count)))
                let right = old.rows[Int(row)].with(roll(4) * roll(3_000))
                sent = try school.submit([right], correcting: old, rows: [row])
            case (2, let old?): try school.revoke(old)
            case (3, let old?): sent = old
            default:
                let rows = (0...roll(2)).map { _ in
                    let start = Timestamp(hour)
                    hour += (1 + roll(20)) * 3_600
                    return ReadRow(
                        device: DeviceID(1), start: start, end: Timestamp(hour),
                        energy: WattHours(1 + roll(6_000)), kind: .history)
                }
                sent = try school.submit(rows)
            }
            if let sent {
                if sent.entry != old?.entry { evidence.append(sent) }
                try school.attest(sent)
                try school.issue(sent)
            }
            for vintage in [2021, 2022] as [UInt32] where step.isMultiple(of: 10) {
                guard let all = try school.chain.minted(AttestedChain.project, vintage) else {
                    continue
                }
                let folder = step == 40 ? "evidence \(seed)" : nil
                seen.formUnion(
                    try school.chain.prove(all, keepingIn: folder).statement.refills.map(\.kind))
                let serial = 1 + roll(all.count)
                try school.chain.prove(school.chain.range(serial, serial, vintage: vintage))
            }
        }
        #expect(seen.contains(.corrected) && seen.contains(.replaced))
        try school.chain.remove()
    }
}
