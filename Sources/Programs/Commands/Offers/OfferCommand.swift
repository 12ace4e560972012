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
        static let roles: KeyRoles = .trading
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
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let action = try filledAction()
            try await submit(action, confirm: question.show) { plan in
                guard let range = DRECRange(action.range) else { return "" }
                let preview = try await signing.trading().preview(action, typed: typedSubject)
                plan.consequences = Phrase(
                    verbatim: "You offer \(range): \(preview.terms).", after: preview.band)
                return "; \(preview.terms)"
            }
        }

        func sentence(_ action: ProtoOffer, _ receipt: FinalReceipt) -> String {
            "offer \(receipt.index.rawValue): \(DRECRange(action.range)?.description ?? "")"
        }
    }

    struct Extend: ActionCommand {
        static let action = MarketActions.extend
        static let roles: KeyRoles = .trading
        static let configuration = CommandConfiguration(
            commandName: "extend",
            abstract: "Extend one of your offers, even an expired one.",
            discussion: """
                The new end must be within a year from now.

                Example: drec offer extend 123 --through 2027-03-31 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        func run() async throws {
            let action = try filledAction()
            try await submit(action) { _ in
                try await signing.trading().check(action)
                return ""
            }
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
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        func run() async throws {
            let done: FinishedOperation<Plan.Step> = try await carryOut(.trading) {
                $0.add(.reduceOffer(try await actionInUnits()))
            }
            guard case .reduceOffer(let action) = done.receipts.last?.action else { return }
            await signing.report(done) { _ in "\(action.units) withdrawn from offer \(action.offer)"
            }
        }
    }

    struct Withdraw: ActionCommand {
        static let action = MarketActions.withdraw
        static let roles: KeyRoles = .trading
        static let configuration = CommandConfiguration(
            commandName: "withdraw",
            abstract: "End one of your offers.",
            discussion: "Example: drec offer withdraw 123 --key developer.key --account A2")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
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
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let done: FinishedOperation<String> = try await carryOut(
                .trading, confirm: question.show, plan)
            await signing.report(done) { (sold: V1.Sold) in
                "\(sold.range) for \(sold.gross) EDM and a fee of \(sold.buyerFee)"
                    + (done.value ?? "")
            }
        }

        /// - Returns: a remark on the terms.
        private func plan(_ plan: Plan) async throws -> String {
            let action = try await actionInUnits()
            plan.add(.buy(action))
            // Without a quote the ledger refuses the purchase, and gives the reason.
            guard let preview = try await signing.trading().preview(action) else { return "" }
            let (offer, quote) = (preview.offer, preview.quote)
            let unit = offer.unit == .eac ? "MWh" : "kWh"
            let terms =
                "\(action.units) \(unit) at \(offer.price) EDM per \(unit), "
                + "\(quote.total) EDM in all"
            plan.consequences = Phrase(
                verbatim: "You buy from \(offer.seller): \(terms), including the fee.",
                after: preview.band)
            return "; \(terms)"
        }
    }
}
