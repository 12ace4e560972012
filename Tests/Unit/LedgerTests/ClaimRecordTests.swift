import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L45. The developer has redeemed one D-REC by hand, and one for the claim "first".
struct ClaimRecordTests {
    private typealias Sample = SampleNetwork

    private var ledger: LedgerHarness
    private let byHand: UInt64
    private let named: UInt64

    init() throws {
        var ledger = try LedgerHarness.withParties(rules: 9)
        try ledger.submit([Sample.history(1, "2021-03-01", 9_000)])
        byHand = try ledger.perform(Sample.redeem([Sample.range(1, 1)]), by: .developer)
        named = try ledger.perform(Self.redeem(2, for: "first"), by: .developer)
        self.ledger = ledger
    }

    private static func id(_ name: String) -> Digest { Digest.sha256(Array(name.utf8)) }

    private static func redeem(_ serial: UInt64, for name: String) -> Action {
        Sample.redeem([Sample.range(serial, serial)]) { $0.purpose = "Use claim:\(id(name).hex)" }
    }

    private mutating func leaf(_ name: String) throws -> ProtoClaimValue {
        try ledger.seal()
        let key = StateKey.claim(Self.id(name), of: AccountID(Party.developer.account))
        return try ProtoClaimValue(serializedBytes: try #require(ledger.leaves[key]))
    }

    @Test("A redemption is bound once, by its own account's trading key")
    mutating func binding() throws {
        let bind = Sample.recordClaim("first", binding: [byHand])
        let table: [(Action, Party, RefusalCode?)] = [
            (bind, .developer.only(.trading), nil),
            (bind, .developer.only(.metering), .notAuthorised),
            (bind, .buyer, .claimInvalid),
            (Sample.recordClaim("first", binding: [byHand - 1]), .developer, .claimInvalid),
            (Sample.recordClaim("first", binding: [.max]), .developer, .claimInvalid),
            (Sample.recordClaim("first", binding: [byHand, byHand]), .developer, .redemptionBound),
            (Sample.recordClaim("other", binding: [named]), .developer, .redemptionBound),
            (Sample.recordClaim("first", binding: Array(0...256)), .developer, .countInvalid),
            (Sample.recordClaim("first"), .developer, .alreadySo),
            (Sample.recordClaim("other"), .developer, nil),
            (.recordClaim(.with { $0.claim = Data([1]) }), .developer, .claimInvalid),
        ]
        for (action, party, code) in table { try ledger.expect(code, action, by: party) }
        try ledger.perform(bind, by: .developer)
        for name in ["first", "other"] {
            try ledger.expect(
                .redemptionBound, Sample.recordClaim(name, binding: [byHand]), by: .developer)
        }
        #expect(try leaf("first").redemptions == [byHand])
    }

    @Test("A claim has one successor, and takes nothing once it is replaced")
    mutating func restatement() throws {
        let entry = try ledger.perform(
            Sample.recordClaim("second", replacing: ["first", "unrecorded"]), by: .developer)
        let table: [(Action, RefusalCode?)] = [
            (Sample.recordClaim("third", replacing: ["second"]), nil),
            (Self.redeem(3, for: "second"), nil),
            (Sample.recordClaim("third", replacing: ["first"]), .claimReplaced),
            (Sample.recordClaim("third", replacing: ["unrecorded"]), .claimReplaced),
            (Sample.recordClaim("third", replacing: ["second", "second"]), .claimReplaced),
            (Sample.recordClaim("first", replacing: ["second"]), .claimReplaced),
            (Sample.recordClaim("second", replacing: ["second"]), .claimInvalid),
            (Sample.recordClaim("first", binding: [byHand]), .claimReplaced),
            (Self.redeem(3, for: "first"), .claimReplaced),
        ]
        for (action, code) in table { try ledger.expect(code, action, by: .developer) }
        let first = try leaf("first")
        #expect(first.successor == Data(Self.id("second").bytes) && first.replacedBy == entry)
    }

    @Test("Another account that knows an id cannot replace the claim")
    mutating func stranger() throws {
        try ledger.perform(Sample.recordClaim("theirs", replacing: ["first"]), by: .buyer)
        #expect(try leaf("first").successor.isEmpty)
        try ledger.expect(nil, Self.redeem(3, for: "first"), by: .developer)
    }

    @Test("A line of restatements ends after 20")
    mutating func longLine() throws {
        for step in 1...20 {
            try ledger.perform(
                Sample.recordClaim("\(step)", replacing: ["\(step - 1)"]), by: .developer)
        }
        try ledger.expect(
            .countInvalid, Sample.recordClaim("21", replacing: ["20"]), by: .developer)
        let many = (0...20).map { "other \($0)" }
        try ledger.expect(.countInvalid, Sample.recordClaim("21", replacing: many), by: .developer)
    }

    @Test("Under rules 8 a redemption for a claim writes no leaf that older programs would not")
    func olderRules() throws {
        var older = try LedgerHarness.withParties(rules: 8)
        try older.submit([Sample.history(1, "2021-03-01", 9_000)])
        try older.perform(Self.redeem(1, for: "first"), by: .developer)
        try older.seal()
        #expect(!older.leaves.keys.contains { $0.kind == .claim })
    }
}
