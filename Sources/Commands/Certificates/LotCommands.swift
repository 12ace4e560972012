import ArgumentParser
import Catalogue
import Client
import Ledger
import Primitives
import Wire

struct TradeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trade", abstract: "Transfer D-RECs to another account.",
        discussion: """
            Example: drec transfer DREC101-2021-1..250 --to A3 --key developer.key --account A2
            """, aliases: ["transfer"])
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "The account that receives them.") var to: AccountID
    @OptionGroup var question: Question

    func run() async throws {
        var action = ProtoTrade()
        let ranges = try await certificates.usableRanges(signing)
        action.ranges = ranges.map { ProtoRange($0) }
        action.to = to.rawValue
        let count = action.ranges.kilowattHours
        // Whose account it is shows a slip of one digit.
        let name = try await signing.client.get(.account(to)).legalName ?? ""
        let receiver = "\(to)" + (name.isEmpty ? "" : ", \(name)")
        let owner = try signing.account()
        try question.ask(
            """
            \(count) kWh will be transferred from \(owner) to \(receiver). This cannot be undone.
            """, mustBeAnswered: false)
        try await signing.submit(
            .trade(action), saying: "\(count) D-REC\(count == 1 ? "" : "s") transferred to \(to)")
    }
}

struct RedeemCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "redeem", abstract: "Redeem D-RECs, publicly and permanently.",
        discussion: """
            On a terminal it first shows what will be public and asks for confirmation. It warns \
            if the energy was generated outside the market or the period of consumption.

            Example: drec redeem 120kWh --beneficiary "Acme Kenya Ltd" --location KEN \
            --purpose "Scope 2 report 2025" --year 2025 --key buyer.key --account A3
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "The organisation that claims the energy.") var beneficiary: String
    @Option(help: "Country of consumption, such as KEN or Kenya.") var location: String
    @Option(help: "Purpose of the claim, such as Scope 2 report 2025.") var purpose: String
    @OptionGroup var period: ClaimedPeriod
    @OptionGroup var question: Question

    func run() async throws {
        let period = try period.moments()
        var action = ProtoRedeem()
        // The ledger takes any three letters, so a typo would stay for ever.
        guard let country = Country.named(self.location) else {
            throw ClientFailure.refused("--location: there is no country \(self.location)")
        }
        let location = country.code.description
        let ranges = try await certificates.usableRanges(
            signing, vintage: self.period.year?.value, preferring: country.code)
        action.ranges = ranges.map { ProtoRange($0) }
        action.beneficiary = beneficiary
        action.location = location
        action.purpose = purpose
        action.periodStart = period.start.rawValue
        action.periodEnd = period.end.rawValue
        let count = action.ranges.kilowattHours
        let countries = try await Origins(signing.client).countries(of: ranges)
        let scope = ClaimScope(
            of: ranges, generatedIn: countries.map(\.code.description), usedIn: location,
            from: period.start, to: period.end,
            laterYears: try await signing.client.laterYears(of: ranges))
        if let warning = scope.warning { Output.note("warning: \(warning)") }
        let years = scope.years.map { "\($0)" }
        try question.ask(
            "\(count) kWh generated in \(countries.map(\.name).joined(separator: ", ")) in "
                + "\(years.joined(separator: ", ")) are used for "
                + "\(beneficiary) in \(location), \(purpose), \(ClaimedPeriod.words(period)). "
                + "This is public and permanent.", mustBeAnswered: false)
        try await signing.submit(
            .redeem(action), saying: "\(count) kWh redeemed for \(beneficiary)")
    }
}

struct RetireCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retire", abstract: "Withdraw D-RECs from circulation without a claim.",
        discussion: """
            Nobody can claim their energy afterwards. To claim it, use drec redeem.

            Example: drec retire DREC101-2021-251..260 --reason voluntary --key developer.key \
            --account A2
            """)
    @OptionGroup var signing: SigningOptions
    @OptionGroup var certificates: CertificateArguments
    @Option(help: "voluntary, expired, external-registry or correction.") var reason: String
    @OptionGroup var question: Question

    func run() async throws {
        var action = ProtoRetire()
        action.reason = try Choice.named(reason, "--reason")
        let ranges = try await certificates.ranges(signing)
        action.ranges = ranges.map { ProtoRange($0) }
        let named = ranges.prefix(3).map { "\($0)" }.joined(separator: ", ")
        try question.ask(
            "\(action.ranges.kilowattHours) kWh will be permanently taken out of circulation: "
                + named
                + (ranges.count > 3 ? " and \((ranges.count - 3).counted("more range"))." : "."),
            mustBeAnswered: false)
        try await signing.submit(
            .retire(action), saying: "\(action.ranges.kilowattHours) kWh retired")
    }
}
