import ArgumentParser
import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire
import Workflows

struct PendingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pending",
        abstract: "List, approve and cancel proposals and scheduled changes.",
        subcommands: [List.self, Approve.self, Reject.self, Explain.self, Cancel.self])

    /// All that is scheduled or waits, as members of a JSON object and as lines.
    static func everything(_ client: NodeClient) async throws -> (
        members: [String: CanonicalJSON], lines: [String]
    ) {
        let now: Timestamp = WallClock.command.now
        var members: [String: CanonicalJSON] = [:]
        var lines: [String] = []
        func add<Item>(_ name: String, _ items: [WithJSON<Item>], line: (Item) -> String) {
            members[name] = .array(items.map(\.json))
            lines += items.map { line($0.value) }
        }
        let parameters = try await client.all(ListResource.parameters.withJSON)
        add("parameters", parameters.filter { $0.status == .pending }) {
            "parameters  from \($0.effective)"
        }
        let yields = try await client.all(ListResource.yields().withJSON)
        add("yields", yields.filter { $0.status == .pending }) {
            "yield  \(YieldCommand.line($0))"
        }
        let programmes = try await client.all(ListResource.programmes.withJSON)
        add("programmes", programmes.filter { $0.effective > now }) {
            "programme  \($0.number)  \($0.code)  from \($0.effective)  "
                + "registrars: \($0.registrars.commaSeparated)"
        }
        let policies = try await client.all(ListResource.policies.withJSON)
        add("policies", policies.filter { $0.effective > now }) {
            "quorum, fees and bond  from \($0.effective)"
        }
        let accounts = try await client.all(ListResource.accounts(status: .pending).withJSON)
        add("accounts", accounts) { "account  \($0.id)  \($0.kind)  \($0.legalName ?? "")" }
        let changes = try await client.all(ListResource.authorityChanges.withJSON)
        members["authorities"] = .array(changes.filter { $0.value.isOpen }.map(\.json))
        let proposals = try await client.all(ListResource.openProposals.withJSON)
        members["proposals"] = .array(proposals.map(\.json))
        let membership: Membership = try await .init(client)
        lines += try await Ballot.all(
            proposals.reversed().map(\.value), membership.changes, in: membership, client
        ).flatMap(\.lines)
        return (members, lines)
    }

    /// - Parameter numbers: a repetition skips it.
    static func approve(
        by command: some OperationCommand, _ question: Question, force: Bool,
        numbers: () async throws -> [UInt64]
    ) async throws {
        let signing: SigningOptions = command.signing
        var approvals: [AuthorityApproval] = []
        let (receipts, refusals) = try await command.carryOut(each: .admin) {
            approvals = try await confirmed(numbers(), signing, question, force: force)
            return approvals.map(\.action)
        }
        for receipt in receipts {
            let state: Phrase? = receipt.events.first(V1.ProposalChanged.self)?
                .phrase(at: WallClock.command.now)
            signing.report(
                receipt, state?.description ?? receipt.sentence(AuthorityCommand.progress))
        }
        var reasons: [FailureReason] = []
        for (index, reason) in refusals {
            let proposal: V1.Proposal? = approvals[index].proposal
            // An earlier one of these may have had the same subject.
            if index > 0, let number = proposal?.entry,
                try await signing.client.find(.proposal(number))?.status == .lapsed
            {
                Output.note("\(number) has lapsed meanwhile: propose it again if you still want it")
            } else if let proposal, reason.code == .tooSoon {
                // The refusal's usual advice is to choose a later time, which an approver cannot.
                reasons.append(
                    FailureReason(Phrase("Voting opens {time} (UTC).", ["time": proposal.opens])))
            } else {
                reasons.append(reason)
            }
        }
        try command.requireNone(reasons)
    }

    /// Checks all of them and shows what they change, before the first is signed.
    private static func confirmed(
        _ numbers: [UInt64], _ signing: SigningOptions, _ question: Question, force: Bool
    ) async throws -> [AuthorityApproval] {
        var approvals: [AuthorityApproval] = []
        for number in numbers {
            approvals.append(try await AuthorityApproval(of: number, signing.client))
        }
        let proposals: [V1.Proposal] = approvals.compactMap(\.proposal)
        let membership: Membership = try await .init(signing.client)
        let ballots: [Ballot] = try await Ballot.all(
            proposals, approvals.compactMap(\.change), in: membership,
            signing.client)
        ballots.flatMap(\.lines).forEach(Output.note)
        for ballot in ballots { try ballot.outlook?.after.requireQuorum(unlessForced: force) }
        try membership.outlook(approving: approvals.compactMap(\.change))?.requireQuorum(
            unlessForced: force)
        try question.ask("You approve \(ballots.count.counted("proposal")).", mustBeAnswered: true)
        return approvals
    }

    struct Approve: OperationCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "approve",
            abstract: "Approve proposals or changes of the authorities, as a member.",
            discussion: """
                It first shows the old and new values, as the node at --public has them. That \
                should be your own. A range takes the open proposals that you have not approved, \
                but no changes of the authorities.

                Example: drec pending approve '#57' 60..268 --key member.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Numbers or ranges, as pending list shows them.") var proposals: [String]
        @OptionGroup var question: Question
        @Flag(help: .withoutQuorum) var force: Bool = false

        func run() async throws {
            try await PendingCommand.approve(by: self, question, force: force, numbers: chosen)
        }

        private func chosen() async throws -> [UInt64] {
            var numbers: [UInt64] = []
            for text in proposals.flatMap({ $0.split(separator: ",") }) {
                numbers += try await self.numbers(in: String(text)).filter { !numbers.contains($0) }
            }
            guard !numbers.isEmpty else {
                throw ClientFailure.refused(
                    "none of these proposals awaits your approval; name a change of seats by itself"
                )
            }
            return numbers
        }

        private func numbers(in text: String) async throws -> [UInt64] {
            let ends: [UInt64?] = text.components(separatedBy: "..").map {
                LogIndex(argument: $0)?.rawValue
            }
            guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1],
                first <= last
            else {
                throw ValidationError("\(text) is neither a number nor a range, such as 60..68")
            }
            guard ends.count == 2 else { return [first] }
            let account: AccountID = try signing.account()
            return try await signing.client.all(.openProposals)
                .filter { !$0.approvals.contains(account) }.map(\.entry.rawValue)
                .filter((first...last).contains).sorted()
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List proposals, scheduled changes and accounts awaiting approval.",
            discussion: "Example: drec pending list")
        @OptionGroup var node: NodeOptions

        func run() async throws {
            let (members, lines) = try await PendingCommand.everything(node.client)
            if node.json { return Output.json(.object(members)) }
            lines.forEach(Output.line)
            if lines.isEmpty { Output.note("none") }
        }
    }

    struct Cancel: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Withdraw your proposal, or cancel a scheduled change.",
            discussion: """
                Example: drec pending cancel '#57' --key member.key --account A2

                Example: drec pending cancel IND --effective 2027-01-01 --key initiative.key \
                --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "A proposal's number, parameters, or the country whose yield it is.")
        var what: String
        @Option(help: "When a scheduled change would take effect, as it was set.")
        var effective: Moment?

        func run() async throws {
            if let number = LogIndex(argument: what), effective == nil {
                return try await record(
                    .withdrawAuthorityChange(.with { $0.change = number.rawValue }), .admin,
                    saying: "\(number) is withdrawn")
            }
            guard let effective else {
                throw ValidationError("--effective is missing: when the change would take effect")
            }
            var action = ProtoCancelPending()
            action.effective = effective.timestamp.rawValue
            if what != "parameters" {
                guard let country = CountryCode(what) else {
                    throw ValidationError(
                        "\(what) is neither 'parameters' nor a country such as IND")
                }
                action.country = country.description
            }
            try await record(
                .cancelPending(action), .admin,
                saying: "the change of \(what) from \(effective) is cancelled")
        }
    }
}
