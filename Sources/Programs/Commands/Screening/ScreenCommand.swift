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
            where to look. It proves nothing, and changes nothing.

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
        let screened: [ScreenedDevice] = fleet.finish()
        var bar: ProgressBar = ProgressBar("Screening", isShown: true)
        let results: [QuarterResult] = Screening(screened, irradiance: points).results {
            bar.show(UInt64($0), of: UInt64($1))
        }
        Output.buffered {
            if csv { Output.text("device,quarter,detector,value,sentence\n") }
            for result in results { show(result, of: screened[result.device], fleet.names) }
        }
        if !points.isEmpty {
            let served: Int = Set(results.filter(\.hasIrradiance).map(\.device)).count
            Output.note(
                "The irradiance matches the place and the days of "
                    + "\(served) of \(screened.count.counted("device"))."
            )
        }
        Output.note(Self.summary(of: results, devices: screened.count))
    }

    /// Questions go to standard error, so that the output has findings only.
    private func show(_ result: QuarterResult, of device: ScreenedDevice, _ names: [String]) {
        let name: String = names[result.device]
        for finding in result.findings {
            let sentence: String = finding.sentence(kilowatts: device.facts.kilowatts) { names[$0] }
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

    private static func summary(of results: [QuarterResult], devices: Int) -> String {
        func count(_ verdict: QuarterResult.Verdict) -> Int {
            results.count { $0.verdict == verdict }
        }
        return """
            \(devices.counted("device")), \(results.count.counted("quarter")): \
            \(count(.finding)) with a finding, \
            \(count(.followsWeather)) following the weather, \(count(.untested)) untested.
            """
    }
}
