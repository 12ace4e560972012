import ArgumentParser
import Client
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

struct InspectionCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "inspection", abstract: "Visit a random sample, and bound the false energy.",
        subcommands: [
            ProcedureCommand<Draw>.self, Visits.self, ProcedureCommand<Record>.self,
            ProcedureCommand<Publish>.self, List.self,
        ])

    enum Draw: ProcedureName {
        static let usage: Procedures.Usage = (
            .drawSample, "--from 2026-01-01 --through 2026-06-30 --draws 59"
        )
    }
    enum Record: ProcedureName {
        static let usage: Procedures.Usage = (
            .recordVisit, "84 --device D5 --outcome confirmed --file meter.jpg"
        )
    }
    enum Publish: ProcedureName { static let usage: Procedures.Usage = (.publishInspection, "84") }

    struct Visits: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "visits", abstract: "List the devices of your draw, with their findings.",
            discussion: "Example: drec inspection visits 84 --key auditor.key --account A7")
        @OptionGroup var signing: SigningOptions
        @Argument(help: ArgumentHelp(RequestField.inspection.help)) var inspection: LogIndex

        func run() async throws {
            try await signing.withBusiness { business in
                let client: NodeClient = business.client
                guard let found = try await Inspection(inspection, client, as: business) else {
                    throw ClientFailure.refused("there is no inspection \(inspection)")
                }
                guard let plan = found.plan else {
                    throw ClientFailure.refused("its sample is secret until it is published")
                }
                let devices: [DeviceID: V1.Device] = try await client.devices(
                    found.visits.map(\.drawn.device))
                Output.note("\(plan.phrase): \(found.frameWattHours.thousandth) kWh")
                for visit in found.visits {
                    if let device = devices[visit.drawn.device] { show(visit, of: device) }
                }
            }
        }

        private func show(_ visit: Inspection.Visit, of device: V1.Device) {
            let outcome: String? = visit.finding.map { "\($0.outcome)" }
            let supported: UInt64? =
                visit.finding?.outcome == .smaller ? visit.finding?.supportedWattHours : nil
            let json: CanonicalJSON = [
                "device": .string("\(device.id)"), "owner": .string("\(device.owner)"),
                "latitudeHundredths": .integer(Int64(device.latitudeHundredths)),
                "longitudeHundredths": .integer(Int64(device.longitudeHundredths)),
                "wattHours": .unsigned(visit.drawn.wattHours),
                "draws": .integer(Int64(visit.drawn.draws)),
                "outcome": outcome.map { .string($0) } ?? .null,
                "supportedWattHours": supported.map { .unsigned($0) } ?? .null,
            ]
            signing.node.answer(
                json,
                or: "\(device.id)  of \(device.owner)  \(device.country) \(device.coordinates)  "
                    + "reported \(visit.drawn.wattHours.thousandth) kWh  "
                    + "\(visit.drawn.draws.counted("draw"))  \(outcome ?? "to visit")"
                    + (supported.map { ", \($0.thousandth) kWh" } ?? ""))
        }
    }

    struct List: ListCommand {
        typealias Item = InspectionRecord
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "list", abstract: "List inspections, newest first.",
            discussion: "Example: drec inspection list --inspector A7")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Inspection) -> String {
            let head: String = "\(item.entry)  \(item.status)  \(item.inspector)  \(item.drawn)"
            guard let plan = item.plan, let bound = item.bound else { return head }
            return "\(head)  \(ProtoInspectionPlan(plan).phrase). "
                + "\(bound.sentence(frameWattHours: item.frameWattHours ?? 0))"
        }
    }
}
