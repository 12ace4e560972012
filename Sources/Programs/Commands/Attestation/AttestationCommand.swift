import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

struct AttestationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attestation",
        abstract: "Attest readings, revoke attestations, and issue certificates.",
        discussion: """
            Readings of devices in an attested pool become certificates when an auditor \
            and a metering or grid operator have attested them. Submit them with drec readings \
            submit.
            """,
        subcommands: [List.self, Attest.self, Revoke.self, Issue.self])

    struct List: ListCommand {
        typealias Item = AttestedSubmission
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List submissions with their attestors and status.",
            discussion: "Example: drec attestation list --account A2")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Verification) -> String {
            let attestors = item.standingAttestors
            return "\(item.entry)  \(item.account)  \(item.wattHours) Wh  "
                + "\(item.status?.rawValue ?? "unknown")  "
                + (attestors.isEmpty ? "not attested" : "attested by \(attestors.commaSeparated)")
        }
    }

    struct Revoke: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke",
            abstract: "Revoke an attestation; its certificates are frozen.",
            discussion: """
                Example: drec attestation revoke '#1234' --reason data-mismatch --key auditor.key \
                --account A9
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex
        @Option(help: "fraud, data-mismatch, clerical or key-compromised.") var reason: String
        @Option(help: "As the initiative: the banned attestor whose attestation is revoked.")
        var attestor: AccountID?
        @OptionGroup var question: Question

        func run() async throws {
            let request = try Administration.revokeAttestation(
                entry, attestor: attestor ?? signing.account(), Choice.named(reason, "--reason"))
            let done: FinishedOperation<Void> = try await carryOut(
                [.admin, .attesting], confirm: question.require
            ) { plan in
                let energy = try await signing.client.find(.verification(entry))?.wattHours
                plan.consequences = Phrase(
                    verbatim: "Certificates that depend on entry \(entry) may be frozen, whoever "
                        + "owns them" + (energy.map { ": up to \($0.thousandth) kWh." } ?? "."))
                plan.add(request.action)
            }
            await signing.report(
                done,
                saying: { receipt in
                    let isFrozen = receipt.events.first(V1.EnergyFrozen.self) != nil
                    return isFrozen ? "revoked; its energy is frozen" : "revoked"
                })
        }
    }

    struct Issue: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "issue",
            abstract: "Issue the certificates of attested readings; any account may.",
            discussion: """
                Example: drec attestation issue '#1234' --key buyer.key --account A3

                Example: drec attestation issue --all --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex?
        @Flag(help: "Issue all entries that have their attestations.") var all = false
        @Option(help: "With --all: whose entries; default your own.") var owner: AccountID?
        @Flag(help: "Fill holes from before rules 7 even if other readings wait for them.")
        var fillFrozen = false

        func validate() throws {
            guard (entry == nil) == all else { throw ValidationError("give an entry or --all") }
            guard all || owner == nil else { throw ValidationError("--owner needs --all") }
            guard !all || !fillFrozen else { throw ValidationError("--fill-frozen needs an entry") }
        }

        func run() async throws {
            var signer = try signing.signer()
            guard let entry else {
                let printer: BulkPrinter = .init(
                    "issued", by: "verification", words: ["waiting": "waiting for attestors"],
                    isJSON: signing.json)
                return try await carryOut(set: .all, by: signer, printing: printer, issueAll)
            }
            signer.isConfirmed = fillFrozen
            let done: FinishedOperation<Void> = try await carryOut(.all, by: signer) {
                try await VerifiedReads(entry, signer.client).issue(in: $0)
            }
            await signing.report(done) { _ in "the energy of entry \(entry) is issued" }
        }

        private func issueAll(_ set: SetOperation, _ printer: inout BulkPrinter) async throws {
            let (attested, waiting) = try await set.signer.client.evidenceToIssue(
                of: owner ?? set.signer.account)
            printer.total = attested.count
            try await set.issue(attested, channel: .cli) { entry, result in
                // Two auditors are enough attestors, and still lack an operator.
                if case .refused(let reason) = result, reason.code == .quorumMissing {
                    return printer.count("waiting")
                }
                printer.show(entry, result)
            }
            printer.count("waiting", waiting)
        }
    }
}
