import ArgumentParser
import Client
import Foundation
import FraudScreen
import Intake
import Localization
import Primitives
import Workflows

struct ScreenCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "screen", abstract: "Look for readings that may be false.",
        discussion: """
            Reads all devices of a node, or files that need not be imported yet. A finding shows \
            where to look. It proves nothing, and changes nothing. The exit code is 3 if there is \
            a finding.

            Example: drec screen --devices devices.csv --readings readings.csv
            """)

    @OptionGroup var member: MemberOptions
    @Option(help: "A file of devices, as for drec device import.") var devices: String?
    @Option(parsing: .upToNextOption, help: "Files of readings, as for drec readings submit.")
    var readings: [String] = []
    @Option(help: "A file with the columns device and owner. Other owners' devices are neighbours.")
    var owners: String?
    @Option(
        parsing: .upToNextOption,
        help: "Files of NASA POWER or PVGIS, or with latitude, longitude, date and wh_per_m2.")
    var irradiance: [String] = []
    @Flag(help: "Print the findings as CSV.") var csv: Bool = false
    @OptionGroup var reading: ReadFileOptions

    func validate() throws {
        guard (devices == nil) == readings.isEmpty, owners == nil || devices != nil else {
            throw ValidationError("To screen files, give both --devices and --readings.")
        }
        guard !csv || !member.node.json else {
            throw ValidationError("Give --csv or --json, not both.")
        }
    }

    func run() async throws {
        let points: [IrradiancePoint] = try irradiance.flatMap {
            IrradiancePoint.all(try TableFile.reading($0, IrradianceFile.init).days)
        }
        var fleet: ScreenedFleet = ScreenedFleet()
        if let devices {
            try fleet.load(devices: devices, owners: owners, readings: readings, reading)
        } else {
            var bar: ProgressBar = ProgressBar("Reading", isShown: true)
            try await fleet.load(from: member.client) { bar.show(UInt64($0), of: UInt64($1)) }
        }
        let screened: StoredFleet = try fleet.finish()
        var bar: ProgressBar = ProgressBar("Screening", isShown: true)
        var screening: Screening = try .init(screened, irradiance: points) {
            bar.show(UInt64($0), of: UInt64($1))
        }
        var verdicts: [QuarterResult.Verdict: Int] = [:]
        var served: Int = 0
        try Output.buffered {
            if csv { Output.text("device,quarter,detector,value,sentence\n") }
            while let results = try screening.nextDevice() {
                for result in results {
                    show(result, of: screened.facts[result.device], fleet.names)
                    verdicts[result.verdict, default: 0] += 1
                }
                if results.contains(where: \.hasIrradiance) { served += 1 }
            }
        }
        if !points.isEmpty {
            Output.note(
                "The irradiance matches the place and the days of "
                    + "\(served) of \(fleet.names.count.counted("device"))."
            )
        }
        Output.note(Self.summary(of: verdicts, devices: fleet.names.count))
        if verdicts[.finding] != nil { throw ExitCode.findings }
    }

    /// Questions go to standard error, so that the output has findings only.
    private func show(_ result: QuarterResult, of facts: ScreenedDevice.Facts, _ names: [String]) {
        let name: String = names[result.device]
        for finding in result.findings {
            let sentence: String = finding.sentence(kilowatts: facts.kilowatts) { names[$0] }
                .description
            let value: String = String(format: "%.3f", finding.value)
            let detector: String = finding.detector.rawValue
            if csv {
                let cells: [String] = [
                    SpreadsheetCell.guarded(name), "\(result.quarter)", detector, value, sentence,
                ]
                Output.line(String(DelimitedText.line(cells).dropLast()))
            } else {
                let json: CanonicalJSON = [
                    "device": .string(name), "quarter": .string("\(result.quarter)"),
                    "detector": .string(detector), "value": .string(value),
                    "sentence": .string(sentence),
                ]
                member.node.answer(json, or: "\(name)  \(result.quarter)  \(detector): \(sentence)")
            }
        }
        if let question = result.question {
            Output.note("\(name)  \(result.quarter)  Question: \(question.sentence { names[$0] })")
        }
    }

    private static func summary(of verdicts: [QuarterResult.Verdict: Int], devices: Int) -> String {
        func count(_ verdict: QuarterResult.Verdict) -> Int { verdicts[verdict, default: 0] }
        let quarters: Int = verdicts.values.reduce(0, +)
        return """
            \(devices.counted("device")), \(quarters.counted("quarter")): \
            \(count(.finding)) with a finding, \
            \(count(.followsWeather)) following the weather, \(count(.untested)) untested.
            """
    }
}
