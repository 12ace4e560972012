import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Markup
import Primitives
import Wire

extension PoolCommand {
    struct Open: ActionCommand {
        static let action = AttestationActions.openProject
        static let subject: Int? = nil
        static let configuration = CommandConfiguration(
            commandName: "open",
            abstract: "Open a pool whose readings need attestation.",
            discussion: """
                Example: drec pool open --programme 3 --region US-NJ --facility NJ-4711 \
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
            abstract: "Let devices feed an attested pool from a given day.",
            discussion: """
                A device outside the pool's region needs --yes. Up to 1000 devices are \
                assigned together or not at all; of more, a refused one does not stop the others.

                Example: drec pool assign P104 --devices D3 --from 2026-06-01 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The pool; none for devices that leave their pool.") var id: PoolID?
        @Option(help: "The devices, such as D5..9,D12.") var devices: String
        @Option(help: "Start date, YYYY-MM-DD.") var from: LocalMoment
        @OptionGroup var zone: TimeZoneOption
        @OptionGroup var question: Question

        /// Keeps a mistyped range from filling the memory.
        private static let deviceLimit: UInt64 = 5_000_000

        func run() async throws {
            let from = try zone.timestamp(from, "--from")
            let devices = try listedDevices()
            if let id, try await signing.client.get(.project(id)).kind != .attested {
                throw ClientFailure.refused("\(id) is not an attested pool: see drec pool open")
            }
            guard devices.count <= LedgerLimits.devicesPerTransaction else {
                return try await assign(many: devices, from: from)
            }
            let action = ProtoAssignDevices(devices, to: id, from: from)
            let receipt = try await signing.submit(.assignDevices(action), asking: question)
            let count = UInt64(action.devices.count)
            signing.report(
                receipt,
                Digits.count(count, "device feeds", "devices feed")
                    + " \(id?.description ?? "no attested pool") from \(from)")
        }

        /// Ascending. These ranges may be far longer than those of a reservation.
        private func listedDevices() throws -> [DeviceID] {
            var numbers: Set<UInt64> = []
            for part in devices.split(separator: ",") {
                let ends = part.split(separator: "..", omittingEmptySubsequences: false)
                    .map { DeviceRanges(String($0))?.runs.first?.lowerBound }
                guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
                    first <= last
                else { throw ValidationError("--devices: \(devices) is not like D5..9,D12") }
                guard last - first < Assign.deviceLimit - UInt64(numbers.count) else {
                    throw ValidationError("--devices: at most \(Assign.deviceLimit) at a time")
                }
                numbers.formUnion(first...last)
            }
            guard !numbers.isEmpty else { throw ValidationError("--devices: name a device") }
            return numbers.sorted().map { DeviceID($0) }
        }

        private func assign(many devices: [DeviceID], from: Timestamp) async throws {
            var printer = BulkPrinter(
                "assigned", by: "device", of: devices.count, isJSON: signing.node.json)
            try await signing.withSigner(confirmed: question.yes) { signer in
                try await signer.forManyTransactions().assign(
                    [(id, devices)], from: from, channel: .cli
                ) { device, result in
                    let name = CanonicalJSON.string("\(device)")
                    switch result {
                    case .assigned(let entry):
                        printer.show(name, as: "assigned", ["entry": .unsigned(entry.rawValue)])
                    case .known: printer.show(name, as: "known")
                    case .refused(let reason):
                        printer.show(name, called: "\(device)", .refused(reason))
                    }
                }
            }
            try printer.finish(["known": "already assigned"])
        }
    }
}
