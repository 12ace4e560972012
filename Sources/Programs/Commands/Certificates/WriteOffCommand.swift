import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

struct WriteOffCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "write-off", abstract: "Take D-RECs out of circulation without using them.",
        discussion: """
            Nobody can use their energy afterwards. To use it, run drec redeem instead.

            Example: drec write-off DREC101-2021-251..260 --reason voluntary --key developer.key \
            --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "voluntary, expired, external-registry or correction.") var reason: String
    @OptionGroup var question: Question
    @OptionGroup var idempotency: IdempotencyOption

    func run() async throws {
        let request = try WriteOffRequest(
            certificates.selection(), reason: Choice.named(reason, "--reason"))
        try await move(request, confirm: confirm) { "\($0) kWh written off" }
    }

    private func confirm(_ preview: WriteOffPreview) throws {
        let ranges = preview.certificates.ranges
        let named = ranges.prefix(3).commaSeparated
        if let warning = preview.certificates.warning { Output.note("\(warning)") }
        try question.ask(
            "\(ranges.kilowattHours) kWh will be written off, so that nobody can ever count them. "
                + "To use them for a beneficiary, run drec redeem instead. They are "
                + named
                + (ranges.count > 3 ? " and \((ranges.count - 3).counted("more range"))." : "."),
            mustBeAnswered: false)
    }
}
