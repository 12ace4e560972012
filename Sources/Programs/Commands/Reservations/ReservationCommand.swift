import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import SwiftProtobuf
import Wire
import Workflows

struct ReservationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reservation",
        abstract: "Secure certificates before their energy is generated.",
        discussion: """
            A buyer asks for the energy of devices for a period; their owners accept or decline. \
            What the devices generate then becomes the buyer's automatically, until the target is \
            met.
            """,
        subcommands: [
            Ask.self, Give.self, Decline.self, Change.self, Request.self, Show.self, List.self,
        ])

    struct Ask: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "ask",
            abstract: "Ask the owners of devices for their energy.",
            discussion: """
                Example: drec reservation ask --country KEN --off-taker school --quantity 500MWh \
                --from 2027-01-01 --through 2027-12-31 --key buyer.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Option(help: "Devices by number, such as D5..9,D12, instead of by their properties.")
        var devices: String?
        @Option(help: "Devices in this country, such as KEN.") var country: String?
        @Option(help: "Devices of this type, such as mini-grid.") var deviceType: String?
        @Option(help: "Devices with this off-taker, such as school.")
        var offTaker: String?
        @Option(help: "Devices of at least this many kW.") var fromKw: Double?
        @Option(help: "Devices of at most this many kW.") var toKw: Double?
        @Option(help: "The earliest year or day of commissioning.")
        var commissionedFrom: String?
        @Option(help: "The target, such as 500kWh or 2MWh; default all of the devices' energy.")
        var quantity: String?
        @OptionGroup var period: ClaimedPeriod
        @Option(
            help: """
                Minimum reading frequency: hourly, daily, weekly, monthly or quarterly. By default \
                readings of any length count; under rules below 7, monthly ones.
                """)
        var readings: String?
        @Option(help: "Days after the end in which readings are still accepted.") var lateDays = 60
        @Option(
            help: "Deadline for owners' answers; by default, as long as energy can be delivered.")
        var answerBy: Moment?
        @Flag(help: "Take effect only if it is accepted for every device.") var allOrNone = false
        @OptionGroup var question: Question

        func run() async throws {
            let period = try period.moments()
            guard let kwh = UInt64(try OptionValue.kilowattHours(quantity ?? "0")) else {
                throw ValidationError("--quantity must be like 500kWh or 2MWh")
            }
            guard !allOrNone || answerBy != nil else {
                throw ClientFailure.refused("--all-or-none needs --answer-by, when it lapses")
            }
            var request = ReservationRequest(try selection(), period: period)
            if let readings { request.frequency = try Choice.named(readings, "--readings") }
            request.isInDays = self.period.isInDays
            request.kilowattHours = kwh
            request.lateSeconds = UInt64(UInt32(clamping: lateDays)) * Timestamp.secondsPerDay
            request.answerBy = answerBy?.timestamp
            request.isAllOrNone = allOrNone
            let amount = kwh > 0 ? "\(kwh) kWh" : "all energy"
            func confirm(_ asked: Phrase) throws {
                if period.start < WallClock.command.now {
                    Output.note(ProtoReserve.certifiedEnergyStays.description)
                }
                try question.askAtTerminal(asked)
            }
            let done: FinishedOperation<String> = try await carryOut(.trading, confirm: confirm) {
                plan in
                let preview = try await signing.trading().preview(request)
                let words = words(amount, preview.devices.count, period) + estimate(preview)
                plan.consequences = Phrase(verbatim: "You ask for \(words).")
                plan.add(preview.action)
                return estimate(preview)
            }
            guard case .reserve(let asked) = done.receipts.last?.action else { return }
            await signing.report(
                done,
                saying: { receipt in
                    "reservation \(receipt.index.rawValue): asked for "
                        + words(amount, DeviceRanges(kept: asked.devices).count, period)
                        + (done.value ?? "")
                })
        }

        private func words(_ amount: String, _ devices: UInt64, _ period: Period) -> String {
            "\(amount) of \(Digits.count(devices, "device", "devices")), "
                + ClaimedPeriod.words(period)
        }

        private func selection() throws -> ReservationRequest.Devices {
            if let devices {
                guard country == nil, deviceType == nil, offTaker == nil, fromKw == nil,
                    toKw == nil,
                    commissionedFrom == nil
                else {
                    throw ValidationError(
                        "--devices already names the devices: remove the other filters")
                }
                return .listed(try DeviceRanges.argument(devices, "--devices"))
            }
            guard country != nil || deviceType != nil || offTaker != nil else {
                throw ValidationError(
                    "which devices: --country KEN --off-taker school, or --devices")
            }
            var search = DeviceCriteria()
            search.leastWatts = fromKw.map { UInt64(min(max(0, $0), 1_000_000) * 1_000) }
            search.mostWatts = toKw.map { UInt64(min(max(0, $0), 1_000_000) * 1_000) }
            search.commissionedFrom = try commissionedFrom.map { text in
                guard let first = Moment(argument: text) ?? Moment(argument: text + "-01-01") else {
                    throw ValidationError("--commissioned-from: \(text) is not a year or a day")
                }
                return first.timestamp
            }
            search.country = try country.map { try Country.argument($0, "--country") }
            search.kind = try deviceType.map(OptionValue.deviceType)
            search.offTaker = try offTaker.map(OptionValue.offTaker)
            return .matching(search)
        }

        /// A clause about the energy of devices that were searched for.
        private func estimate(_ preview: ReservationPreview) -> String {
            guard let found = preview.found else { return "" }
            var estimate = "; they can generate about \(found.yearKilowattHours) kWh a year"
            if found.recordedKilowattHours > 0, let left = preview.expectedKilowattHours {
                estimate += ", and about \(left) kWh in the time that has no readings yet"
            }
            return estimate
        }
    }

    /// An owner's answer to a reservation.
    struct Answer: ParsableArguments {
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The reservation's number.") var reservation: UInt64
        @Option(help: "Only these, such as D5..9,D12; all of yours if omitted.")
        var devices: String?

        func submit(declined: Bool, as request: OperationRequest) async throws {
            let chosen = try devices.map { try DeviceRanges.argument($0, "--devices") }
            let receipts: [FinalReceipt] = try await signing.withBusiness { business in
                try await business.signer.run(request, channel: .cli) {
                    try await business.answer(
                        reservation: LogIndex(reservation), chosen, declined: declined, in: $0)
                }.receipts
            }
            let count: UInt64 = ReservationAnswers.devices(answeredIn: receipts).count
            if !declined { Output.note(ProtoReserve.certifiedEnergyStays.description) }
            let what = declined ? "declined" : "given"
            signing.node.answer(
                ["reservation": .unsigned(reservation), what: .unsigned(count)],
                or: (declined ? "declined" : "accepted")
                    + " for \(Digits.count(count, "device", "devices"))")
        }
    }

    struct Give: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "accept",
            abstract: "Accept a reservation for your devices.",
            discussion: "Example: drec reservation accept 123 --key developer.key --account A2")
        @OptionGroup var answer: Answer

        var signing: SigningOptions { answer.signing }
        var idempotency: IdempotencyOption { answer.idempotency }

        func run() async throws {
            try await answer.submit(declined: false, as: operation(.trading))
        }
    }

    struct Decline: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "decline",
            abstract: "Decline a reservation for your devices.",
            discussion: "Example: drec reservation decline 123 --key developer.key --account A2")
        @OptionGroup var answer: Answer

        var signing: SigningOptions { answer.signing }
        var idempotency: IdempotencyOption { answer.idempotency }

        func run() async throws { try await answer.submit(declined: true, as: operation(.trading)) }
    }

    struct Change: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "change",
            abstract: "End a reservation earlier, or change its devices.",
            discussion: """
                Energy generated earlier is still delivered. An end in the past ends it now.

                Example: drec reservation change 123 --through 2027-06-30 \
                --key buyer.key --account A3
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The reservation's number.") var reservation: UInt64
        @Option(help: "Devices to add, such as D5..9,D12.") var add: String?
        @Option(help: "Devices to release.") var release: String?
        @OptionGroup var end: PeriodEnd
        @OptionGroup var zone: TimeZoneOption

        func run() async throws {
            let end = try end.timestamp(in: zone.timeZone)
            let added = try add.map { try DeviceRanges.argument($0, "--add") }
            let released = try release.map { try DeviceRanges.argument($0, "--release") }
            guard added?.count ?? 0 > 0 || released?.count ?? 0 > 0 || end != nil else {
                throw ValidationError("name a change: --through, --add or --release")
            }
            let change = ReservationChange(
                of: LogIndex(reservation), adding: added, releasing: released, end: end)
            try await record(
                change.action, .trading, saying: "reservation \(reservation) is changed")
        }
    }
}
