package import Ledger
package import Primitives
package import Wire

/// A set of authorities, of the present epoch or a past one.
package struct AuthoritySetRecord: Sendable {
    package let set: AuthoritySet
    package let isPresent: Bool

    package init(set: AuthoritySet, isPresent: Bool) {
        self.set = set
        self.isPresent = isPresent
    }
}

/// What an account has shown by joining and what was not used yet.
package struct AuthorityJoinsRecord: Sendable {
    package let account: AccountID
    package let value: ProtoAuthorityJoinsValue

    package init(account: AccountID, value: ProtoAuthorityJoinsValue) {
        self.account = account
        self.value = value
    }
}

/// Two votes that prove that an authority signed twice.
package struct DoubleVoteRecord: Sendable {
    /// Where a record stands in the list of all of them.
    package struct Position: Hashable, Sendable {
        package let epoch: Epoch
        package let seat: UInt64

        package init(epoch: Epoch, seat: UInt64) {
            self.epoch = epoch
            self.seat = seat
        }
    }

    package let epoch: Epoch
    /// Index in the epoch's set.
    package let seat: UInt64
    /// The seat as it was in that epoch; nil where the state does not hold that set.
    package let authority: ProtoAuthorityValue?
    package let value: ProtoDoubleVoteValue

    package init(
        epoch: Epoch, seat: UInt64, authority: ProtoAuthorityValue?, value: ProtoDoubleVoteValue
    ) {
        self.epoch = epoch
        self.seat = seat
        self.authority = authority
        self.value = value
    }

    package var position: Position { Position(epoch: epoch, seat: seat) }

    /// What the votes break; nil for a record that the rules did not make.
    package var fault: DoubleVote.Fault? { (try? DoubleVote(value.first, value.second))?.fault }
}

extension AuthoritySetRecord: Described {
    package static let fields = Fields<AuthoritySetRecord>("AuthoritySet") {
        Field("epoch", "Epoch", .number) { $0.set.epoch.rawValue }
        Field("status", "Status", .word(["inForce", "past"])) {
            $0.isPresent ? "inForce" : "past"
        }
        Field("hash", "Hash", .digest) { $0.set.hash }
        Field("quorum", "Quorum", .small) { $0.set.quorum }
        Field("seatsAtOnce", "Seats that may change at once", .small) { $0.set.changeLimit }
        Field("authorities", "Authorities", .list(.record(AuthorityActions.seat))) {
            $0.set.members
        }
    }
}

extension AuthorityChange: Described {
    package static let fields = Fields<AuthorityChange>("AuthorityChange") {
        Field("change", "Change", .entry) { $0.number.rawValue }
        Field("status", "Status", .choice) { $0.value.status }
        Field("effective", "Not before", .time) { $0.value.effective }
        Field("changes", "Seats", .list(.record(AuthorityActions.change))) { $0.value.changes }
        Field("approvals", "Approved by", .list(.account)) { $0.value.approvals }
        Field("boundary", "Last block before it", .numberOrNone) { $0.value.boundary }
        Field("epoch", "Epoch", .optional(.number)) {
            $0.value.status == .inForce ? $0.value.epoch : nil
        }
        Field("refusal", "Why it lapsed", .optional(.text), about: "A refusal's name.") {
            RefusalCode(rawValue: UInt16(truncatingIfNeeded: $0.value.refusal))?.name
        }
        Field("proposer", "Proposed by", .account) { $0.proposer.rawValue }
        Field("comments", "Comments", AuthorityActions.comments) { $0.value.comments }
    }
}

extension AuthorityJoinsRecord: Described {
    package static let fields = Fields<AuthorityJoinsRecord>("AuthorityJoins") {
        Field("account", "Account", .account) { $0.account.rawValue }
        Field("joins", "Keys shown", .list(.record(join))) { $0.value.joins }
    }

    private static let join = Fields<ProtoAuthorityJoin> {
        Field("seat", "Seat", .record(AuthorityActions.seat)) { $0.seat }
        Field("height", "Its node has block", .block) { $0.height }
        Field("blockHash", "That block’s hash", .hash) { $0.blockHash }
        Field("entry", "Entry", .entry) { $0.entry }
        Field("time", "Time", .time) { $0.time }
    }
}

extension DoubleVoteRecord: Described {
    package static let fields = Fields<DoubleVoteRecord>("DoubleVote") {
        Field("epoch", "Epoch", .number) { $0.epoch.rawValue }
        Field("seat", "Seat", .number) { $0.seat }
        Field("view", "Consensus view", .number) { $0.value.first.view }
        Field("authority", "Authority", .optional(.record(AuthorityActions.seat))) {
            $0.authority
        }
        Field("fault", "Fault", .optional(.text), about: "What was signed twice.") {
            $0.fault?.rawValue
        }
        Field("account", "Reported by", .account) { $0.value.account }
        Field("entry", "Entry", .entry) { $0.value.entry }
        Field("time", "Time", .time) { $0.value.time }
        Field("first", "One vote", .record(AuthorityActions.vote)) { $0.value.first }
        Field("second", "The other", .record(AuthorityActions.vote)) { $0.value.second }
    }
}
