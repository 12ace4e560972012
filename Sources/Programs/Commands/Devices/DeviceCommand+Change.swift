import ArgumentParser
import Client
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

extension DeviceCommand {
    struct Update: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "update",
            abstract: "Change a device from a given time.",
            discussion: """
                Fields that you omit are unchanged. The time must be after the device's last \
                change and not before the end of an accepted reading; the commissioning date is \
                fixed once a reading was accepted. Country, owner and meter do not change here.

                Example: drec device update D5 --capacity-kw 30 --effective 2026-07-01 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The device.") var id: DeviceID
        @OptionGroup var changes: DeviceChanges
        @Option(
            help: """
                Date or time, 2026-07-01 or 2026-07-01T12:00:00Z; now if omitted.
                """)
        var effective: LocalMoment?
        @OptionGroup var zone: TimeZoneOption
        @Flag(help: "Change it even if it then looks implausible, or like another device.")
        var acceptDoubts: Bool = false

        func run() async throws {
            guard changes.isGiven else {
                throw ValidationError("name a change, such as --capacity-kw 30")
            }
            let start = try effective.map { try zone.timestamp($0, "--effective") }
            let done: FinishedOperation<Void> = try await signing.withSigner(
                acceptsDoubts: acceptDoubts
            ) { signer in
                try await carryOut(.devices, by: signer, confirm: Question.show) { plan in
                    let action = try await DeviceEditor.revision(
                        of: id, from: start, signer.client, changes.applied)
                    plan.consequences = try await DeviceEditor.warning(
                        beforeChanging: id, signer.client, { $0 = action.details })
                    plan.add(.updateDevice(action))
                }
            }
            await signing.report(done) { (event: V1.DeviceChanged) in
                "\(id) changes from \(event.effective)"
            }
        }
    }

    struct Close: ActionCommand {
        static let action = DeviceActions.close
        static let roles: KeyRoles = .devices
        static let configuration = CommandConfiguration(
            commandName: "close",
            abstract: "Close a device permanently: later readings are refused.",
            discussion: """
                Example: drec device close D5 --effective 2026-06-30 --key developer.key \
                --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>
        @OptionGroup var zone: TimeZoneOption
        @OptionGroup var question: Question

        func run() async throws {
            let action = try filledAction(in: zone)
            try await submit(action, confirm: question.askAtTerminal) { plan in
                plan.consequences = Phrase(
                    verbatim: "\(DeviceID(action.device)) will be closed permanently.")
                return ""
            }
        }

        func sentence(_ action: ProtoCloseDevice, _ receipt: FinalReceipt) -> String {
            receipt.sentence { (event: V1.DeviceChanged) in
                "\(event.device) closed from \(event.effective)"
            }
        }
    }
}
