import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

struct TransferCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer", abstract: "Transfer D-RECs to another account.",
        discussion: """
            Example: drec transfer DREC101-2021-1..250 --to A3 --key developer.key --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "The account that receives them.") var to: AccountID
    @OptionGroup var question: Question
    @OptionGroup var idempotency: IdempotencyOption

    func run() async throws {
        var request = TransferRequest(try certificates.selection(), to: .account(to))
        request.allowsOwnAccount = true
        try await move(request, confirm: confirm) { "\($0.counted("D-REC")) transferred to \(to)" }
    }

    private func confirm(_ preview: TransferPreview) throws {
        let count = preview.certificates.kilowattHours
        // The name reveals a mistyped number.
        let receiver = "\(to)" + (preview.recipient.legalName.map { ", \($0)" } ?? "")
        let owner = try signing.account()
        if let warning = preview.certificates.warning { Output.note("\(warning)") }
        try question.ask(
            """
            \(count) kWh will be transferred from \(owner) to \(receiver). This cannot be undone.
            """, mustBeAnswered: false)
    }
}
