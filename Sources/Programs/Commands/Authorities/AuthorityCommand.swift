import ArgumentParser
import Client
import Foundation
import Ledger
import Primitives
import Wire
import Workflows

struct AuthorityCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "authority",
        abstract: "Show who votes; add, remove and replace authorities, and change their keys.",
        discussion: """
            A newcomer shows its keys (join), the initiative proposes a change, and accounts that \
            hold enough seats approve it.
            """,
        subcommands: [
            Show.self, List.self, Joins.self, Join.self, Propose.self, Approve.self,
            Withdraw.self, Evidence.self,
        ])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the authorities of the present epoch.",
            discussion: "Example: drec authority show")
        @OptionGroup var node: NodeOptions

        func run() async throws {
            guard let set = try await node.client.first(ListResource.authorities.withJSON) else {
                throw ClientFailure.failed("the node reports no authorities")
            }
            if node.json { return Output.json(set.json) }
            let quorum = set.quorum.counted("vote decides", "votes decide")
            Output.line("epoch \(set.epoch)  \(quorum)  hash \(set.hash)")
            for seat in set.authorities {
                Output.line(AuthorityCommand.line(seat: seat))
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List changes of authorities, the newest first.",
            discussion: "Example: drec authority list --open")
        @OptionGroup var options: ListOptions
        @Flag(help: "Only changes waiting for approvals, their time or their block.")
        var open = false

        func run() async throws {
            let isWanted: ((V1.AuthorityChange) -> Bool)? =
                open ? { $0.isOpen } : nil
            try await Listing.show(
                .authorityChanges, options, where: isWanted,
                line: { AuthorityCommand.line(change: $0) })
        }
    }

    struct Joins: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "joins",
            abstract: "List the keys that were shown for a seat and not used yet.",
            discussion: "Example: drec authority joins")
        @OptionGroup var options: ListOptions

        func run() async throws {
            try await Listing.show(.authorityJoins, options) { item in
                item.joins.map {
                    AuthorityCommand.line(seat: $0.seat) + "  at block \($0.height), \($0.time)"
                }.joined(separator: "\n")
            }
        }
    }

    struct Join: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "join",
            abstract: "Show that you hold an authority's keys and that your node has caught up.",
            discussion: """
                For an account of the kind authority that wants a seat, and for one that wants new \
                keys for its seat. --public is your own node: its newest block is named.

                Example: drec authority join --name south --vote-key keys/vote.key \
                --tls-key keys/tls.key --log-key keys/log.key --key keys/account.key --account A5
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Option(help: "Name of the seat; for a key change, its current name.") var name: String
        @Option(help: "Key file that will sign votes.") var voteKey: String
        @Option(help: "Key file of the links to other members.") var tlsKey: String
        @Option(help: "Key file that will sign the log.") var logKey: String

        func run() async throws {
            let keys = [
                try KeyFile.load(voteKey, option: "--vote-key"),
                try KeyFile.load(tlsKey, option: "--tls-key"),
                try KeyFile.load(logKey, option: "--log-key"),
            ]
            var action = ProtoJoinAuthorities()
            action.name = name
            action.voteKey = Data(keys[0].publicKey.bytes)
            action.tlsKey = Data(keys[1].publicKey.bytes)
            action.logKey = Data(keys[2].publicKey.bytes)
            let done: FinishedOperation<Void> = try await carryOut(
                .admin, by: signing.signer(and: keys)
            ) { plan in
                let status = try await signing.client.get(.status)
                action.height = status.height.rawValue
                action.blockHash = Data(status.headHash.bytes)
                plan.add(.joinAuthorities(action))
            }
            guard case .joinAuthorities(let shown) = done.receipts.last?.action else { return }
            await signing.report(done) { _ in "\(name) has shown its keys, at block \(shown.height)"
            }
        }
    }

    // MARK: Output

    static func line(seat: V1.Seat) -> String {
        "\(seat.name)  \(seat.account)  vote key \(seat.voteKey)"
    }

    static func line(change: V1.AuthorityChange) -> String {
        let seats = change.changes.map { line(seatChange: $0) }.commaSeparated
        var parts = ["#\(change.change)", "\(change.status)", seats, "from \(change.effective)"]
        if !change.approvals.isEmpty {
            parts.append("approved by \(change.approvals.commaSeparated)")
        }
        if let boundary = change.boundary { parts.append("the epoch ends with block \(boundary)") }
        if let refusal = change.refusal { parts.append(refusal) }
        return parts.joined(separator: "  ")
    }

    private static func line(seatChange: V1.SeatChange) -> String {
        let (old, new) = (seatChange.seat ?? "", seatChange.to?.name ?? "")
        if new.isEmpty { return "remove \(old)" }
        if old.isEmpty { return "add \(new)" }
        return old == new ? "new keys for \(old)" : "\(new) for \(old)"
    }
}
