import ArgumentParser
import Catalogue
import Client
import Ledger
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
            var address = ListAddress("/v1/devices")
            address.add("country", country)
            var groups: [PlantLikeness: [CanonicalJSON]] = [:]
            try await node.client.forEach(address.text) { item in
                if let details = ProtoDeviceDetails(item), let likeness = PlantLikeness(details),
                    item.text("status") == "active"
                        || details.capacityWatts >= PlantLikeness.distinctWatts
                {
                    groups[likeness, default: []].append(item)
                }
                return true
            }
            // A sold plant and its successor are one registration.
            let doubles = groups.values
                .filter { group in group.count { $0.text("successor").isEmpty } > 1 }
                .sorted { ($0[0].text("id")) < ($1[0].text("id")) }
            if node.json {
                return Output.json(["items": .array(doubles.map { .array($0) })])
            }
            for group in doubles { Output.line(Doubles.sentence(group)) }
            if doubles.isEmpty { Output.line("no two devices look like one plant") }
        }

        private static func sentence(_ group: [CanonicalJSON]) -> String {
            let names = group.map {
                "\($0.text("id")) of \($0.text("owner"))"
                    + ($0.text("status") == "active" ? "" : " (closed)")
            }
            let energies = Set(group.map { $0.text("wattHours") }).subtracting(["0"])
            let isSame = energies.count == 1 && group.allSatisfy { $0.text("wattHours") != "0" }
            let watts = group[0].number("capacityWatts") ?? 0
            return names.joined(separator: ", ") + ": \(watts.thousandth) kW in "
                + "\(group[0].text("country")) since \(group[0].text("commissioned").prefix(10))"
                + (isSame ? ", with the same energy" : "")
        }
    }
}
