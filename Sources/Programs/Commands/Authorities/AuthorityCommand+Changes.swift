import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Primitives
import SwiftProtobuf
import Wire
import Workflows

extension AuthorityCommand {
    struct Propose: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "propose",
            abstract: "Propose a change of the authorities, as the initiative or a member.",
            discussion: """
                A newcomer must have presented its keys first. If several accounts use the same \
                name, prefix it with the account: A5/south. Options may be repeated, up to the \
                number of seats that may change at once.

                Example: drec authority propose --add south --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Option(help: "A newcomer gets a seat.") var add: [String] = []
        @Option(help: "An authority loses its seat.") var remove: [String] = []
        @Option(help: "OLD=NEW: a newcomer gets an authority's seat.") var replace: [String] = []
        @Option(help: "An authority gets the keys that it has shown.") var rotate: [String] = []
        @Option(
            help: """
                Not before this date or time in UTC, 2027-01-01 or 2027-01-01T12:00:00Z; as soon \
                as the network permits if omitted.
                """)
        var effective: Moment?
        @Option(help: .proposalReason) var reason: String?
        @Flag(help: "Also approve it, which proposing alone does not.") var approve: Bool = false
        @Flag(help: .withoutQuorum) var force: Bool = false

        func run() async throws {
            guard !(add + remove + replace + rotate).isEmpty else {
                throw ValidationError("name what changes: --add, --remove, --replace or --rotate")
            }
            let pairs = try replace.map { text -> (String, String) in
                let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
                guard parts.count == 2 else {
                    throw ValidationError("--replace: \(text) is not OLD=NEW")
                }
                return (parts[0], parts[1])
            }
            let signer: Signer = try signing.signer()
            let done: FinishedOperation<Void> = try await carryOut(.admin, by: signer) {
                try await plan($0, replacing: pairs, signer)
            }
            guard let proposed = try await signer.client.proposingReceipt(of: done) else { return }
            let approval: FinalReceipt? = done.receipts.last {
                $0.action?.name == .approveAuthorityChange
            }
            let receipt: FinalReceipt = approval ?? proposed
            signing.report(receipt, receipt.sentence(progress))
            await signing.showBallot(proposed.index)
        }

        /// An approval names the change by its entry, so it takes a round of its own.
        private func plan(_ plan: Plan, replacing pairs: [(String, String)], _ signer: Signer)
            async throws
        {
            var number: LogIndex? = plan.earlier.first?.index
            if number == nil {
                number = try await signer.propose(
                    .proposeAuthorityChange(action(replacing: pairs)), reason: reason, in: plan)
            }
            guard approve else { return }
            guard let number else {
                plan.isLast = false
                return
            }
            plan.result = .entry(number)
            let approval: AuthorityApproval = try await .init(of: number.rawValue, signer.client)
            if approval.change?.approvals.contains(signer.account) == false {
                plan.add(approval.action)
            }
        }

        private func action(replacing pairs: [(String, String)]) async throws
            -> ProtoProposeAuthorityChange
        {
            let shown = try await ShownSeats(signing.client)
            var action = ProtoProposeAuthorityChange()
            action.effective = effective?.timestamp.rawValue ?? 0
            for name in remove { action.changes.append(.with { $0.seat = name }) }
            for (old, new) in pairs + rotate.map({ (ShownSeats.parts($0).name, $0) }) {
                let seat = try shown.seat(new)
                action.changes.append(
                    .with {
                        $0.seat = old
                        $0.to = seat
                    })
            }
            for name in add {
                let seat = try shown.seat(name)
                action.changes.append(.with { $0.to = seat })
            }
            try await signing.check(reason: reason)
            try await Membership(signing.client).outlook(
                for: action.changes, at: effective?.timestamp ?? .maximum)?.after.requireQuorum(
                    unlessForced: force)
            return action
        }
    }

    struct Approve: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "approve",
            abstract: "Approve a change of the authorities, as pending approve does.",
            discussion: """
                First the newcomers' claims are checked against the node at --public, which should \
                be your own: the block that each named must be the one that this node has.

                Example: drec authority approve '#12' --key keys/account.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The change, as authority list shows it.") var change: LogIndex
        @OptionGroup var question: Question
        @Flag(help: .withoutQuorum) var force: Bool = false

        func run() async throws {
            try await PendingCommand.approve(by: self, question, force: force) { [change.rawValue] }
        }
    }

    struct Withdraw: ActionCommand {
        static let action = AuthorityActions.withdraw
        static let roles: KeyRoles = .admin
        static let configuration = CommandConfiguration(
            commandName: "withdraw",
            abstract: "Withdraw a change of the authorities, as pending cancel does.",
            discussion: """
                Until the block that ends the epoch is fixed.

                Example: drec authority withdraw '#12' --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        func sentence(_ action: ProtoWithdrawAuthorityChange, _ receipt: FinalReceipt) -> String {
            "change #\(action.change)  withdrawn"
        }
    }

    static func progress(_ event: V1.AuthorityChangeMoved) -> String {
        "change #\(event.change)  \(event.status)  \(event.approvals) of "
            + "\(event.quorum.counted("approval")), not before \(event.effective)"
    }
}
