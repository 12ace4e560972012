import ArgumentParser
import Client
import LedgerSchema
import Primitives
import Wire

struct PoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pool", abstract: "Show pools, and open and fill those of facilities.",
        subcommands: [Show.self, List.self, Open.self, Assign.self, Enrol.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a pool.", discussion: "Example: drec pool show P101")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The pool.") var id: PoolID

        func run() async throws {
            try await ShowCommand.show("\(id)", node)
        }
    }

    struct List: ListCommand {
        typealias Item = PoolRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List pools with their issued D-RECs and open Wh by year.",
            discussion: "Example: drec pool list --owner A4 --country KEN --vintage 2021")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Project) -> String {
            let series = item.series.map { series in
                var parts = [(series.issuedWattHours / WattHours.perDREC).counted("D-REC")]
                if let frozen = series.frozenKilowattHours, frozen > 0 {
                    parts.append("\(frozen) of them frozen")
                }
                if let withdrawn = series.withdrawnKilowattHours, withdrawn > 0 {
                    parts.append("\(withdrawn) of them withdrawn")
                }
                return "\(series.vintage): \(parts.commaSeparated), \(series.openWattHours) Wh open"
            }
            return "\(item.id)  \(item.owner)  \(item.country)  "
                + series.joined(separator: "; ") + (item.grade.map { "  \($0)" } ?? "")
                + (item.kind == .attested ? "" : item.facility.map { "  \($0)" } ?? "")
        }
    }
}
