import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

struct OfferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offer", abstract: "Sell and buy attested energy for EDM.",
        discussion: """
            A sale settles energy and money together or not at all. Prices are in units of \
            account, EDM; buyer and seller pay a fee of 2 % each unless the initiative has set \
            another one.
            """,
        subcommands: [
            List.self, Sell.self, SellAll.self, Extend.self, Reduce.self, Withdraw.self, Buy.self,
        ])

    struct List: ListCommand {
        typealias Item = OfferRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List offers.", discussion: "Example: drec offer list")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Offer) -> String {
            let expiry = item.until < WallClock.command.now ? "  expired \(item.until)" : ""
            return "\(item.entry)  \(item.units) \(item.unit?.rawValue ?? "units")  "
                + "\(item.price) EDM each  \(item.range)  by \(item.seller)\(expiry)"
                + item.parts.standingRemark
        }
    }

    struct Sell: ActionCommand {
        static let action = MarketActions.offer
        static let configuration = CommandConfiguration(
            commandName: "sell",
            abstract: "Offer certificates.",
            discussion: """
                The price is per MWh once a registry has issued the certificates. Other energy is \
                sold by the kWh, and must be named as D-RECs.

                Example: drec offer sell EAC104-2026-1..2 --price 85 --through 2026-12-31 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let action = try filledAction()
            guard let range = DRECRange(action.range) else { return try await submit(action) }
            let preview = try await signing.trading().preview(action, typed: typedSubject)
            if let band = preview.band { Output.note("\(band)") }
            try question.show("You offer \(range): \(preview.terms).")
            try await submit(action, remark: "; \(preview.terms)")
        }

        func sentence(_ action: ProtoOffer, _ receipt: FinalReceipt) -> String {
            "offer \(receipt.index.rawValue): \(DRECRange(action.range)?.description ?? "")"
        }
    }

    struct Extend: ActionCommand {
        static let action = MarketActions.extend
        static let configuration = CommandConfiguration(
            commandName: "extend",
            abstract: "Extend one of your offers, even an expired one.",
            discussion: """
                The new end must be within a year from now.

                Example: drec offer extend 123 --through 2027-03-31 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>

        func run() async throws {
            let action = try filledAction()
            try await signing.trading().check(action)
            try await submit(action)
        }

        func sentence(_ action: ProtoExtendOffer, _ receipt: FinalReceipt) -> String {
            "offer #\(action.offer) ends \(Timestamp(action.until))"
        }
    }

    struct Reduce: OfferQuantityCommand {
        static let action = MarketActions.reduce
        static let configuration = CommandConfiguration(
            commandName: "reduce",
            abstract: "Withdraw part of your offer; the rest stays for sale.",
            discussion: """
                Example: drec offer reduce 123 --quantity 2MWh --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>

        func run() async throws { try await submit(actionInUnits()) }

        func sentence(_ action: ProtoReduceOffer, _ receipt: FinalReceipt) -> String {
            "\(action.units) withdrawn from offer #\(action.offer)"
        }
    }

    struct Withdraw: ActionCommand {
        static let action = MarketActions.withdraw
        static let configuration = CommandConfiguration(
            commandName: "withdraw",
            abstract: "End one of your offers.",
            discussion: "Example: drec offer withdraw 123 --key developer.key --account A2")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>

        func sentence(_ action: ProtoWithdrawOffer, _ receipt: FinalReceipt) -> String {
            "offer #\(action.offer) has ended"
        }
    }

    struct Buy: OfferQuantityCommand {
        static let action = MarketActions.buy
        static let configuration = CommandConfiguration(
            commandName: "buy",
            abstract: "Buy all or part of an offer.",
            discussion: """
                Example: drec offer buy 123 --quantity 2MWh --at-most 174 \
                --key buyer.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let action = try await actionInUnits()
            // Without a quote the ledger refuses the purchase, and gives the reason.
            guard let preview = try await signing.trading().preview(action) else {
                return try await submit(action)
            }
            let (offer, quote) = (preview.offer, preview.quote)
            let unit = offer.unit == .eac ? "MWh" : "kWh"
            let terms =
                "\(action.units) \(unit) at \(offer.price) EDM per \(unit), "
                + "\(quote.total) EDM in all"
            if let band = preview.band { Output.note("\(band)") }
            try question.show("You buy from \(offer.seller): \(terms), including the fee.")
            try await submit(action, remark: "; \(terms)")
        }

        func sentence(_ action: ProtoBuy, _ receipt: FinalReceipt) -> String {
            receipt.sentence { (sold: V1.Sold) in
                "\(sold.range) for \(sold.gross) EDM and a fee of \(sold.buyerFee)"
            }
        }
    }
}

struct UnitsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "units", abstract: "Units of account, EDM, in which sales are paid.",
        subcommands: [Balance.self, Send.self, Rate.self, Found.self])

    struct Balance: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "balance",
            abstract: "Show an account's balance.", discussion: "Example: drec units balance A3")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The account.") var id: AccountID

        func run() async throws {
            let balance = try await node.client.getWithJSON(.balance(of: id))
            node.answer(balance.json, or: "\(balance.amount) EDM")
        }
    }

    struct Send: ActionCommand {
        static let action = MarketActions.transfer
        static let subject: Int? = 1
        static let configuration = CommandConfiguration(
            commandName: "send",
            abstract: "Send units to another account.",
            discussion: "Example: drec units send 200 --to A3 --key initiative.key --account A1")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let action = try filledAction()
            let recipient = try await signing.trading().preview(action)
            let name = recipient.legalName.map { " (\($0))" } ?? ""
            try question.show("You send \(action.micro.millionth) EDM to \(recipient.id)\(name).")
            try await submit(action)
        }

        func sentence(_ action: ProtoTransferUnits, _ receipt: FinalReceipt) -> String {
            "\(action.micro.millionth) EDM sent to \(AccountID(action.to))"
        }
    }

    struct Rate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rate",
            abstract: "Publish the value of 1 EDM in a currency, as the initiative.",
            discussion: """
                New offers capture the rate, and show their price in their programme's currency.

                Example: drec units rate 0.85 USD --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The value of 1 EDM; 0 withdraws the rate.") var value: UnitsArgument
        @Argument(help: "The currency, such as USD.") var currency: String

        func run() async throws {
            guard let known = Currency(currency.uppercased()) else {
                throw ValidationError("\(currency) is not a currency's code, such as USD")
            }
            var action: ProtoSetRate = ProtoSetRate()
            action.currency = known.code
            action.micro = value.micro
            let sentence: String =
                value.micro > 0
                ? "1 EDM is \(value.micro.millionth) \(known.code)"
                : "EDM has no rate in \(known.code)"
            try await signing.submit(.setRate(action), saying: sentence)
        }
    }

    struct Found: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create the supply of EDM, once, as the initiative.",
            discussion: """
                They go to the initiative's account; quorum, fees and bond stay as they are.

                Example: drec units create 500000000 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "EDM, at most 500000000; there are never more.") var amount: UnitsArgument
        @OptionGroup var question: Question

        func run() async throws {
            try question.ask(
                "\(amount.micro.millionth) EDM are all that will ever exist.",
                mustBeAnswered: true)
            var share = ProtoUnitShare()
            share.account = AccountID.initiative.rawValue
            share.micro = amount.micro
            var action = ProtoSetRoutePolicy()
            action.policy = try await signing.client.policy(at: .maximum)
            action.units = [share]
            signing.report(
                try await signing.submit(.setRoutePolicy(action)),
                "\(amount.micro.millionth) EDM exist")
        }
    }
}

/// Units of account with up to six decimals.
struct UnitsArgument: ExpressibleByArgument {
    let micro: UInt64

    init?(argument: String) {
        guard let micro = UInt64(millionth: argument) else { return nil }
        self.micro = micro
    }
}
