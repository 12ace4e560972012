import ArgumentParser
import Catalogue
import Client
import Primitives
import Wire
import Workflows

struct PendingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pending",
        abstract: "List pending changes and accounts, and cancel changes.",
        subcommands: [List.self, Cancel.self])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List scheduled changes and accounts awaiting approval.",
            discussion: "Example: drec pending list")
        @OptionGroup var node: NodeOptions

        func run() async throws {
            let (client, now) = (node.client, WallClock.command.now)
            var members: [String: CanonicalJSON] = [:]
            var lines: [String] = []
            func add<Item>(_ name: String, _ items: [WithJSON<Item>], line: (Item) -> String) {
                members[name] = .array(items.map(\.json))
                lines += items.map { line($0.value) }
            }
            let parameters = try await client.all(ListResource.parameters.withJSON)
            add("parameters", parameters.filter { $0.status == .pending }) {
                "parameters  from \($0.effective)"
            }
            let yields = try await client.all(ListResource.yields().withJSON)
            add("yields", yields.filter { $0.status == .pending }) {
                "yield  \(YieldCommand.line($0))"
            }
            let programmes = try await client.all(ListResource.programmes.withJSON)
            add("programmes", programmes.filter { $0.effective > now }) {
                "programme  \($0.number)  \($0.code)  from \($0.effective)  "
                    + "registrars: \($0.registrars.commaSeparated)"
            }
            add("policies", try await client.policyChanges().filter { $0.effective > now }) {
                "quorum, fees and bond  from \($0.effective)"
            }
            let accounts = try await client.all(ListResource.accounts(status: .pending).withJSON)
            add("accounts", accounts) { "account  \($0.id)  \($0.kind)  \($0.legalName ?? "")" }
            let changes = try await client.all(ListResource.authorityChanges.withJSON)
            add("authorities", changes.filter { $0.value.isOpen }) {
                "authorities  \(AuthorityCommand.line(change: $0))"
            }
            if node.json { return Output.json(.object(members)) }
            lines.forEach(Output.line)
            if lines.isEmpty { Output.note("none") }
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
