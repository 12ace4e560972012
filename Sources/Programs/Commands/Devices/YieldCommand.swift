import ArgumentParser
import Client
import Ledger
import Localization
import Primitives
import Wire
import Workflows

struct YieldCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "yield",
        abstract: "List countries' solar yields and, as the initiative, set them.",
        subcommands: [Change.self, Import.self, List.self])

    struct Change: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Set a country's yield from a given time, as the initiative.",
            discussion: """
                The yield is the annual generation in kWh per kWp; the daily and monthly ceilings \
                follow from it.

                Example: drec yield set IND 1600 --source "Global Solar Atlas 2.0" \
                --effective 2027-01-01 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "Country code or name, such as KEN or Kenya.") var country: CountryCode
        @Argument(help: "kWh per kWp a year.") var kwhPerKwp: UInt64
        @Option(help: "Where the figure comes from.") var source: String
        @Option(
            help: """
                Twelve factors, January first, parts per million, separated by commas; all are \
                1 000 000 if omitted.
                """)
        var monthFactorsPpm: String?
        @Option(help: .effective) var effective: Moment?

        func run() async throws {
            let request: YieldRequest = YieldRequest(
                country: country, kilowattHours: kwhPerKwp, source: source,
                effective: effective?.timestamp, monthFactors: try monthFactors())
            let done: FinishedOperation<Void> = try await carryOut(.admin) { plan in
                let preview: YieldRequest.Preview = try await request.preview(signing.client)
                if preview.discardsMonthFactors {
                    plan.consequences = Phrase(
                        verbatim:
                            "drec: this discards the month factors of \(country). "
                            + "To keep them, set the yield again with --month-factors-ppm; "
                            + "drec yield list --json has them."
                    )
                }
                plan.add(preview.action)
            }
            await signing.report(done) { (event: V1.GovernanceChanged) in
                "\(country) \(kwhPerKwp) kWh per kWp a year from \(event.effective)"
            }
        }

        private func monthFactors() throws -> [UInt64] {
            guard let monthFactorsPpm else { return [] }
            let parts = monthFactorsPpm.split(separator: ",", omittingEmptySubsequences: false)
            let factors = parts.compactMap { part in
                UInt64(decimal: part.trimmingPrefix(while: { $0 == " " }))
            }
            guard parts.count == 12, factors.count == 12 else {
                throw ValidationError(
                    "--month-factors-ppm takes twelve whole numbers separated by commas")
            }
            return factors
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List yields: current, pending and past.",
            discussion: "Example: drec yield list --country IND")
        @OptionGroup var options: ListOptions
        @Option(help: "Country code or name, such as KEN or Kenya.") var country: CountryCode?

        func run() async throws {
            try await Listing.show(.yields(country: country), options) { YieldCommand.line($0) }
        }
    }

    /// One line of text for a yield.
    static func line(_ item: V1.Yield) -> String {
        let months = item.monthFactorsPPM.isEmpty ? "" : " by month"
        return "\(item.country)  \(item.kilowattHoursPerKilowattPeak) kWh/kWp\(months)  "
            + "\(item.status.text) \(ParametersCommand.since(item.effective))  \(item.source)"
    }
}
