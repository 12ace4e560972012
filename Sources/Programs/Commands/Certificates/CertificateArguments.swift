import ArgumentParser
import Client
import Foundation
import LedgerSchema
import Primitives
import Wire
import Workflows

/// The D-RECs that a command acts on.
struct CertificateArguments: ParsableArguments {
    @Argument(
        help: """
            D-RECs or ranges, such as DREC101-2025-1..250; or an amount of the account's D-RECs, \
            such as 120kWh.
            """)
    var drecs: [String]
    @Option(help: "The year of generation.") var vintage: YearArgument?
    @Option(help: "With an amount: country of generation, such as KEN.") var country: String?
    @Option(help: "With an amount: the off-taker, such as school.") var offTaker: String?
    @Option(help: "With an amount: device type, such as mini-grid.") var deviceType: String?
    @Option(help: "With an amount: the weakest grade, such as reviewed.") var minGrade: String?

    func selection() throws -> CertificateSelection {
        guard let count = try CertificateArguments.count(drecs) else {
            let texts: [String] = drecs.flatMap { $0.components(separatedBy: ",") }
            let ranges = try texts.map { text in
                if UInt64(decimal: text) != nil {
                    throw ValidationError(
                        "\(text) is not a D-REC or a range. Did you mean \(text)kWh?")
                }
                guard let range = DRECRange(text) else {
                    throw ValidationError(
                        "\(text) is not a D-REC or a range, such as DREC101-2021-1..250")
                }
                return range
            }
            return .ranges(ranges)
        }
        var origin = EnergyOrigin()
        origin.vintage = vintage?.value
        origin.country = try country.map { try Country.argument($0, "--country") }
        origin.offTaker = try offTaker.map(OptionValue.offTaker)
        origin.kind = try deviceType.map(OptionValue.deviceType)
        origin.minGrade = try minGrade.map { try Choice.named($0, "--min-grade") }
        return .amount(count, origin)
    }

    /// Joins consecutive ranges with commas, since the parser's time grows with the square of the
    /// number of arguments. The first of them stays apart, because it may be an option's value.
    static func joiningRanges(in arguments: [String]) -> [String] {
        var joined: [String] = []
        var rangesInRow: Int = 0
        for argument in arguments {
            rangesInRow = DRECRange(argument) == nil ? 0 : rangesInRow + 1
            if rangesInRow > 2 {
                joined[joined.count - 1] += "," + argument
            } else {
                joined.append(argument)
            }
        }
        return joined
    }

    /// `120kWh`, `120 kWh`, `1.5MWh`; nil for ids.
    static func count(_ words: [String]) throws -> UInt64? {
        let text = words.joined().lowercased()
        let factors: [(String, UInt64)] = [("kwh", 1), ("mwh", 1_000)]
        guard let (unit, factor) = factors.first(where: { text.hasSuffix($0.0) }) else {
            return nil
        }
        let parts = text.dropLast(unit.count).split(
            separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        let fraction = parts.count > 1 ? String(parts[1]) : ""
        let padded = fraction.padding(toLength: factor == 1 ? 0 : 3, withPad: "0", startingAt: 0)
        guard let whole = UInt64(decimal: parts[0]), fraction.count <= (factor == 1 ? 0 : 3),
            let rest = padded.isEmpty ? 0 : UInt64(padded), whole < 1 << 40,
            whole * factor + rest > 0
        else {
            throw ValidationError("\(words.joined(separator: " ")) is not a whole number of kWh")
        }
        return whole * factor + rest
    }
}
