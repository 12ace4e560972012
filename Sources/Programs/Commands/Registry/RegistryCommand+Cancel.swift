import ArgumentParser
import Client
import Primitives
import Wire
import Workflows

extension RegistryCommand {
    struct Cancel: AsyncParsableCommand {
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
        @Argument(help: "The certificates of one drec registry record.") var eacs: EACArgument
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        func run() async throws {
            let decision: RegistryDecision = .init(
                eacs.range, .cancelled(document: try EACArgument.hash(document)))
            let trading: Trading = try signing.trading()
            let action: ProtoTransactionBody.OneOf_Action = try trading.action(for: decision)
            try await trading.requireIssuedIfCancelled(decision)
            try question.ask(
                "The registry's numbers of \(eacs.amount) are cancelled, and the energy can be "
                    + "certified again.", mustBeAnswered: false)
            try await signing.submit(action, saying: "\(eacs.text) cancelled")
        }
    }
}
