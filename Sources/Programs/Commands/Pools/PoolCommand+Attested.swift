import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire
import Workflows

extension PoolCommand {
    struct Open: ActionOptionsCommand, OperationCommand {
        static let action = AttestationActions.openProject
        static let subject: Int? = nil
        static let configuration = CommandConfiguration(
            commandName: "open",
            abstract: "Open the pool of a facility that a registry knows.",
            discussion: """
                Its certificates have only the energy of its devices. Repeat it to add devices.

                Example: drec pool open --programme 1 --country KEN --facility HOMES \
                --trade-account T-77 --devices D3..502 --own-attributes yes --not-traded yes
                Example: drec pool open --programme 3 --region US-NJ --facility NJ-4711 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @OptionGroup var given: DescribedOptions<Self>

        @Option(help: "The facility's country, if the programme has none.") var country: String?
        @Flag(help: "Let attestors check each reading, though the programme does not ask it.")
        var attested: Bool = false
        @Option(help: "The devices that feed it, such as D5..9,D12.") var devices: String?
        @Option(help: ArgumentHelp(Procedure.openFacility.help(for: .from))) var from: String?
        @Option(help: ArgumentHelp(RequestField.tradeAccount.help)) var tradeAccount: String?
        @Option(help: ArgumentHelp(RequestField.ownAttributes.help)) var ownAttributes: String?
        @Option(help: ArgumentHelp(RequestField.notTraded.help)) var notTraded: String?

        func run() async throws {
            let action: ProtoOpenProject = try filledAction()
            let options: [RequestField: String?] = [
                .country: country, .attested: attested ? "yes" : nil, .devices: devices,
                .from: from, .tradeAccount: tradeAccount, .ownAttributes: ownAttributes,
                .notTraded: notTraded,
            ]
            var texts: [RequestField: String] = options.compactMapValues(\.self)
            texts[.programme] = "\(action.programme)"
            texts[.facility] = action.facility
            do {
                let request: OperationRequest = try await operation(Procedure.openFacility.roles)
                let opened: Business.Outcome = try await signing.withBusiness { [texts] business in
                    try await business.outcome(
                        of: business.signer.run(request, channel: .cli) { plan in
                            try await FacilitySteps(business: business, plan: plan).open(action) {
                                texts[$0]
                            }
                        })
                }
                let entry: WithJSON<V1.Transaction> = try await signing.client.getWithJSON(
                    .entry(opened.number))
                let pool: PoolID? = entry.value.events.first(V1.ProjectCreated.self)?.project
                signing.node.answer(entry.json, or: "\(pool?.description ?? "")  \(opened.message)")
            } catch let invalid as InvalidRequest {
                throw invalid.refusal(of: .openFacility)
            }
        }
    }

    struct Assign: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "assign",
            abstract: "Let devices feed a facility's pool from a given day.",
            discussion: """
                A device outside the pool's region needs --yes. Up to 1000 devices are \
                assigned together or not at all; of more, a refused one does not stop the others.

                Example: drec pool assign P104 --devices D3 --from 2026-06-01 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The pool; none for devices that leave their pool.") var id: PoolID?
        @Option(help: "The devices, such as D5..9,D12.") var devices: String
        @Option(help: "Start date, YYYY-MM-DD.") var from: LocalMoment
        @OptionGroup var zone: TimeZoneOption
        @OptionGroup var question: Question

        func run() async throws {
            let from = try zone.timestamp(from, "--from")
            guard let listed = DeviceRanges(fleet: devices) else {
                throw ValidationError(
                    "--devices: \(devices) is not like D5..9,D12, with at most 5000000")
            }
            // Devices are numbered from 1 without gaps.
            if listed.count > LedgerLimits.devicesPerTransaction,
                try await signing.client.find(.device(DeviceID(listed.count))) == nil
            {
                throw ClientFailure.refused(
                    "--devices: the network has fewer than \(listed.count) devices")
            }
            let devices: [DeviceID] = Array(listed.devices)
            guard devices.count <= LedgerLimits.devicesPerTransaction else {
                return try await assign(many: devices, from: from)
            }
            let done: FinishedOperation<Void> = try await confirmingDoubts(question) { signer in
                try await carryOut(.devices, by: signer) { plan in
                    try await requireFacility()
                    plan.add(.assignDevices(ProtoAssignDevices(devices, to: id, from: from)))
                }
            }
            await signing.report(done) { _ in
                Digits.count(UInt64(devices.count), "device feeds", "devices feed")
                    + " \(id?.description ?? "no facility") from \(from)"
            }
        }

        private func requireFacility() async throws {
            if let id, try await signing.client.get(.project(id)).facility == nil {
                throw ClientFailure.refused("\(id) has no facility: see drec pool open")
            }
        }

        private func assign(many devices: [DeviceID], from: Timestamp) async throws {
            var printer = BulkPrinter(
                "assigned", by: "device", words: ["known": "already assigned"], isJSON: signing.json
            )
            printer.total = devices.count
            try await signing.withSigner(confirmed: question.yes) { signer in
                try await carryOut(set: .devices, by: signer, printing: printer) { set, printer in
                    try await requireFacility()
                    try await set.assign([(id, devices)], from: from, channel: .cli) {
                        device, result in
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
            }
        }
    }
}
