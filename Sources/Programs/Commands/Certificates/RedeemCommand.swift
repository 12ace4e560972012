import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Wire
import Workflows

struct RedeemCommand: OperationCommand {
    static let configuration = CommandConfiguration(
        commandName: "redeem", abstract: "Redeem D-RECs, publicly and permanently.",
        discussion: """
            It takes D-RECs of the period's years, and refuses others unless --vintage names their \
            year. On a terminal it first shows what will be public and asks for confirmation. For \
            a report, use drec claim instead: it binds the redemptions to your claim.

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
    @OptionGroup var idempotency: IdempotencyOption

    func run() async throws {
        let period = try period.moments()
        // The ledger takes any three letters, so a typo would stay for ever.
        guard let country = Country.named(self.location) else {
            throw ClientFailure.refused("--location: there is no country \(self.location)")
        }
        let request = RedemptionRequest(
            try certificates.selection(),
            Claim(beneficiary: beneficiary, location: country.code, purpose: purpose),
            period: period, vintage: certificates.vintage?.value)
        try await move(request, confirm: confirm) { "\($0) kWh redeemed for \(beneficiary)" }
    }

    private func confirm(_ preview: RedemptionPreview) throws {
        if let warning = preview.scope.warning { Output.note("warning: \(warning)") }
        let count = preview.certificates.kilowattHours
        let countries = preview.certificates.countries.map {
            Country.named("\($0)")?.name ?? "\($0)"
        }
        if let warning = preview.certificates.warning { Output.note("\(warning)") }
        try question.ask(
            "\(count) kWh generated in \(countries.commaSeparated) in "
                + "\(preview.scope.years.commaSeparated) will be redeemed for \(beneficiary) in "
                + "\(preview.claim.location), \(purpose), \(ClaimedPeriod.words(preview.period)). "
                + "This is public and permanent.", mustBeAnswered: false)
    }
}
