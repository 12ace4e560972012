import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct ProjectCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "project", abstract: "Present projects to buyers, and find them.",
        subcommands: Procedures.page + [Search.self])

    struct Search: DescribedCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "search", abstract: "Find projects and offers.",
            discussion: "Example: drec project search --region east-africa --off-taker school")
        static let described: [DescribedOption] = [
            ("text", "Words of the name, story, region or seller."),
            ("region", RequestField.region.help), ("country", RequestField.country.help),
            ("offTaker", RequestField.offTaker.help), ("deviceKind", RequestField.deviceKind.help),
            ("vintage", "Years with commas."), ("goal", RequestField.goals.help),
            ("minGrade", RequestField.minGrade.help),
            ("reviewed", "yes for reviewed devices only."), ("forward", "yes for future energy."),
            ("grid", "yes if all devices must be on the grid."),
            ("irec", "yes for projects that sell I-RECs."),
            ("since", "The earliest year of commissioning."),
            ("seller", "Accounts with commas."), ("order", "available, newest, people or price."),
        ].map { DescribedOption(name: $0, help: $1) }
        /// The options that are not named like the query's parameters.
        static let optionNames: [String: String] = ["q": "text", "kind": "deviceKind"]
        @OptionGroup var node: NodeOptions
        @OptionGroup var given: DescribedOptions<Self>

        func run() async throws {
            let query: MarketQuery
            do {
                query = try MarketQuery { given.texts[Self.optionNames[$0] ?? $0] }
            } catch {
                let option: String = Self.optionNames[error.name] ?? error.name
                throw ValidationError("--\(DescribedOption.word(for: option)): \(error.phrase)")
            }
            let found: [WithJSON<V1.Listing>] = try await node.client.listings(query)
            if found.isEmpty, !node.json { Output.line("none") }
            for item in found { node.answer(item.json, or: line(item.value)) }
        }

        private func line(_ item: V1.Listing) -> String {
            let id: String =
                item.offer.map { "offer \($0.rawValue)" } ?? "project \(item.page?.rawValue ?? 0)"
            let price: String? = Currency(item.currency).flatMap { currency in
                item.price.map { "\(Money($0, currency))/MWh" }
            }
            return "\(id)  \(item.name ?? "")  \(item.availableKilowattHours) kWh  "
                + "\(price ?? "price on request")  by \(item.seller)"
                + (item.grades ?? []).map { "  \($0)" }.joined()
                + (item.irecKilowattHours.map { "  \($0 / WattHours.drecsPerEAC) MWh with I-RECs" }
                    ?? "")
        }
    }
}
