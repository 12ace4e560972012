import Foundation
import Ledger
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// A proposal to use a power of the initiative, with its votes and the values that it replaces.
package struct ProposalRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoProposalValue
    /// The present seats of the active accounts that have approved it.
    package var votes: Int = 0
    package var quorum: Int = 0
    package var values: [ProposedValue] = []

    package init(entry: LogIndex, value: ProtoProposalValue) {
        self.entry = entry
        self.value = value
    }

    package var title: Phrase { value.body.action?.proposalTitle ?? Phrase("Unknown action") }

    /// The action with the values that were in force until the proposal ended, or are now.
    private func replaced(in state: any StateReader, at now: Timestamp) throws -> AnyAction? {
        let isOpen: Bool = value.status == .open
        func time(_ effective: UInt64) -> Timestamp {
            Timestamp(isOpen ? max(now.rawValue, effective) : max(value.ended, effective, 1) - 1)
        }
        switch value.body.action {
        case .setParameters(var action):
            guard let old = try state.parameters(at: time(action.effective)) else { return nil }
            action.parameters = old
            return .setParameters(action)
        case .setYield(var action):
            guard let country = CountryCode(action.country) else { return nil }
            let moment: Timestamp = time(action.effective)
            let usual: UInt64 = try state.parameters(at: moment)?.defaultYieldKwhPerKwp ?? 0
            action.yield =
                try state.yield(of: country, at: moment) ?? .with { $0.kwhPerKwp = usual }
            return .setYield(action)
        case .setRoutePolicy(var action):
            action.policy = try state.routePolicy(at: time(action.effective))
            return .setRoutePolicy(action)
        case .setProgramme(var action):
            guard let old = try state.programme(action.number, at: time(action.effective)) else {
                return nil
            }
            action.programme = old
            return .setProgramme(action)
        default: return isOpen ? try replacedNow(in: state) : nil
        }
    }

    /// The state keeps no earlier values of these.
    private func replacedNow(in state: any StateReader) throws -> AnyAction? {
        switch value.body.action {
        case .setRate(var action):
            action.micro = try state.rate(in: action.currency)?.micro ?? 0
            return .setRate(action)
        case .setAttestor(var action) where !action.banned:
            let key: StateKey = .attestor(AccountID(action.account))
            action.until = try state.message(ProtoAttestorValue.self, for: key)?.until ?? 0
            return .setAttestor(action)
        case .replaceTakeoverKey(var action):
            guard let account = try state.account(AccountID(action.account)) else { return nil }
            action.key = account.takeoverKey
            if !action.legalName.isEmpty { action.legalName = account.legalName }
            return .replaceTakeoverKey(action)
        default: return nil
        }
    }
}

extension ProposalRecord: NumberedItem {
    package static let fields: Fields<ProposalRecord> = Fields("Proposal") {
        Field("entry", "Proposal", .entry, about: "It has the exact action.") { $0.entry.rawValue }
        Field("status", "Status", .choice) { $0.value.status }
        Field("title", "Subject", .text, about: "In English.") { $0.title.description }
        Field("proposer", "Proposed by", .account) { $0.value.proposer }
        Field("values", "Values", .list(.record(ProposedValue.fields))) { $0.values }
        Field("approvals", "Approved by", .list(.account)) { $0.value.approvals }
        Field("votes", "Approvals", .small, about: "Seats that count now.") { $0.votes }
        Field("quorum", "Approvals needed", .small) { $0.quorum }
        Field("opens", "Voting opens", .time) { $0.value.opens }
        Field("expires", "Voting ends", .time) { $0.value.expires }
        Field("emergency", "In force while it is open", .flag) { $0.value.emergency }
        Field("ended", "Ended", .timeOrNone) { $0.value.ended }
        Field("comments", "Comments", AuthorityActions.comments) { $0.value.comments }
    }

    package static let list: ListDescription<ProposalRecord> = ListDescription(
        "proposals", Phrase("Proposals"), verb: "pending list",
        count: { Phrase("{count} proposal", plural: "{count} proposals", count: $0) },
        filters: [
            Filter(
                .proposalStatus, "status", "Status", .choice(ProtoProposalStatus.self),
                isExact: false
            ) {
                [.choice($0.value.status)]
            }
        ])

    package static let numbers: ItemNumbers = .leaves(.proposal)
    package var position: UInt64 { entry.rawValue }

    package static func read(_ number: UInt64, from records: some RecordReader) throws
        -> ProposalRecord?
    {
        let state: any StateReader = records.state
        guard var value = try state.proposal(LogIndex(number)), let action = value.body.action,
            let set = try state.authorities()
        else { return nil }
        // The ledger takes no vote after the deadline, but notes the end only in its next block.
        if value.status == .open, value.expires <= records.time.rawValue {
            value.status = .lapsed
            value.ended = value.expires
        }
        var record: ProposalRecord = ProposalRecord(entry: LogIndex(number), value: value)
        record.votes = try state.votes(for: value, in: set, at: records.time)
        record.quorum = set.quorum
        record.values = ProposedValue.all(
            of: action, replacing: try record.replaced(in: state, at: records.time))
        return record
    }
}

extension AnyAction {
    /// Some actions do several things, of which a proposal does one.
    package var proposalTitle: Phrase {
        switch self {
        case .suspendDevice(let action):
            action.reason == .unspecified
                ? Phrase("Reinstate a device") : Phrase("Suspend a device")
        case .commitDocument: Phrase("Erase a project page")
        case .replaceTakeoverKey(let action) where action.account == AccountID.initiative.rawValue:
            Phrase("Replace the initiative")
        default: described.type.phrase
        }
    }
}

extension ProtoReceipt {
    /// The proposal that the entry made, in place of carrying its action out.
    package var proposal: ProtoProposalChanged? {
        for case .proposalChanged(let change)? in events.map(\.event)
        where change.proposal == logIndex {
            return change
        }
        return nil
    }
}

extension ProtoProposalStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .open: Phrase("Waiting for approvals")
        case .carriedOut: Phrase("Carried out")
        case .withdrawn: Phrase("Withdrawn")
        case .lapsed: Phrase("Lapsed")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone {
        self == .open ? .waiting : self == .carriedOut ? .good : .spent
    }
}
