import ArgumentParser
import Client
import Ledger
import PortalCore
import Primitives
import Wire

struct PortalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "portal", abstract: "Give a member's portal users, or irradiance data.",
        subcommands: [Invite.self, Unlock.self, IrradianceCommand.self])

    struct Unlock: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "unlock",
            abstract: "Let a user log in whom a restore has locked out.",
            discussion: """
                The password of the backup then serves to choose a new one. Somebody else may know \
                that password, and the user may have left since the backup: ask the account's \
                owner first. An administrator then confirms the account's other paused access.

                Example: drec portal unlock jane --config node-0/node.json
                """)

        @Argument(help: "The user's login.") var login: String
        @Option(help: "The node's configuration file, JSON.") var config: String
        @Flag(help: "Print JSON.") var json: Bool = false

        func run() async throws {
            let configuration: NodeConfiguration = try NodeConfiguration.asStarted(config)
            guard configuration.portal != nil,
                try await PortalFiles.open(configuration).store.unlock(login.lowercased())
            else { throw ClientFailure.refused("this portal has no locked login \(login)") }
            guard !json else { return Output.json(["unlocked": .string(login)]) }
            Output.line(
                "\(login) can log in with the password of the backup, and must choose a new one")
        }
    }

    struct Invite: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "invite",
            abstract: "Create an invitation link to log in to an account.",
            discussion: """
                Runs on the machine of the node whose portal it is, while the node runs. The link \
                works once, within a week. Anyone who accepts it as an administrator can invite \
                others in the browser.

                Example: drec portal invite "Jane Doe" --config node-0/node.json \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The name of the invited user.") var name: String
        @Option(help: "The node's configuration file, JSON.") var config: String
        @Option(help: "The user's roles: admin,devices,metering,trading,attesting.")
        var roles = "admin,devices,metering,trading,attesting"

        func run() async throws {
            let roles = try KeyRoles(naming: roles, "--roles")
            let configuration = try NodeConfiguration.asStarted(config)
            guard let portal = configuration.portal else {
                throw ClientFailure.failed(
                    "\(config) has no portal: give it one, \"portal\": {\"port\": 8082}")
            }
            let signer = try signing.signer()
            let granted = try await Authenticator(PortalFiles.open(configuration)).invite(
                name, roles, by: signer, channel: .cli)
            if let transaction = granted.transaction {
                Output.note("drec: the link works once \(transaction) is final")
            }
            let link = "\(portal.link)/my/join?code=\(granted.secret)"
            signing.node.answer(
                ["link": .string(link), "account": .string("\(signer.account)")], or: link)
        }
    }
}
