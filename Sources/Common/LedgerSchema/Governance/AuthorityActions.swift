import Foundation
import Localization
package import Wire

/// Who votes, and how that changes.
package enum AuthorityActions {
    static let propose = Action(
        AnyAction.proposeAuthorityChange, Phrase("Propose an authority change"),
        sentence: Phrase("{who} proposed an authority change")
    ) {
        Field("effective", "Not before", .time) { $0.effective }
        Field("changes", "Seats", .list(.record(change))) { $0.changes }
    }

    static let approve = Action(
        AnyAction.approveAuthorityChange, Phrase("Approve a proposal"),
        sentence: Phrase("{who} approved a proposal")
    ) {
        Field("change", "Change", .entry) { $0.change }
    }

    static let comment: Action<ProtoCommentOnProposal> = .init(
        AnyAction.commentOnProposal, Phrase("Comment on a proposal"),
        sentence: Phrase("{who} commented on a proposal")
    ) {
        Field("proposal", "Proposal", .entry) { $0.proposal }
        Field("against", "Votes no", .flag) { $0.against }
        Field("reason", "Reason", .text) { $0.reason }
    }

    private static let storedComment: Fields<ProtoProposalComment> = .init {
        Field("account", "Account", .account) { $0.account }
        Field("against", "Votes no", .flag) { $0.against }
        Field("reason", "Reason", .text) { $0.reason }
    }

    static var comments: Kind<[ProtoProposalComment]> {
        Kind.list(.record(storedComment)).later { $0.isEmpty }
    }

    package static let withdraw = Action(
        AnyAction.withdrawAuthorityChange, Phrase("Withdraw a proposal"),
        sentence: Phrase("{who} withdrew a proposal")
    ) {
        Field(
            "change", "Change", .entry, at: \.change,
            hint: Phrase("Its number in drec authority list."))
    }

    static let join = Action(
        AnyAction.joinAuthorities, Phrase("Show an authority’s keys"),
        sentence: Phrase("{who} joined the authorities")
    ) {
        Field("authority", "Authority", .text, about: "A name.") { $0.name }
        Field("voteKey", "Vote key", .hash) { $0.voteKey }
        Field("tlsKey", "TLS key", .hash) { $0.tlsKey }
        Field("logKey", "Log key", .hash) { $0.logKey }
        Field("height", "Its node has block", .block) { $0.height }
        Field("blockHash", "That block’s hash", .hash) { $0.blockHash }
    }

    static let reportDoubleVote = Action(
        AnyAction.reportDoubleVote, Phrase("Report a double vote"),
        sentence: Phrase("{who} reported an authority that signed twice")
    ) {
        Field("first", "One vote", .record(vote)) { $0.first }
        Field("second", "The other", .record(vote)) { $0.second }
    }

    /// Null where a new seat is made, or one is given up.
    package static let change = Fields<ProtoSeatChange> {
        Field("seat", "Seat", .textOrNone, about: "A name.") { $0.seat }
        Field("to", "Held by", .optional(.record(seat))) { $0.hasTo ? $0.to : nil }
    }

    package static let seat = Fields<ProtoAuthorityValue> {
        Field("name", "Name", .text, about: "A name.") { $0.name }
        Field("account", "Account", .account) { $0.account }
        Field("voteKey", "Vote key", .hash) { $0.voteKey }
        Field("tlsKey", "TLS key", .hash) { $0.tlsKey }
        Field("logKey", "Log key", .hash) { $0.logKey }
    }

    package static let vote = Fields<ProtoVote> {
        Field("kind", "Kind", .choice) { $0.kind }
        Field("epoch", "Epoch", .number) { $0.epoch }
        Field("view", "Consensus view", .number) { $0.view }
        Field("seat", "Seat", .small) { $0.signer }
        Field("parentView", "Parent’s view", .optional(.number)) {
            $0.kind == .nullify ? nil : $0.parentView
        }
        Field("blockHash", "Block", .hashOrNone) { $0.blockHash }
        Field("signature", "Signature", .bytes) { $0.signature }
    }
}

/// What became of authorities.
package enum AuthorityEvents {
    static let changeMoved = Event<ProtoAuthorityChangeMoved>(
        .authorityChangeMoved, Phrase("Authority change moved"), .governance
    ) {
        Field("change", "Change", .entry) { $0.change }
        Field("status", "Status", .choice) { $0.status }
        Field("effective", "In force from", .time) { $0.effective }
        Field("approvals", "Approvals", .small) { $0.approvals }
        Field("quorum", "Approvals needed", .small) { $0.quorum }
    }

    static let joined = Event<ProtoAuthorityJoined>(
        .authorityJoined, Phrase("Authority’s keys shown"), .governance
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("authority", "Authority", .text, about: "A name.") { $0.name }
    }

    static let doubleVoteReported = Event<ProtoDoubleVoteReported>(
        .doubleVoteReported, Phrase("Double vote reported"), .governance
    ) {
        Field("epoch", "Epoch", .number) { $0.epoch }
        Field("seat", "Seat", .small) { $0.seat }
        Field("authority", "Authority", .text, about: "A name.") { $0.name }
        Field("view", "Consensus view", .number) { $0.view }
    }
}
