import ArgumentParser
import Client
import Ledger
import Primitives
import Wire
import Workflows

extension AccountCommand {
    struct Delegation: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "delegation",
            abstract: "Set who may act for an account, and in which roles.",
            subcommands: [Grant.self, End.self, DelegationList.self])
    }

    struct Grant: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Let an account act for this one; its previous roles are replaced.",
            discussion: """
                The account's own admin key signs.

                Example: drec account delegation set A2 --roles devices,metering --account A4 \
                --key developer.key
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The account that may act.") var delegate: AccountID
        @Option(help: "admin,devices,metering,trading,attesting or all.") var roles: String

        func run() async throws {
            let roles = try KeyRoles(naming: roles, "--roles")
            try await AccountCommand.delegate(to: delegate, roles, by: self)
        }
    }

    struct End: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "end",
            abstract: "End a delegation immediately.",
            discussion: """
                Example: drec account delegation end A2 --account A4 --key developer.key
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The account that may no longer act.") var delegate: AccountID

        func run() async throws {
            try await AccountCommand.delegate(to: delegate, [], by: self)
        }
    }

    struct DelegationList: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List an account's delegations, including ended ones.",
            discussion: "Example: drec account delegation list A4")
        @OptionGroup var options: ListOptions
        @Argument(help: "The account.") var id: AccountID

        func run() async throws {
            try await Listing.show(.delegations(of: id), options) { item in
                let end = item.validUntilEntry.map { "  ended before entry \($0)" } ?? ""
                return "\(item.delegate)  \(item.roles.names.commaSeparated)\(end)"
            }
        }
    }

    private static func delegate(
        to delegate: AccountID, _ roles: KeyRoles, by command: some OperationCommand
    ) async throws {
        let id = try command.signing.account()
        let names = roles.names.joined(separator: ", ")
        try await command.record(
            Administration.delegate(delegate, roles).action, .admin,
            saying: roles.isEmpty
                ? "\(delegate) no longer acts for \(id)" : "\(delegate) acts for \(id) in \(names)")
    }
}
