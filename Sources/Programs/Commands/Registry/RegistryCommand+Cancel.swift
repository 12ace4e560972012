import ArgumentParser
import Client
import Foundation
import Primitives
import Wire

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
            var action = eacs.anchor
            action.refused = true
            action.document = Data(try EACArgument.hash(document).bytes)
            try await requireIssued()
            try question.ask(
                "The registry's numbers of \(eacs.amount) are cancelled, and the energy can be "
                    + "certified again.", mustBeAnswered: false)
            try await signing.submit(.anchorCertificates(action), saying: "\(eacs.text) cancelled")
        }

        /// The ledger would take the cancellation of a mere request as its refusal.
        private func requireIssued() async throws {
            let first = eacs.range.series.name(of: eacs.first...eacs.first)
            guard let range = DRECRange(first), let eac = try await signing.client.find(.eac(range))
            else { return }
            let run = eac.verified?.certificates.first
            guard run?.number == nil else { return }
            var reason =
                run == nil
                ? "\(first) has no registry number to cancel."
                : "\(first) is only requested; drec registry refuse ends a request."
            if let earlier = eac.verified?.cancellations?.first {
                reason +=
                    " Its number \(earlier.number) was already cancelled by entry \(earlier.entry)."
            }
            throw ClientFailure.refused(reason)
        }
    }
}
