import ArgumentParser
import Client
import Ledger
import Primitives
import Wire
import Workflows

extension PendingCommand {
    struct Reject: OperationCommand {
        static let configuration: CommandConfiguration = .init(
            commandName: "reject",
            abstract: "Vote no on a proposal or a change of the authorities.",
            discussion: """
                It withdraws your approval, if you gave one. You can still approve later.

                Example: drec pending reject 57 --reason "South is down" --key member.key \
                --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Its number, as pending list shows it.") var proposal: LogIndex
        @Option(help: .proposalReason) var reason: String?

        func run() async throws {
            let done: FinishedOperation<Void> = try await carryOut(.admin) { plan in
                guard
                    try await signing.client.find(.authorityChange(proposal.rawValue))?.status
                        != .approved
                else {
                    throw ClientFailure.refused(
                        "a quorum has approved \(proposal): to stop it, run drec pending cancel")
                }
                plan.add(.comment(on: proposal, reason ?? "", against: true))
            }
            await signing.report(done) { _ in "you vote no on \(proposal)" }
        }
    }

    struct Explain: OperationCommand {
        static let configuration: CommandConfiguration = .init(
            commandName: "explain", abstract: "Give your reason for a proposal.",
            discussion: """
                It replaces your earlier reason, and does not change your vote.

                Example: drec pending explain 57 --reason "Accredited in May" --key member.key \
                --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Its number, as pending list shows it.") var proposal: LogIndex
        @Option(help: .proposalReason) var reason: String

        func run() async throws {
            try await record(
                .comment(on: proposal, reason), .admin,
                saying: "your reason for \(proposal) is recorded")
        }
    }
}
