import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct ReviewCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "review", abstract: "Approve or reject devices and held readings.",
        subcommands: [
            Queue.self, List.self, ProcedureCommand<Approve>.self, ProcedureCommand<Reject>.self,
        ])

    enum Reject: ProcedureName {
        static let usage: Procedures.Usage = (.reject, "52 --note Unreadable")
    }

    enum Approve: ProcedureName {
        static let usage: Procedures.Usage = (.approve, "52 --from 2026-06-01")
        static let group: String? = "review"
    }

    struct List: ListCommand {
        typealias Item = ReviewRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List held readings and the decisions on them, newest first.",
            discussion: "Example: drec review list --account A2 --status held")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Review) -> String {
            "\(item.entry)  \(item.submitted)  \(item.account)  "
                + "\(item.readsCount.counted("reading"))  " + Term.word(for: "\(item.status)")
        }
    }
}
