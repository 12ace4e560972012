import ArgumentParser
import Client
import Intake
import LedgerSchema
import Localization
import Primitives
import Workflows

struct SaleCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "sale", abstract: "Buy and sell D-RECs by request, escrow and invoice.",
        subcommands: Procedures.sale + [List.self, Show.self, EarningsCommand.self, Escrows.self])

    struct List: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "list", abstract: "List your purchases and sales, with their prices.",
            discussion: "Example: drec sale list --key solar.key --account A3")
        @OptionGroup var signing: SigningOptions

        func run() async throws {
            let deals: [Deal] = try await signing.withBusiness { try await $0.sales.deals() }
            if deals.isEmpty, !signing.node.json { Output.line("none") }
            for deal in deals { signing.node.answer(CanonicalJSON(deal), or: line(deal)) }
        }

        private func line(_ deal: Deal) -> String {
            let terms: SaleTerms? = deal.counterOffer ?? deal.terms
            let latest: OpenedDocument =
                deal.counterOffer.flatMap { _ in deal.answer } ?? deal.request
            let amounts: String? = terms.map {
                "\($0.kilowattHours) kWh  \($0.total?.description ?? "price on request")"
            }
            let balance: Money = deal.account.balance
            return
                "\(deal.thread.number.rawValue)  \(deal.stage)  \(deal.seller) to \(deal.buyer)  "
                + "\(amounts ?? "unavailable")  terms in document \(latest.header.number.rawValue)"
                + (balance.minor == 0 ? "" : "  balance \(balance)")
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a sale, and compare its escrow and invoices with the request.",
            discussion: "Example: drec sale show 41 --key buyer.key --account A4")
        @OptionGroup var signing: SigningOptions
        @Argument(help: ArgumentHelp(RequestField.sale.help)) var sale: LogIndex

        func run() async throws {
            let report: SaleReport = try await signing.withBusiness {
                try await $0.sales.report(sale)
            }
            signing.node.display(
                signing.node.json ? CanonicalJSON(report) : report.jsonWithDecimals)
        }
    }

    struct EarningsCommand: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "earnings", abstract: "Sum your books by month, project and currency.",
            discussion: "Example: drec sale earnings --key solar.key --account A3")
        @OptionGroup var signing: SigningOptions
        @Flag(help: "Print one row for each invoice, credit note, payment and refund.")
        var csv: Bool = false

        func validate() throws {
            if csv, signing.node.json { throw ValidationError("give --csv or --json, not both") }
        }

        func run() async throws {
            let earnings: Earnings = try await signing.withBusiness {
                try await $0.sales.earnings()
            }
            if earnings.incomplete > 0 {
                Output.note("documents of \(earnings.incomplete) sales are unavailable")
            }
            guard !csv else { return Output.bytes(DelimitedText.bytes(of: earnings.table)) }
            var lines: [String] = earnings.rows.map {
                "\($0.month.text)  \($0.project.singleLine)  invoiced \($0.invoiced)  "
                    + "received \($0.received.decimal)  overdue \($0.overdue.decimal)"
            }
            lines += earnings.statements.map {
                """
                sale \($0.sale.rawValue)  share of \($0.producer)  invoiced \
                \(Money($0.total.invoiced, $0.currency))
                """
                    + "received \(Money($0.total.received, $0.currency).decimal)"
            }
            signing.node.answer(
                CanonicalJSON(earnings), or: lines.isEmpty ? "none" : lines.joined(separator: "\n"))
        }
    }

    struct Escrows: ListCommand {
        typealias Item = SaleRecord
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "escrows",
            abstract: "List all sales as the ledger shows them, without prices.",
            discussion: "Example: drec sale escrows --status paid")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Sale) -> String {
            """
            \(item.entry)  \(item.status)  \(item.kilowattHours) kWh  \(item.seller) to \
            \(item.buyer)
            """
        }
    }
}
