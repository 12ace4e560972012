import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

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
        static let roles: KeyRoles = .trading
        static let subject: Int? = 1
        static let configuration = CommandConfiguration(
            commandName: "send",
            abstract: "Send units to another account.",
            discussion: "Example: drec units send 200 --to A3 --key initiative.key --account A1")
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var question: Question

        func run() async throws {
            let action = try filledAction()
            try await submit(action, confirm: question.show) { plan in
                let recipient = try await signing.trading().preview(action)
                let name = recipient.legalName.map { " (\($0))" } ?? ""
                plan.consequences = Phrase(
                    verbatim: "You send \(action.micro.millionth) EDM to \(recipient.id)\(name).")
                return ""
            }
        }

        func sentence(_ action: ProtoTransferUnits, _ receipt: FinalReceipt) -> String {
            "\(action.micro.millionth) EDM sent to \(AccountID(action.to))"
        }
    }

    struct Rate: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "rate",
            abstract: "Publish the value of 1 EDM in a currency, as the initiative.",
            discussion: """
                New offers capture the rate, and show their price in their programme's currency.

                Example: drec units rate 0.85 USD --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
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
            try await record(.setRate(action), .admin, saying: sentence)
        }
    }

    struct Found: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create the supply of EDM, once, as the initiative.",
            discussion: """
                They go to the initiative's account; quorum, fees and bond stay as they are.

                Example: drec units create 500000000 --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "EDM, at most 500000000; there are never more.") var amount: UnitsArgument
        @OptionGroup var question: Question

        func run() async throws {
            var share = ProtoUnitShare()
            share.account = AccountID.initiative.rawValue
            share.micro = amount.micro
            var action = ProtoSetRoutePolicy()
            action.units = [share]
            let done: FinishedOperation<Void> = try await carryOut(
                .admin, confirm: question.require
            ) { plan in
                action.policy = try await signing.client.policy(at: .maximum)
                plan.consequences = Phrase(
                    verbatim: "\(amount.micro.millionth) EDM are all that will ever exist.")
                plan.add(.setRoutePolicy(action))
            }
            await signing.report(done) { _ in "\(amount.micro.millionth) EDM exist" }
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
