import ArgumentParser
import Client
import Ledger
import Primitives
import SwiftProtobuf
import Wire

extension AuthorityCommand {
    struct Evidence: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "evidence",
            abstract: "Authorities that signed twice: list them, and put them on record.",
            subcommands: [List.self, Submit.self])

        struct List: AsyncParsableCommand {
            static let configuration = CommandConfiguration(
                commandName: "list",
                abstract: "List double votes: on record, and seen by the node at --member.",
                discussion: "Example: drec authority evidence list")
            @OptionGroup var member: MemberOptions

            func run() async throws {
                let recorded = try await member.client.all(ListResource.doubleVotes.withJSON)
                let seen = try await Evidence.seen(member.client)
                if member.node.json {
                    return Output.json([
                        "recorded": .array(recorded.map(\.json)),
                        "seen": .array(seen?.map(\.json) ?? []),
                    ])
                }
                for item in recorded { Output.line(Evidence.line(recorded: item.value)) }
                for item in seen ?? [] { Output.line(Evidence.line(seen: item.value)) }
                if recorded.isEmpty, seen?.isEmpty == true { Output.note("none") }
                if seen == nil {
                    Output.note(
                        "the node's own observations are only available on its member port; see "
                            + "--member")
                }
            }
        }

        struct Submit: OperationCommand {
            static let configuration = CommandConfiguration(
                commandName: "submit",
                abstract: "Put a double vote on record, as the initiative or an authority.",
                discussion: """
                    The votes are those that the node at --member has seen; the network checks \
                    them against the keys of their epoch. One record for each authority and epoch.

                    Example: drec authority evidence submit south --key keys/account.key \
                    --account A2
                    """)
            @OptionGroup var signing: SigningOptions
            @OptionGroup var idempotency: IdempotencyOption
            @Argument(help: "Name of the authority that signed twice.") var authority: String
            @Option(help: "Of this epoch; the latest one if omitted.") var epoch: UInt64?

            func run() async throws {
                let done: FinishedOperation<Void> = try await carryOut(.admin) { plan in
                    guard let seen = try await Evidence.seen(signing.client) else {
                        throw ClientFailure.failed(
                            "no node reports its observations at \(signing.client.memberURL); see "
                                + "--member (DREC_MEMBER)")
                    }
                    plan.add(.reportDoubleVote(try find(in: seen.map(\.value))))
                }
                await signing.report(done) {
                    (event: V1.DoubleVoteReported) in
                    "on record: \(event.authority) signed twice in epoch \(event.epoch), "
                        + "view \(event.view)"
                }
            }

            private func find(in seen: [V1.PeerFault]) throws -> ProtoReportDoubleVote {
                let found = seen.filter {
                    $0.authority == authority && $0.epoch == epoch ?? $0.epoch
                }
                guard let latest = found.max(by: { $0.epoch < $1.epoch }) else {
                    throw ClientFailure.failed(
                        "the node has seen no double vote of \(authority); see "
                            + "drec authority evidence list")
                }
                guard let bytes = [UInt8](hex: latest.votes),
                    let report = try? ProtoReportDoubleVote(serializedBytes: bytes)
                else { throw ClientFailure.failed("the node's response has no votes") }
                return report
            }
        }

        /// The part of the operation report that `--json` passes on unchanged.
        private struct Observations: Decodable {
            let evidence: [WithJSON<V1.PeerFault>]
        }

        /// The double votes that the node has seen; nil if its member port does not respond.
        private static func seen(_ client: NodeClient) async throws -> [WithJSON<V1.PeerFault>]? {
            try await client.operationReport()?.json.decoded(as: Observations.self).evidence
        }

        private static func line(recorded item: V1.DoubleVote) -> String {
            "\(item.authority?.name ?? "")  \(item.fault ?? "")  epoch \(item.epoch), "
                + "view \(item.view)  on record: \(item.entry) by \(item.account), \(item.time)"
        }

        private static func line(seen item: V1.PeerFault) -> String {
            let record = item.reportedByEntry.map { "on record: \($0)" } ?? "not on record"
            return "\(item.authority)  \(item.fault)  epoch \(item.epoch), view \(item.view)  "
                + "seen \(item.time)  \(record)"
        }
    }
}
