import ArgumentParser
import Client
import Ledger
import Localization
import Primitives
import Wire
import Workflows

extension DeviceCommand {
    struct ReplaceMeter: OperationCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "replace-meter",
            abstract: "Put a new meter on a device: its counter starts from a new baseline.",
            discussion: """
                A device in an attested pool also needs --at, and a metering operator's key in \
                --cosign.

                Example: drec device replace-meter D5 --meter SN-0042 --key developer.key \
                --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The device.") var id: DeviceID
        @Option(help: "Serial number of the new meter; only its hash goes on the chain.")
        var meter: String?
        @Option(help: "Public key, or its key file, by which the new meter signs readings.")
        var meterKey: PublicKeyArgument?
        @Option(help: "In an attested pool: when the meter was changed.") var at: LocalMoment?
        @OptionGroup var zone: TimeZoneOption
        @Option(help: "With --at: the new meter's initial reading, in Wh.") var firstWh: UInt64 = 0

        func run() async throws {
            if let at { return try await replaceWithOperator(at: zone.timestamp(at, "--at")) }
            guard firstWh == 0 else { throw ValidationError("--first-wh needs --at") }
            guard meter != nil || meterKey != nil else {
                throw ValidationError("name the new meter: --meter, --meter-key or both")
            }
            var action: ProtoHandOverMeter = ProtoHandOverMeter()
            action.device = id.rawValue
            if let meter { action.meterHash = try DeviceArguments.meterHash(meter) }
            if let meterKey { action.meterKey = try meterKey.bytes("--meter-key") }
            let done: FinishedOperation<Void> = try await carryOut(.devices, confirm: Question.show)
            { plan in
                plan.consequences = try await DeviceEditor.warning(
                    beforeChanging: id, signing.client
                ) {
                    $0.meterHash = action.meterHash
                    $0.meterKey = action.meterKey
                }
                plan.add(.handOverMeter(action))
            }
            await signing.report(done) { (event: V1.DeviceChanged) in
                "\(id) has a new meter from \(event.effective)"
            }
        }

        private func replaceWithOperator(at time: Timestamp) async throws {
            guard let meter, meterKey == nil else {
                throw ValidationError("--at needs --meter, and takes no --meter-key")
            }
            let action: ProtoReplaceMeter = try DeviceEditor.attestedMeter(
                of: id, hash: DeviceArguments.meterHash(meter), at: time, firstWattHours: firstWh)
            try await record(
                .replaceMeter(action), .devices, saying: "\(id) has a new meter from \(time)")
        }
    }
}
