import ArgumentParser
import Client
import Primitives
import Wire

extension EACCommand {
    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "As a registrar: the registry has cancelled certificates that it had issued.",
            discussion: """
                Name a whole run, as it was anchored. One account must hold it unused, unless it \
                was withdrawn. Its D-RECs can then be corrected or requested again; the registry's \
                numbers stay used.
                Example: drec eac cancel EAC104-2026-1..4 --document cancellation.pdf \
                --key registrar.key --account A7
                """)

        @OptionGroup var signing: SigningOptions
        @Argument(help: "The EACs of one drec eac anchor.") var eacs: EACArgument
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        func run() async throws {
            var action = eacs.anchor
            action.refused = true
            action.document = try EACArgument.hash(document)
            try question.ask(
                "\(eacs.text), \(eacs.last - eacs.first + 1) MWh, lose their registry numbers, and "
                    + "their energy can be certified again.", mustBeAnswered: false)
            try await signing.submit(.anchorCertificates(action), saying: "\(eacs.text) cancelled")
        }
    }
}
