import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives

struct RecallCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "recall", abstract: "Freeze false D-RECs, appeal, and replace them.",
        subcommands: [
            ProcedureCommand<Open>.self, ProcedureCommand<Confirm>.self,
            ProcedureCommand<Appeal>.self, ProcedureCommand<Uphold>.self,
            ProcedureCommand<Dismiss>.self, ProcedureCommand<Replace>.self, List.self,
        ])

    enum Open: ProcedureName {
        static let usage: Procedures.Usage = (.openRecall, "D1 --from 2026-06-01 --note Invented")
    }
    enum Confirm: ProcedureName { static let usage: Procedures.Usage = (.confirmRecall, "71") }
    enum Appeal: ProcedureName {
        static let usage: Procedures.Usage = (.appeal, "71 --note Repaired --file meter.pdf")
    }
    enum Uphold: ProcedureName { static let usage: Procedures.Usage = (.uphold, "71") }
    enum Dismiss: ProcedureName { static let usage: Procedures.Usage = (.dismiss, "71") }
    enum Replace: ProcedureName { static let usage: Procedures.Usage = (.replace, "71") }

    struct List: ListCommand {
        typealias Item = RecallRecord
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "list", abstract: "List recalls, newest first.",
            discussion: "Example: drec recall list --producer A5")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Recall) -> String {
            let until: String = item.deadline.map { " until \($0)" } ?? ""
            return "\(item.entry)  \(item.status)\(until)  \(item.kilowattHours) kWh of "
                + "\(DeviceRanges(kept: item.devices).text)  \(item.producer) owes "
                + "\(item.owedKilowattHours) kWh"
        }
    }
}
