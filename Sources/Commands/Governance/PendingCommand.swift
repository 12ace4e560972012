import ArgumentParser
import Client
import Primitives
import Wire

struct PendingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pending",
        abstract: "List pending changes and accounts, and cancel changes.",
        subcommands: [List.self, Cancel.self])

    static func isFuture(_ effective: String) -> Bool {
        Moment(argument: effective).map { $0.timestamp > SystemClock.now } ?? false
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List scheduled changes and accounts awaiting approval.",
            discussion: "Example: drec pending list")
        @OptionGroup var node: NodeOptions

        func run() async throws {
            func waiting(_ path: String) async throws -> [CanonicalJSON] {
                try await node.client.all(path).filter {
                    $0.text("status") == "pending"
                }
            }
            let parameters = try await waiting("/v1/parameters")
            let yields = try await waiting("/v1/yields")
            let accounts = try await waiting("/v1/accounts")
            let authorities = try await node.client.all("/v1/authority-changes")
                .filter { AuthorityCommand.isOpen($0) }
            let programmes = try await node.client.all("/v1/programmes")
                .filter { isFuture($0.text("effective")) }
            let policies = try await node.client.policyChanges().map(\.json)
                .filter { isFuture($0.text("effective")) }
            if node.json {
                return Output.json([
                    "parameters": .array(parameters), "yields": .array(yields),
                    "accounts": .array(accounts), "authorities": .array(authorities),
                    "programmes": .array(programmes), "policies": .array(policies),
                ])
            }
            for item in parameters { Output.line("parameters  from \(item.text("effective"))") }
            for item in yields { Output.line("yield  \(YieldCommand.line(item))") }
            for item in programmes {
                Output.line(
                    "programme  \(item.text("number"))  \(item.text("code"))  from "
                        + "\(item.text("effective"))  registrars: \(item.text("registrars"))")
            }
            for item in policies {
                Output.line("quorum, fees and bond  from \(item.text("effective"))")
            }
            for item in accounts {
                Output.line(
                    "account  \(item.text("id"))  \(item.text("kind"))  "
                        + item.text("legalName"))
            }
            for item in authorities {
                Output.line("authorities  \(AuthorityCommand.line(change: item))")
            }
            if [parameters, yields, programmes, policies, accounts, authorities].allSatisfy(
                \.isEmpty)
            {
                Output.note("none")
            }
        }
    }

    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Cancel a pending change, as the initiative.",
            discussion: """
                Example: drec pending cancel IND --effective 2027-01-01 --key initiative.key \
                --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "parameters, or the country whose yield it is.") var what: String
        @Option(help: "When the change would take effect, as it was set.") var effective: Moment

        func run() async throws {
            var action = ProtoCancelPending()
            action.effective = effective.timestamp.rawValue
            if what != "parameters" {
                guard let country = CountryCode(what) else {
                    throw ValidationError(
                        "\(what) is neither 'parameters' nor a country such as IND")
                }
                action.country = country.description
            }
            try await signing.submit(
                .cancelPending(action),
                saying: "the change of \(what) from \(effective) is cancelled")
        }
    }
}
