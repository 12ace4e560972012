import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// An account of the school's network, and the keys that sign for it.
struct Party {
    let account: UInt64
    let keys: [String]

    static let initiative = Party(account: 1, keys: ["initiative"])
    static let developer = Party(account: 3, keys: ["developer"])
    /// The client's sponsor, and its delegate for devices and metering.
    static let aggregator = Party(account: 4, keys: ["aggregator"])
    static let buyer = Party(account: 5, keys: ["buyer"])
    static let client = Party(account: 6, keys: ["client"])
    static let auditor = Party(account: 7, keys: ["auditor"])
    static let metering = Party(account: 8, keys: ["metering"])
    static let registrar = Party(account: 9, keys: ["registrar"])

    /// Signs with a key that has only this role.
    func only(_ role: KeyRoles) -> Party {
        Party(account: account, keys: keys.map { "\($0) \(role.rawValue)" })
    }

    func acting(for other: Party) -> Party { Party(account: other.account, keys: keys) }

    func step(_ action: Action, refersBack: UInt32 = 0) -> SampleStep {
        SampleStep(action, as: account, by: keys, refersBack: refersBack)
    }

    var endRound: SampleStep { step(.endRound(ProtoEndRound())) }
}

let secondsPerDay: UInt64 = 86_400

extension LedgerHarness {
    /// The school's network, in which most parties also have a key for each single role.
    static func withParties(rules: UInt64 = 8) throws -> LedgerHarness {
        var ledger = try School.network(rules: rules)
        let roles: [KeyRoles] = [.admin, .devices, .metering, .trading, .attesting]
        for party in [Party.initiative, .developer, .aggregator, .buyer, .client, .auditor] {
            let names = roles.flatMap { party.only($0).keys }
            try ledger.perform(
                .changeKeys(.with { $0.add = zip(names, roles).map(SampleNetwork.grant) }),
                by: Party(account: party.account, keys: party.keys + names))
        }
        try ledger.seal()
        return ledger
    }

    /// - Returns: the entry's index.
    @discardableResult
    mutating func perform(_ action: Action, by party: Party) throws -> UInt64 {
        try apply(bytes: signed(body(action, as: party.account), by: party.keys)).index.rawValue
    }

    /// One row of a table: tries the action on a copy, which is audited if it accepts.
    ///
    /// - Parameter code: the expected refusal; nil if the action must be accepted.
    @discardableResult
    func expect(
        _ code: RefusalCode?, _ action: Action, by party: Party, reads: [ReadRow] = [],
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> Refusal? {
        var copy = self
        let refusal = try copy.refusal(action, as: party.account, by: party.keys, reads: reads)
        #expect(refusal?.code == code, "\(party): \(action)", sourceLocation: sourceLocation)
        if refusal == nil { try copy.seal() }
        return refusal
    }

    mutating func advance(_ seconds: UInt64) throws {
        try seal(at: Timestamp(now.rawValue + seconds))
    }

    mutating func delegate(_ roles: KeyRoles, of party: Party, to other: Party) throws {
        try perform(
            .changeDelegation(.with { ($0.delegate, $0.roles) = (other.account, roles.rawValue) }),
            by: party)
    }
}
