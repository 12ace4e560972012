import ArgumentParser
import Client
import Intake
import Ledger
import LedgerSchema
import Primitives
import Wire

extension DeviceCommand {
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a device, on request with its revisions.",
            discussion: "Example: drec device show D5 --revisions")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The device.") var id: DeviceID
        @Flag(help: "Show all revisions, latest first.") var revisions = false

        func run() async throws {
            guard revisions else { return try await ShowCommand.show("\(id)", node) }
            let items = try await node.client.all(ListResource.revisions(of: id).withJSON).map(
                \.json)
            node.display(node.json ? ["items": .array(items)] : .array(items))
        }
    }

    struct List: ListCommand {
        typealias Item = DeviceRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List devices.",
            discussion: """
                Example: drec device list --owner A2 --country KEN --device-type rooftop \
                --off-taker school --commissioned 2021 --status active
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>
        @Option(help: "Only the device with this id in --owner's own system.") var externalId:
            String?
        @OptionGroup var nameKey: NameKeyOption
        @OptionGroup var port: MemberPortOption

        func line(_ item: V1.Device) -> String {
            "\(item.id)  \(item.owner)  \(item.status)  \(item.country)  \(item.kind)  "
                + "\(item.capacityWatts) W  \(item.wattHours) Wh in "
                + item.readCount.counted("reading")
                + (item.suspension == nil ? "" : "  (suspended)")
        }

        func list(of query: inout ListQuery<Item>) async throws -> ListResource<V1.Device> {
            guard let externalId else { return list(of: &query, below: .deviceOwner) }
            guard case .number(let owner) = query[.deviceOwner] else {
                throw ValidationError("--external-id needs --owner, the account that assigned it")
            }
            guard let id = ExternalID(written: externalId) else {
                throw ValidationError(
                    "--external-id: 1 to 64 letters, digits, _, - or blanks, not "
                        + externalId)
            }
            let client: NodeClient = try nameKey.client(
                Output.client(publicURL: options.node.publicURL, memberURL: port.memberURL))
            let device: V1.Device? = try await client.device(named: id, of: AccountID(owner))
            if device == nil, let advice = try await nameKey.advice(about: .init(owner), client) {
                throw ValidationError(advice)
            }
            return .devices(externalIdHash: device?.externalIdHash ?? .zero)
        }
    }

    struct Reads: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "readings",
            abstract: "List a device's accepted readings, newest first.",
            discussion: "Example: drec device readings D5 --month 2021-11 --limit 24")
        @OptionGroup var options: ListOptions
        @Argument(help: "The device.") var id: DeviceID
        @Option(help: "Only readings that start in this month (UTC), such as 2021-11.")
        var month: CivilMonth?

        func run() async throws {
            try await Listing.show(.readings(of: id, month: month), options) {
                "\($0.start)  \($0.end)  \($0.wattHours) Wh  \($0.kind)  (entry \($0.entry))"
            }
            try await DeviceCommand.noteIfDerived(id, options.node.client)
        }
    }

    struct Months: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "months",
            abstract: "List a device's generation by month with its current ceilings.",
            discussion: "Example: drec device months D5")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The device.") var id: DeviceID

        func run() async throws {
            // The list has no further pages; 200 months are more than 16 years.
            let months = try await node.client.getWithJSON(
                ListResource.months(of: id).page(limit: V1.pageLimit))
            if node.json { return Output.json(months.json) }
            for item in months.items {
                Output.line(
                    "\(item.month.text)  \(item.wattHours) Wh  of at most "
                        + "\(item.monthLimitWattHours), each day \(item.dayLimitWattHours)")
            }
            try await DeviceCommand.noteIfDerived(id, node.client)
        }
    }

    private static func noteIfDerived(_ id: DeviceID, _ client: NodeClient) async throws {
        if try await client.get(.device(id)).dataSource == .paymentEvent {
            Output.note("\(id) is not metered: its energy is derived from payments.")
        }
    }
}
