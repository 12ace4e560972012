import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// The accounts of a network under shared control.
enum Consortium {
    static let members = ["initiative", "south", "east", "west"].enumerated().map {
        Party(account: UInt64($0) + 1, keys: [$1])
    }
    /// Sponsored by A1, and the owner of D1.
    static let developer = Party(account: 5, keys: ["developer"])
    static let buyer = Party(account: 6, keys: ["buyer"])
    /// Sponsored by A2, and still pending.
    static let auditor = Party(account: 7, keys: ["auditor"])
    static let week = 7 * secondsPerDay

    static func suspend(_ account: UInt64) -> Action {
        .suspendAccount(.with { $0.account = account })
    }

    static func activate(_ account: UInt64) -> Action {
        .approveAccount(.with { $0.account = account })
    }

    static func successor(_ name: String) -> Action {
        .replaceTakeoverKey(
            .with {
                $0.account = 1
                $0.key = publicKey(name)
                $0.legalName = "New Secretariat"
            })
    }

    static func takeOver(with name: String) -> Action {
        .takeOver(.with { $0.keys = [SampleNetwork.grant(name)] })
    }

    static func removal(of seat: String) -> Action {
        .proposeAuthorityChange(.with { $0.changes = [SampleNetwork.remove(seat)] })
    }
}

extension LedgerHarness {
    /// Four members with a seat each, and a week's notice.
    static func consortium(
        operators: [String?] = [nil, "south", "east", "west"], isShared: Bool = true,
        rules: UInt64 = ParameterBounds.rules.upperBound, hasDevice: Bool = true
    ) throws -> LedgerHarness {
        var parameters = GenesisDocument.newParameters
        parameters.rules = rules
        parameters.sharedControl = isShared ? 1 : 0
        parameters.minimumDelaySeconds = Consortium.week
        let document = SampleNetwork.document(
            authorities: operators.enumerated().map { ("seat \($0 + 1)", $1) },
            parameters: parameters)
        var ledger = try LedgerHarness(
            now: time("2027-03-01T12:00:00Z"), parameters: parameters, document: document)
        try ledger.seal()
        for (name, kind) in [("developer", ProtoAccountKind.developer), ("buyer", .buyer)] {
            try ledger.apply(SampleNetwork.registration(name, kind), as: 1, by: "initiative", name)
        }
        guard operators.compactMap(\.self).count == 3 else { return ledger }
        try ledger.apply(
            SampleNetwork.registration("auditor", .auditor), as: 2, by: "south", "auditor")
        if hasDevice {
            try ledger.perform(SampleNetwork.devices(named: ["one"]), by: Consortium.developer)
        }
        try ledger.seal()
        return ledger
    }

    func status(of account: UInt64) throws -> ProtoAccountStatus? {
        try state.account(AccountID(account))?.status
    }

    func proposal(_ number: UInt64) throws -> ProtoProposalValue {
        try #require(try state.proposal(LogIndex(number)))
    }

    func parameters(_ change: (inout ProtoParameters) -> Void) throws -> Action {
        var action = ProtoSetParameters()
        action.parameters = try #require(try state.parameters(at: now))
        change(&action.parameters)
        return .setParameters(action)
    }

    /// - Parameter accounts: members, by their numbers.
    mutating func vote(_ number: UInt64, by accounts: Int...) throws {
        for account in accounts {
            try perform(SampleNetwork.approve(number), by: Consortium.members[account - 1])
        }
    }

    /// Lets a block end at the later time too, since proposals expire only then.
    mutating func wait(_ seconds: UInt64) throws {
        try advance(seconds)
        try seal()
    }

    /// A2 proposes, and A3 and A4 approve as soon as they can.
    @discardableResult
    mutating func decide(_ action: Action) throws -> UInt64 {
        let number = try perform(action, by: Consortium.members[1])
        try wait(try proposal(number).opens - now.rawValue)
        try vote(number, by: 3, 4)
        try seal()
        return number
    }

    /// A paid sale of five D-RECs by the developer.
    mutating func sell(to buyer: Party) throws -> UInt64 {
        try submit([SampleNetwork.history(1, "2021-03-01", 5_000)], as: 5)
        let request = try perform(SampleNetwork.commit(.request, to: [5]), by: buyer)
        return try perform(
            SampleNetwork.openSale(
                request, [SampleNetwork.range(1, 5)], to: buyer.account,
                payBy: now.rawValue + 30 * secondsPerDay), by: Consortium.developer)
    }
}
