import ArgumentParser
import Client
import Intake
import Ledger
import Localization
import Primitives
import Wire
import Workflows

/// A sale takes a step by each party, so that nobody shares a key (L32).
extension DeviceCommand {
    struct Sell: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "sell",
            abstract: "Close a device that you have sold, and name its buyer.",
            discussion: """
                You keep its energy until that moment, late readings and corrections included. The \
                buyer continues with drec device take-over. The approval and reservations do not \
                pass to the buyer.
                Example: drec device sell D5 --to A7 --key developer.key --account A2
                """)

        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The device.") var id: DeviceID
        @Option(help: "The buyer's account.") var to: AccountID
        @Option(help: "Date or time in UTC, not in the future; now if omitted.")
        var effective: Moment?
        @OptionGroup var question: Question

        func run() async throws {
            let action: ProtoCloseDevice = DeviceEditor.sale(
                of: id, to: to, from: effective?.timestamp)
            let done: FinishedOperation<Void> = try await carryOut(.devices, confirm: question.show)
            { plan in
                let buyer = try await signing.client.get(.account(to)).name
                let warning: Phrase? = try await DeviceEditor.warning(
                    beforeSelling: signing.client.get(.device(id)), signing.client)
                plan.consequences = Phrase(
                    verbatim:
                        "\(id) is closed permanently, and its later energy belongs to \(buyer). "
                        + "Reservations do not pass to the buyer."
                        + (warning.map { " \($0)" } ?? ""))
                plan.add(.closeDevice(action))
            }
            await signing.report(done) { (event: V1.DeviceChanged) in
                "\(id) is sold to \(to) from \(event.effective), without its reservations; "
                    + "the buyer runs drec device take-over \(id)"
            }
        }
    }

    struct TakeOver: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "take-over",
            abstract: "Register the successor of a device that was sold to you.",
            discussion: """
                The new device has the same details and meter, and counts from the sale. \
                The approval, reservations and attested pools do not pass to you; drec pool open \
                --successor reopens the facility.
                Example: drec device take-over D5 --external-id ROOF-1 --key buyer.key --account A7
                """)

        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The seller's device.") var id: DeviceID
        @Option(help: "Your own id of the device; the seller's number, such as D5, if omitted.")
        var externalId: String?
        @Flag(help: "Take it over even if another device looks like the same plant.")
        var acceptDoubts: Bool = false
        @OptionGroup var question: Question

        func run() async throws {
            guard let name = ExternalID(written: externalId ?? "\(id)") else {
                throw ValidationError("--external-id: that is not a valid id of a device")
            }
            let done: FinishedOperation<Bool> = try await signing.withSigner(
                acceptsDoubts: acceptDoubts
            ) { signer in
                try await carryOut(.devices, by: signer, confirm: question.show) { plan in
                    let sold: V1.Device = try await signer.client.get(.device(id))
                    plan.add(
                        .registerDevices(
                            try await DeviceEditor.succession(of: sold, named: name, by: signer)))
                    plan.consequences = try await DeviceEditor.warning(
                        beforeSelling: sold, signer.client)
                    return plan.consequences != nil
                }
            }
            let time: Timestamp = try await signing.client.get(.device(id)).effective
            await signing.report(done) { (event: V1.DevicesRegistered) in
                let next: String =
                    "; send its papers with drec document send --devices \(event.first)"
                return "\(event.first) (\(name)) takes over from \(id) at \(time), "
                    + "without its reservations" + (done.value == true ? next : "")
            }
        }
    }
}
