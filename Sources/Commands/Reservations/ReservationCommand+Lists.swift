import ArgumentParser
import Catalogue
import Client
import Localization
import Primitives
import Wire

extension ReservationCommand {
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a reservation and its monthly deliveries.",
            discussion: "Example: drec reservation show 123")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The reservation's number.") var reservation: UInt64

        func run() async throws {
            let path = "/v1/reservations/\(reservation)"
            let item = try await node.client.json(path)
            guard !node.json else { return Output.json(item) }
            Output.line(ReservationCommand.line(item))
            for month in try await node.client.all(path + "/months") {
                let late = month.number("lateWattHours") ?? 0
                Output.line(
                    "\(month.text("month"))  \(month.text("wattHours")) Wh"
                        + (late > 0 ? "  (\(late) Wh after the period)" : ""))
            }
            let value = ProtoReservationValue(item)
            Output.note(value.state(at: SystemClock.now).description)
            value.terms.conditions.map(\.description).forEach(Output.note)
        }
    }

    struct List: ListVerb {
        typealias Item = ReservationRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List reservations, newest first.",
            discussion: "Example: drec reservation list --owner A2")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: CanonicalJSON) -> String {
            ReservationCommand.line(item)
        }
    }

    fileprivate static func line(_ item: CanonicalJSON) -> String {
        let target = item.text("targetKilowattHours")
        let last = Timestamp(max(1, ProtoReservationValue(item).terms.end) - 1).description
        return "\(item.text("entry"))  \(item.text("buyer"))  "
            + "\(item.text("completedKilowattHours")) of \(target == "0" ? "all" : target) kWh  "
            + "\(item.text("start").prefix(10)) to \(last.prefix(10))  "
            + "\(item.text("givenDevices")) of \(item.counted("askedDevices", "device")) given"
    }
}
