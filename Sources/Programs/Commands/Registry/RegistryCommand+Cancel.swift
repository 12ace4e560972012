import ArgumentParser
import Client
import Ledger
import Localization
import Primitives
import Wire
import Workflows

extension RegistryCommand {
    struct Cancel: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Record that the registry has cancelled certificates, as a registrar.",
            discussion: """
                Name a whole run, as it was recorded. One account must hold it unredeemed, unless \
                it was withdrawn. Its D-RECs can then be corrected or requested again; the \
                registry's numbers stay used.
                Example: drec registry cancel EAC104-2026-1..4 --document cancellation.pdf \
                --key registrar.key --account A6
                """)

        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The certificates of one drec registry record.") var eacs: EACArgument
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        func run() async throws {
            let hash: Digest = try EACArgument.hash(document)
            let decision: RegistryDecision = .init(eacs.range, .cancelled(document: hash))
            let trading: Trading = try signing.trading()
            let done: FinishedOperation<Void> = try await carryOut(
                .attesting, files: [hash], confirm: question.askAtTerminal
            ) { plan in
                plan.add(try trading.action(for: decision))
                try await trading.requireIssuedIfCancelled(decision)
                plan.consequences = Phrase(
                    verbatim:
                        "The registry's numbers of \(eacs.amount) are cancelled, and the energy "
                        + "can be certified again.")
            }
            await signing.report(done) { _ in "\(eacs.text) cancelled" }
        }
    }
}
