import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles an owner's answer to a reservation, and its buyer's changes.
struct ReservationPage: VisitorPage {
    private static let namedDevices = 20

    let visit: Visit

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            var model = try await ReservationModel(LogIndex(entry), trading, form.values)
        else { return .page(ReservationView.unknown) }
        if !model.isBuyer {
            model.deviceNames = try await context.names(
                of: model.devices.items.map(\.device), ownedBy: visitor.account)
        }
        if isTrader {
            // The page can do without it. An answer asks again, and says what is missing.
            model.sale = try? await business.sales.sale(of: model.reservation)
        }
        return .page(ReservationView(model: model, mayTrade: isTrader, form: form).page)
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = LogIndex(argument: id) else { return .redirect(.reservations) }
        do {
            let devices = DeviceRanges(values["devices"])
            guard devices != nil || values.filled("devices") == nil else {
                throw ClientFailure.refused(
                    Phrase("Name devices by their numbers, such as D5..9, D12."))
            }
            if values["do"] == "give", !ConfirmationPage.isConfirmed(values) {
                let checked: DeviceRanges = try await signer.preview {
                    try await business.answer(reservation: entry, devices, declined: false, in: $0)
                }.value
                let reservation = try await client.get(.reservation(entry))
                let buyer = try await client.get(.account(reservation.buyer))
                let first = Array(checked.devices.prefix(Self.namedDevices))
                let names = try await context.names(of: first, ownedBy: visitor.account)
                return ReservationView.confirmation(
                    giving: checked, named: first.map { names[$0] ?? $0.description },
                    to: reservation, of: buyer)
            }
            let done = try await sign(values, entry, devices)
            return try await page(id, FormState(notice: .done(done)))
        } catch ClientFailure.refused(let reason) {
            return try await page(
                id, FormState(values: values, notice: .notice(HTML(reason.phrase), .bad)))
        }
    }

    /// - Returns: the message of success.
    private func sign(_ values: FormValues, _ entry: LogIndex, _ devices: DeviceRanges?)
        async throws
        -> HTML
    {
        func answer(declined: Bool) async throws -> UInt64 {
            let receipts: [FinalReceipt] = try await carryOut(
                "answer-reservation", .trading, values
            ) {
                try await business.answer(reservation: entry, devices, declined: declined, in: $0)
            }.receipts
            return ReservationAnswers.devices(answeredIn: receipts).count
        }
        switch values["do"] {
        case "add":
            try await record(values, .trading) {
                ReservationChange(of: entry, adding: devices).action
            }
            return tr("The owners of these devices have been asked to accept.")
        case "release":
            try await record(values, .trading) {
                ReservationChange(of: entry, releasing: devices).action
            }
            return tr("The devices are released.")
        case "end":
            try await record(values, .trading) {
                ReservationChange(of: entry, end: ReservationChange.immediately).action
            }
            return tr("The reservation ends now.")
        case "give":
            let count = try await answer(declined: false)
            return tr(
                "You have committed {count} device.", plural: "You have committed {count} devices.",
                count: count)
        default:
            let count = try await answer(declined: true)
            return tr(
                "You have declined {count} device.", plural: "You have declined {count} devices.",
                count: count)
        }
    }
}
