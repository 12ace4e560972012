import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

extension DeviceCommand {
    struct Doubles: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "doubles",
            abstract: "List devices that look like one facility registered more than once.",
            discussion: """
                They have the same location, capacity and commissioning date; if their energy is \
                the same too, it is most likely certified twice. Home systems and lanterns, which \
                are sold by the thousand, are left out. Closed devices count from 10 kW up; a sold \
                device and its successor count as one.

                Example: drec device doubles --country KEN
                """)
        @OptionGroup var node: NodeOptions
        @Option(help: "Only this country's, such as KEN.") var country: CountryCode?

        func run() async throws {
            var groups: [PlantLikeness: [WithJSON<V1.Device>]] = [:]
            try await node.client.forEach(ListResource.devices(country: country).withJSON) { item in
                if let likeness = item.details.flatMap({ PlantLikeness($0) }),
                    item.status == .active
                        || item.capacityWatts >= PlantLikeness.distinctWatts
                {
                    groups[likeness, default: []].append(item)
                }
                return true
            }
            // A sold device and its successor are one registration.
            let doubles = groups.values
                .filter { group in group.count { $0.successor == nil } > 1 }
                .sorted { $0[0].id.description < $1[0].id.description }
            if node.json {
                return Output.json(["items": .array(doubles.map { .array($0.map(\.json)) })])
            }
            for group in doubles { Output.line(Doubles.sentence(group.map(\.value))) }
            if doubles.isEmpty { Output.line("no two devices look like one facility") }
        }

        private static func sentence(_ group: [V1.Device]) -> String {
            let names = group.map {
                "\($0.id) of \($0.owner)" + ($0.status == .active ? "" : " (closed)")
            }
            let first = group[0]
            let isSame = first.wattHours > 0 && group.allSatisfy { $0.wattHours == first.wattHours }
            return "\(names.commaSeparated): \(first.capacityWatts.thousandth) kW in "
                + "\(first.country) since \(first.commissioned.isoDate)"
                + (isSame ? ", with the same energy" : "")
        }
    }
}
