import ArgumentParser
import Client
import Connectors
import Intake
import Primitives

extension SourceCommand {
    struct Compare: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "compare",
            abstract: "Compare a connector's month with the vendor's own report.",
            discussion: """
                Export one site's energy from the vendor's website, by day or finer. The exit code \
                is 0 if all days agree, 1 if any differs, and 2 if they could not be compared. \
                Nothing is recorded. --time-zone is required, and is the site's zone.

                Example: drec node source compare victron june.csv --site 151734 --month 2026-06 \
                --time-zone Africa/Lagos
                """)
        @OptionGroup var vendor: VendorOptions
        @Argument(help: "The vendor's report, as CSV or a workbook.") var report: String
        @Option(help: "The vendor's id of the site.") var site: String
        @Option(help: "A past month, such as 2026-06.") var month: MonthDays
        @Option(help: "Wh by which a day may differ, because reports are rounded.") var tolerance:
            UInt64 = 50
        @OptionGroup var reading: ReadFileOptions

        private struct Day {
            let day: LocalDay
            let fetched: UInt64?
            let reported: UInt64?
            let agrees: Bool

            init(_ day: LocalDay, fetched: UInt64?, reported: UInt64?, tolerance: UInt64) {
                (self.day, self.fetched, self.reported) = (day, fetched, reported)
                let difference: UInt64 =
                    max(fetched ?? 0, reported ?? 0) - min(fetched ?? 0, reported ?? 0)
                // Rounding does not explain energy on a day that the other side lacks.
                agrees = difference <= (fetched == nil || reported == nil ? 0 : tolerance)
            }

            var line: String {
                "\(day)  fetched \(DailyReport.text(fetched)), "
                    + "reported \(DailyReport.text(reported))"
                    + (agrees ? "" : "  DIFFERS")
            }

            var json: CanonicalJSON {
                [
                    "day": .string("\(day)"), "agrees": .boolean(agrees),
                    "fetchedWattHours": fetched.map(CanonicalJSON.unsigned) ?? .null,
                    "reportedWattHours": reported.map(CanonicalJSON.unsigned) ?? .null,
                ]
            }
        }

        func run() async throws {
            guard try reading.choices().timeZone != nil else {
                throw ValidationError(
                    "--time-zone is missing: the site's zone, such as Africa/Lagos")
            }
            let options: ReadOptions = try reading.options()
            // The file comes first, so that a mistake in it costs none of the vendor's quota.
            let reported: [LocalDay: UInt64] = try read(options)
            var account: VendorAccount = try vendor.open()
            let fetched: [LocalDay: UInt64] = try await account.energy(
                of: site, in: options.timeZone, on: month.days)
            let days: [Day] = month.days.map {
                Day($0, fetched: fetched[$0], reported: reported[$0], tolerance: tolerance)
            }
            let differing: Int = days.count { !$0.agrees }
            if vendor.json {
                Output.json([
                    "connector": .string(account.connector.name), "site": .string(site),
                    "agrees": .boolean(differing == 0), "days": .array(days.map(\.json)),
                ])
            } else {
                days.map(\.line).forEach(Output.line)
                Output.line(
                    "\(days.count - differing) of \(days.count) days agree within \(tolerance) Wh.")
            }
            if differing > 0 { throw ExitCode(1) }
        }

        private func read(_ options: ReadOptions) throws -> [LocalDay: UInt64] {
            do {
                return try DailyReport.read(
                    TableFile(path: report, sheet: reading.sheet), options, days: month.days)
            } catch let problem as RowProblem {
                throw ClientFailure.failed("\(report), \(problem)")
            } catch let error as IntakeError {
                throw ClientFailure.failed(error.terminalText)
            }
        }
    }
}
