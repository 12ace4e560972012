import ArgumentParser
import Catalogue
import Client
import Primitives
import Wire

struct AttestorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attestor",
        abstract: "List attestors and, as the initiative, allow or ban them.",
        subcommands: [List.self, Allow.self, Ban.self])

    struct List: ListVerb {
        typealias Item = AttestorRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List attestors.", discussion: "Example: drec attestor list")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: CanonicalJSON) -> String {
            "\(item.text("account"))  "
                + (item["bannedByEntry"] == .null
                    ? "until \(item.text("until"))" : "banned")
        }
    }

    struct Allow: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "allow",
            abstract: "List an auditor or an operator for up to a year.",
            discussion: """
                Example: drec attestor allow A9 --until 2027-06-30 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The account.") var id: AccountID
        @Option(help: "Its last day, YYYY-MM-DD; a year from now if omitted.")
        var until: Moment?

        func run() async throws {
            let year = Timestamp(SystemClock.now.rawValue + 365 * 86_400)
            var action = ProtoSetAttestor()
            action.account = id.rawValue
            action.until = (until?.timestamp ?? year).rawValue
            try await signing.submit(
                .setAttestor(action), saying: "\(id) may attest until \(Timestamp(action.until))")
        }
    }

    struct Ban: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "ban",
            abstract: "Ban an attestor permanently and revoke its attestations.",
            discussion: "Example: drec attestor ban A9 --key initiative.key --account A1")
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The account.") var id: AccountID
        @OptionGroup var question: Question

        func run() async throws {
            try question.ask(
                "\(id) can never attest again, and energy that relies on its word alone is frozen.",
                mustBeAnswered: true)
            var ban = ProtoSetAttestor()
            ban.account = id.rawValue
            ban.banned = true
            let receipt = try await signing.submit(.setAttestor(ban))
            let attested = try await signing.client.all("/v1/verifications?attestor=\(id)")
            let entries = attested.filter { item in
                item.text("status") != "corrected"
                    && item.standingAttestors.contains("\(id)")
            }.compactMap { $0.number("entry") }
            for start in stride(from: 0, to: entries.count, by: 256) {
                var revocation = ProtoRevokeAttestation()
                revocation.attestor = id.rawValue
                revocation.verifications = Array(entries[start..<min(start + 256, entries.count)])
                revocation.reason = .fraud
                _ = try await signing.submit(.revokeAttestation(revocation))
            }
            signing.report(
                receipt, "\(id) is banned; \(entries.count) attestations were revoked")
        }
    }
}
