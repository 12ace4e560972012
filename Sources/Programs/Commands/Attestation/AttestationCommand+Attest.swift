import ArgumentParser
import Client
import Intake
import Ledger
import Markup
import Primitives
import Wire

extension AttestationCommand {
    struct Attest: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "attest",
            abstract: "Compare readings with your own, and attest them if they agree.",
            discussion: """
                The file has your own readings of the same time, in any form that drec readings \
                submit accepts; finer or coarser ones are added up. An entry is attested only if \
                all of its readings agree, as precisely as your file is written.

                Without an entry, all entries that lack your attestation are compared. Those of \
                which the file has nothing are left alone. Exit code 1: some differ or are refused.

                Example: drec attestation attest --file own.csv --key auditor.key --account A9
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Only the entry that recorded these readings, #1234 or 1234.") var entry:
            LogIndex?
        @Option(help: "Your own readings.") var file: String
        @Option(help: "Only this account's entries, such as A2.") var owner: AccountID?
        @OptionGroup var reading: ReadFileOptions

        func validate() throws {
            guard entry == nil || owner == nil else {
                throw ValidationError("give an entry or --owner, not both")
            }
        }

        func run() async throws {
            let signer = try signing.signer()
            guard let entry else { return try await attestAll(signer) }
            let done: FinishedOperation<Void> = try await carryOut(
                .attesting, files: [.ofTable(at: file)], by: signer
            ) { try await agreeingReads(of: entry, signer).attest(in: $0) }
            let count: Int = try await signer.client.get(.verification(entry)).readsCount
            await signing.report(done) { _ in
                Digits.count(
                    UInt64(clamping: count), "reading agrees and is", "readings agree and are")
                    + " attested"
            }
        }

        private func agreeingReads(of entry: LogIndex, _ signer: Signer) async throws
            -> VerifiedReads
        {
            let reads = try await VerifiedReads(entry, signer.client)
            var seen = RecordedReads(client: signer.client, owner: reads.owner)
            seen.unnamed = reads.onlyDevice.flatMap { ExternalID("\($0)") }
            let file = try await reading.open(self.file, &seen)
            let compared = try await reads.compared(with: file, signer.client)
            guard compared.differing.isEmpty else {
                for row in compared.differing.prefix(20) { Output.note(row.sentence) }
                throw ClientFailure.refused(
                    "\(compared.differing.count) of \(reads.recorded.count.counted("reading")) "
                        + (compared.differing.count == 1 ? "differs: " : "differ: ")
                        + "nothing was signed")
            }
            return reads
        }

        private func attestAll(_ signer: Signer) async throws {
            let printer: BulkPrinter = .init(
                "attested", by: "verification",
                words: ["absent": "not in your file", "differs": "with differences"],
                isJSON: signing.json)
            try await carryOut(
                set: .attesting, files: [.ofTable(at: file)], by: signer, printing: printer,
                attestAgreeing)
        }

        private func attestAgreeing(_ set: SetOperation, _ printer: inout BulkPrinter) async throws
        {
            let signer: Signer = set.signer
            let waiting = try await WaitingEvidence(
                for: signer.account, owner: owner, signer.client)
            let total = waiting.entries.count
            printer.total = total
            guard let first = waiting.firstOwner else {
                if let owner, try await signer.client.find(.account(owner)) == nil {
                    throw ClientFailure.refused("--owner: there is no account \(owner)")
                }
                return Output.note("No readings are waiting for your attestation.")
            }
            var seen = RecordedReads(client: signer.client, owner: first)
            var bar = ProgressBar("compared", isShown: !signing.node.json)
            var findings: [(entry: V1.Verification, finding: WaitingEvidence.Finding)] = []
            try await waiting.compare(with: try await reading.open(file, &seen)) {
                findings.append(($0, $1))
                bar.show(UInt64(findings.count), of: UInt64(total))
            }
            var agreeing: [V1.Verification] = []
            for (entry, finding) in findings {
                let number = CanonicalJSON.unsigned(entry.entry.rawValue)
                switch finding {
                case .agrees: agreeing.append(entry)
                case .absent: printer.show(number, as: "absent")
                case .differs(let first, let count):
                    let reason =
                        "\(count) of \(entry.readsCount.counted("reading")) "
                        + (count == 1 ? "differs; " : "differ; the first: ") + first.sentence
                    printer.fail(number, called: "\(entry.entry)", as: "differs", reason)
                }
            }
            try await set.attest(agreeing, channel: .cli) { printer.show($0.entry, $1) }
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
