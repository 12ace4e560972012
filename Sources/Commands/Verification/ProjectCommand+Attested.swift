import ArgumentParser
import Catalogue
import Client
import Ledger
import Markup
import Primitives
import Wire

extension ProjectCommand {
    struct Open: ActionCommand {
        static let action = VerificationActions.openProject
        static let subject: Int? = nil
        static let configuration = CommandConfiguration(
            commandName: "open",
            abstract: "Open a project whose readings need attestation.",
            discussion: """
                Example: drec project open --programme 3 --region US-NJ --facility NJ-4711 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var given: DescribedOptions<Self>

        func sentence(_ action: ProtoOpenProject, _ receipt: FinalReceipt) -> String {
            receipt.sentence { (event: V1.ProjectCreated) in "\(event.project)  \(action.facility)"
            }
        }
    }

    struct Assign: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "assign",
            abstract: "Let devices feed an attested project from a given day.",
            discussion: """
                A device outside the project's region needs --yes.

                Example: drec project assign P104 --devices D3 --from 2026-06-01 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The project; none for devices that leave their project.") var id:
            ProjectID?
        @Option(help: "The devices, such as D5..9,D12.") var devices: String
        @Option(help: "Start date, YYYY-MM-DD.") var from: LocalMoment
        @OptionGroup var zone: TimeZoneOption
        @OptionGroup var question: Question

        func run() async throws {
            let from = try zone.timestamp(from, "--from")
            var action = ProtoAssignDevices()
            action.project = id?.rawValue ?? 0
            action.from = from.rawValue
            action.devices = try DeviceRanges.argument(devices, "--devices").devices
                .map(\.rawValue)
            let receipt = try await signing.submit(.assignDevices(action), asking: question)
            let count = UInt64(action.devices.count)
            signing.report(
                receipt,
                Digits.count(count, "device feeds", "devices feed")
                    + " \(id?.description ?? "no attested project") from \(from)")
        }
    }
}

extension DeviceCommand {
    struct ReplaceMeter: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "replace-meter",
            abstract: "Put a new meter on a device of an attested project, with an operator.",
            discussion: """
                Example: drec device replace-meter D5 --meter SN-0042 --at 2026-06-15 \
                --first-wh 0 --key developer.key --account A2 --cosign operator.key
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The device.") var id: DeviceID
        @Option(help: "Serial number of the new meter; only its hash goes on the chain.")
        var meter: String
        @Option(help: "When it was changed.") var at: LocalMoment
        @OptionGroup var zone: TimeZoneOption
        @Option(help: "The new meter's initial reading, in Wh.") var firstWh: UInt64 = 0

        func run() async throws {
            let at = try zone.timestamp(at, "--at")
            var action = ProtoReplaceMeter()
            action.device = id.rawValue
            action.at = at.rawValue
            action.meterHash = try DeviceArguments.meterHash(meter)
            action.firstCounter = firstWh
            try await signing.submit(
                .replaceMeter(action), saying: "\(id) has a new meter from \(at)")
        }
    }
}
