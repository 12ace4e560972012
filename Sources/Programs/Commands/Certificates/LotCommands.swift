import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

struct TransferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer", abstract: "Transfer D-RECs to another account.",
        discussion: """
            Example: drec transfer DREC101-2021-1..250 --to A3 --key developer.key --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "The account that receives them.") var to: AccountID
    @OptionGroup var question: Question

    func run() async throws {
        var request = TransferRequest(try certificates.selection(), to: .account(to))
        request.allowsOwnAccount = true
        let preview = try await signing.trading().preview(request)
        let count = preview.certificates.kilowattHours
        // The name reveals a mistyped number.
        let receiver = "\(to)" + (preview.recipient.legalName.map { ", \($0)" } ?? "")
        let owner = try signing.account()
        try question.ask(
            """
            \(count) kWh will be transferred from \(owner) to \(receiver). This cannot be undone.
            """, mustBeAnswered: false)
        try await signing.move(preview.certificates, by: preview.actions) {
            "\($0.counted("D-REC")) transferred to \(to)"
        }
    }
}

struct RedeemCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "redeem", abstract: "Redeem D-RECs, publicly and permanently.",
        discussion: """
            On a terminal it first shows what will be public and asks for confirmation. It warns \
            if the energy was generated outside the market or the period of consumption. For a \
            report, use drec claim instead: it binds the redemptions to your claim.

            Example: drec redeem 120kWh --beneficiary "Acme Kenya Ltd" --location KEN \
            --purpose "Scope 2 report 2025" --year 2025 --key buyer.key --account A3
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "The organisation that used the electricity.") var beneficiary: String
    @Option(help: "Country of consumption, such as KEN or Kenya.") var location: String
    @Option(help: "The purpose, such as Scope 2 report 2025.") var purpose: String
    @OptionGroup var period: ClaimedPeriod
    @OptionGroup var question: Question

    func run() async throws {
        let period = try period.moments()
        // The ledger takes any three letters, so a typo would stay for ever.
        guard let country = Country.named(self.location) else {
            throw ClientFailure.refused("--location: there is no country \(self.location)")
        }
        let request = RedemptionRequest(
            try certificates.selection(vintage: self.period.year?.value),
            Claim(beneficiary: beneficiary, location: country.code, purpose: purpose),
            period: period, preferring: .country)
        let preview = try await signing.trading().preview(request)
        if let warning = preview.scope.warning { Output.note("warning: \(warning)") }
        let count = preview.certificates.kilowattHours
        let countries = preview.certificates.countries.map {
            Country.named("\($0)")?.name ?? "\($0)"
        }
        try question.ask(
            "\(count) kWh generated in \(countries.commaSeparated) in "
                + "\(preview.scope.years.commaSeparated) will be redeemed for \(beneficiary) in "
                + "\(country.code), \(purpose), \(ClaimedPeriod.words(period)). "
                + "This is public and permanent.", mustBeAnswered: false)
        try await signing.move(preview.certificates, by: preview.actions) {
            "\($0) kWh redeemed for \(beneficiary)"
        }
    }
}

struct WriteOffCommand: AsyncParsableCommand {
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

    func run() async throws {
        let request = try WriteOffRequest(
            certificates.selection(), reason: Choice.named(reason, "--reason"))
        let preview = try await signing.trading().preview(request)
        let ranges = preview.certificates.ranges
        let named = ranges.prefix(3).commaSeparated
        try question.ask(
            "\(ranges.kilowattHours) kWh will be written off, so that nobody can ever count them. "
                + "To use them for a beneficiary, run drec redeem instead. They are "
                + named
                + (ranges.count > 3 ? " and \((ranges.count - 3).counted("more range"))." : "."),
            mustBeAnswered: false)
        try await signing.move(preview.certificates, by: preview.actions) {
            "\($0) kWh written off"
        }
    }
}
