import ArgumentParser
import Catalogue
import Client
import Intake
import Ledger
import Markup
import Primitives
import Wire
import Workflows

struct VerificationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verification",
        abstract: "Attest readings, revoke attestations, and issue certificates.",
        discussion: """
            Readings of devices in an attested project become certificates when an auditor \
            and a metering or grid operator have attested them. Submit them with drec readings \
            submit.
            """,
        subcommands: [List.self, Attest.self, Revoke.self, Issue.self])

    struct List: ListCommand {
        typealias Item = VerificationRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List submissions with their attestors and status.",
            discussion: "Example: drec verification list --account A2")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Verification) -> String {
            let attestors = item.standingAttestors
            return "\(item.entry)  \(item.account)  \(item.wattHours) Wh  "
                + "\(item.status?.rawValue ?? "unknown")  "
                + (attestors.isEmpty ? "not attested" : "attested by \(attestors.commaSeparated)")
        }
    }

    struct Attest: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "attest",
            abstract: "Compare readings with your own, and attest them if they agree.",
            discussion: """
                The file has your own readings of the same time, in any form that drec readings \
                submit accepts; finer or coarser ones are added up. Nothing is signed unless all \
                agree, as precisely as your file is written.

                Example: drec verification attest '#1234' --from own.csv --key auditor.key \
                --account A9
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex
        @Option(help: "Your own readings.") var from: String
        @OptionGroup var reading: ReadFileOptions

        func run() async throws {
            let signer = try signing.signer()
            let reads = try await VerifiedReads(entry, signer.client)
            var seen = RecordedReads(client: signer.client, owner: reads.owner)
            seen.unnamed = reads.onlyDevice.flatMap { ExternalID("\($0)") }
            let file = try await reading.open(from, &seen)
            let compared = try await reads.compared(with: file, &seen)
            guard compared.differing.isEmpty else {
                for row in compared.differing.prefix(20) { Output.note(row.sentence) }
                throw ClientFailure.refused(
                    "\(compared.differing.count) of \(reads.recorded.count.counted("reading")) "
                        + (compared.differing.count == 1 ? "differs: " : "differ: ")
                        + "nothing was signed")
            }
            let count = UInt64(reads.recorded.count)
            signing.report(
                try await reads.attest(signer, channel: .cli),
                Digits.count(count, "reading agrees and is", "readings agree and are")
                    + " attested")
        }
    }

    struct Revoke: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke",
            abstract: "Revoke an attestation; its certificates are frozen.",
            discussion: """
                Example: drec verification revoke '#1234' --reason data-mismatch --key auditor.key \
                --account A9
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex
        @Option(help: "fraud, data-mismatch, clerical or key-compromised.") var reason: String
        @Option(help: "As the initiative: the banned attestor whose attestation is revoked.")
        var attestor: AccountID?
        @OptionGroup var question: Question

        func run() async throws {
            let request = try Administration.revokeAttestation(
                entry, attestor: attestor ?? signing.account(), Choice.named(reason, "--reason"))
            let energy = try await signing.client.find(.verification(entry))?.wattHours
            try question.ask(
                "Certificates that depend on entry \(entry) may be frozen, whoever owns them"
                    + (energy.map { ": up to \($0.thousandth) kWh." } ?? "."),
                mustBeAnswered: true)
            let receipt = try await signing.submit(request.action)
            let isFrozen = receipt.events.first(V1.EnergyFrozen.self) != nil
            signing.report(receipt, isFrozen ? "revoked; its energy is frozen" : "revoked")
        }
    }

    struct Issue: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "issue",
            abstract: "Issue the certificates of attested readings; any account may.",
            discussion: "Example: drec verification issue '#1234' --key buyer.key --account A3")
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The entry that recorded the readings, #1234 or 1234.") var entry: LogIndex
        @Flag(help: "Fill holes from before rules 7 even if other readings wait for them.")
        var fillFrozen = false

        func run() async throws {
            var signer = try signing.signer()
            signer.isConfirmed = fillFrozen
            let receipt = try await VerifiedReads(entry, signer.client)
                .issue(signer, channel: .cli)
            signing.report(receipt, "the energy of entry \(entry) is issued")
        }
    }
}

extension ReadComparison.Row {
    fileprivate var sentence: String {
        let place = "\(recorded.device) from \(recorded.start)"
        guard let line, let own else { return "\(place): not in your readings" }
        return "line \(line), \(place): \(recorded.energy.rawValue) Wh are recorded, you have "
            + "\(own.rawValue)"
    }
}
