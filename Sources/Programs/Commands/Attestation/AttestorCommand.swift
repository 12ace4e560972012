import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

struct AttestorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attestor",
        abstract: "List attestors and, as the initiative, allow or ban them.",
        subcommands: [List.self, Allow.self, Ban.self, Bond.self])

    struct List: ListCommand {
        typealias Item = AttestorRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List attestors.", discussion: "Example: drec attestor list")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Attestor) -> String {
            "\(item.account)  " + (item.bannedByEntry == nil ? "until \(item.until)" : "banned")
        }
    }

    struct Allow: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "allow",
            abstract: "Allow an auditor or an operator to attest for up to a year.",
            discussion: """
                Without an end it may attest for a year from now. Days are in UTC.

                Example: drec attestor allow A9 --through 2027-06-30 \
                --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The account.") var id: AccountID
        @OptionGroup var end: PeriodEnd

        func run() async throws {
            let year = Timestamp(WallClock.command.now.rawValue + 365 * 86_400)
            var action = ProtoSetAttestor()
            action.account = id.rawValue
            action.until = try (end.timestamp() ?? year).rawValue
            let done: FinishedOperation<Plan.Step> = try await carryOut(.admin) {
                $0.add(.setAttestor(action))
            }
            var until: Timestamp = .init(action.until)
            if case .setAttestor(let recorded) = done.receipts.last?.action {
                until = recorded.until ?? until
            }
            await signing.report(done) { _ in "\(id) may attest until \(until)" }
        }
    }

    struct Ban: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "ban",
            abstract: "Ban an attestor permanently and revoke its attestations.",
            discussion: """
                If it is interrupted, run it again: it revokes what remains.

                Example: drec attestor ban A9 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The account.") var id: AccountID
        @OptionGroup var question: Question

        func run() async throws {
            let ban: FinalReceipt? = try await carryOut(.admin, confirm: question.require, plan)
                .receipts.last
            if let ban, ban.proposal != nil {
                signing.report(ban, "")
                return Output.note("once it is carried out, run this again to revoke attestations")
            }
            // Only after the ban can no further attestation come.
            let (revoked, refusals) = try await carryOut(each: .admin, part: 1, revocations)
            try requireNone(refusals.map(\.1))
            guard let receipt = ban ?? revoked.first else {
                return signing.node.answer(
                    ["account": .string("\(id)"), "banned": true, "revoked": .unsigned(0)],
                    or: "\(id) is banned already, and no attestation is left to revoke")
            }
            var count: Int = 0
            for case .revokeAttestation(let action) in revoked.compactMap(\.action) {
                count += action.verifications.count
            }
            signing.report(
                receipt,
                "\(id) is banned; \(count.counted("attestation was", "attestations were")) revoked")
        }

        private func plan(_ plan: Plan) async throws {
            plan.consequences = Phrase(
                verbatim: "\(id) can never attest again, and energy that needs its attestation is "
                    + "frozen.")
            let isBanned = try await signing.client.all(.attestors).contains {
                $0.account == id && $0.bannedByEntry != nil
            }
            var ban = ProtoSetAttestor()
            ban.account = id.rawValue
            ban.banned = true
            if !isBanned { plan.add(.setAttestor(ban)) }
        }

        private func revocations() async throws -> [AnyAction] {
            for recall in try await signing.client.all(.recalls())
            where recall.reviewerBanned == true && [recall.opener, recall.confirmer].contains(id) {
                Output.note(
                    "check its recall: drec recall dismiss \(recall.entry.rawValue) ends it")
            }
            let entries = try await signing.client.all(.verifications(attestor: id))
                .filter { $0.status != .corrected && $0.standingAttestors.contains(id) }
                .map(\.entry.rawValue)
            return entries.batched(upTo: LedgerLimits.attestedAtOnce).map { batch in
                var revocation = ProtoRevokeAttestation()
                revocation.attestor = id.rawValue
                revocation.verifications = batch
                revocation.reason = .fraud
                return .revokeAttestation(revocation)
            }
        }
    }

    struct Bond: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "bond",
            abstract: "Set the EDM that every attestor must hold, as the initiative.",
            discussion: """
                An attestor needs this balance to attest, and cannot spend it until a year after \
                its listing ends. A ban moves it to the treasury. Quorum and fees stay as they are.

                Example: drec attestor bond 1000 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "EDM; 0 for no bond.") var amount: UnitsArgument
        @OptionGroup var question: Question

        func run() async throws {
            let done: FinishedOperation<Void> = try await carryOut(.admin, confirm: question.show) {
                plan in
                var action = ProtoSetRoutePolicy()
                action.policy = try await signing.client.policy(at: .maximum)
                plan.consequences = Phrase(
                    verbatim: "The bond of every attestor changes from "
                        + "\(action.policy.attestorBond.millionth) "
                        + "to \(amount.micro.millionth) EDM."
                )
                action.policy.attestorBond = amount.micro
                plan.add(.setRoutePolicy(action))
            }
            await signing.report(done) { (event: V1.RouteChanged) in
                "attestors hold \(amount.micro.millionth) EDM from \(event.effective)"
            }
        }
    }
}
