import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import PortalKit
import Primitives
import Workflows

/// One reservation with its deliveries, as its buyer or an owner sees it.
struct ReservationModel: Sendable {
    let now: Timestamp
    let reservation: V1.Reservation
    let isBuyer: Bool
    let months: [V1.ReservedMonth]
    /// The answers that the account gave or received, latest first.
    let answers: PagedList<V1.Transaction>
    /// All requested devices for the buyer; an owner sees only its own.
    let devices: PagedList<V1.ReservedDevice>
    let names: AccountNames
    /// The owner's own names of its devices.
    var deviceNames: [DeviceID: String] = [:]
    /// The forward sale that it belongs to, if the account is a party to that.
    var sale: LogIndex?
    var waiting: Phrase?

    /// Nil if there is no such reservation.
    init?(_ entry: LogIndex, _ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        let account = trading.account
        guard let reservation = try await client.find(.reservation(entry)) else { return nil }
        let location = ListLocation(path: reservation.path, values: values, sortingRequests: 2)
        self.reservation = reservation
        now = trading.now
        isBuyer = reservation.buyer == account
        months = try await client.all(.reservedMonths(of: entry))
        answers = try await location.unsortedPage(
            of: .transactions(account: account, action: .answerReservation), client,
            cursor: "answersAfter", requests: 2,
            where: { $0.reservationAnswer?.reservation == entry }, until: { $0.entry < entry })
        devices = try await location.page(
            of: .reservedDevices(of: entry, owner: isBuyer ? nil : account), client)
        names = try await client.names(
            of: [reservation.buyer] + answers.items.map(\.account) + devices.items.map(\.owner))
        if reservation.givenDevices > 0 {
            waiting = try await client.get(.waiting(for: entry, of: isBuyer ? nil : account))
                .explanation
        }
    }
}

extension V1.Transaction {
    var reservationAnswer: V1.AnswerReservation? {
        if case .answerReservation(let answer) = action { answer } else { nil }
    }
}
