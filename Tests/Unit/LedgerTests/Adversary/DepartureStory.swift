import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// The auditor A7 has registered a client, acts for it, and has suspended its D5. The client
/// changes to the auditor A8, while both auditors and a stranger sign whatever the ledger takes.
struct DepartureStory {
    private static let client = Party(account: 9, keys: ["leaver"])
    private var ledger: LedgerHarness
    private var draw: ActionDraw

    init() throws {
        draw = try ActionDraw()
        ledger = try .production { $0.rules = 10 }
        ledger.isAudited = false
        let registration = SampleNetwork.registration("leaver", .developer) {
            $0.delegate = 7
            $0.delegateRoles = KeyRoles.metering.rawValue
            $0.allowsRecovery = true
        }
        try ledger.apply(registration, as: 7, by: "auditor", "leaver")
        try ledger.perform(SampleNetwork.devices(named: ["five", "six"]), by: Self.client)
        try ledger.perform(SampleNetwork.suspend(device: 5), by: .auditor)
        try ledger.perform(SampleNetwork.replaceTakeoverKey(of: 9, with: "stolen"), by: .auditor)
        let papers = try ledger.perform(
            SampleNetwork.commit(.evidence, to: [7, 8]), by: Self.client)
        try ledger.seal()
        let commitment = try #require(try ledger.state.document(LogIndex(papers))).commitment
        draw.known = [
            "account": ["0", "9"], "client": ["0", "9"], "former": ["0", "7", "8"],
            "sponsor": ["0", "7", "8"], "device": ["5", "6"], "document": ["\(papers)"],
            "DeviceRange": [#"{"first":6,"last":6}"#], "seen_before": ["0", "9999"],
            "bytes": ["\"\(commitment.base64EncodedString())\""],
        ]
    }

    mutating func play(seed: UInt64) throws {
        draw.dice = SmallRandom(seed: seed)
        let change = try Action.changeSponsor(.init(jsonString: #"{"former":7,"sponsor":8}"#))
        let consent = try Action.changeSponsor(.init(jsonString: #"{"client":9}"#))
        try resist(as: .auditor)
        try ledger.expect(.consentInvalid, change, by: Self.client)
        try ledger.perform(consent, by: .metering)
        try resist(as: .auditor)
        try ledger.advance(draw.dice.below(13 * secondsPerDay))
        let before = try facts()
        try ledger.perform(change, by: Self.client)
        try ledger.advance(draw.dice.below(40 * secondsPerDay))
        for party in [Party.auditor, .aggregator, .auditor] { try resist(as: party) }
        #expect(try facts() == before, "seed \(seed)")
        #expect(try ledger.state.account(AccountID(9))?.delegates == [], "seed \(seed)")
        #expect(
            try ledger.state.message(ProtoRecoveryValue.self, for: .recovery(AccountID(9)))?.key
                == Data(), "seed \(seed)")
        try resist(as: .metering)
        for (old, new) in zip(before.suspensions, try facts().suspensions) where old != nil {
            #expect(old == new, "seed \(seed)")
        }
        #expect(try ledger.state.validReview(of: .device(DeviceID(6))) == nil, "seed \(seed)")
        #expect(try ledger.state.sponsorship(of: AccountID(9))?.sponsor == 8, "seed \(seed)")
        #expect(
            try ledger.state.mayAccuse(AccountID(8), AccountID(9))
                || ledger.state.account(AccountID(8))?.delegates.contains(9) == true, "seed \(seed)"
        )
    }

    private func facts() throws -> (suspensions: [ProtoSuspensionValue?], allowance: UInt64?) {
        (
            try [5, 6].map { try ledger.state.suspension(of: .device(DeviceID($0))) },
            try ledger.state.allowance(
                of: AccountID(9), ledger.execution.context.parameters, at: ledger.now)?.left
        )
    }

    private mutating func resist(as party: Party) throws {
        let usual: [ActionName] = [
            .suspendDevice, .changeSponsor, .reviewDocument, .replaceTakeoverKey,
        ]
        for _ in 0..<16 {
            let names = draw.pick([usual, usual, ActionName.allCases])
            let action = try draw.action(draw.pick(names))
            let body = ledger.body(action, as: draw.pick([party.account, party.account, 9]))
            do {
                _ = try ledger.apply(bytes: ledger.signed(body, by: party.keys, reads: []))
            } catch is Refusal { continue }
        }
    }
}
