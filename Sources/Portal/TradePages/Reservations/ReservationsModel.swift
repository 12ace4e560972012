import Client
import FormData
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The reservations that an account has made, and those that ask for its devices.
struct ReservationsModel: Sendable {
    let now: Timestamp
    let made: PagedList<V1.Reservation>
    let received: PagedList<V1.Reservation>
    let buyers: AccountNames

    init(_ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        let account = trading.account
        let now = trading.now
        let location = ListLocation(
            path: .reservations, values: values, filters: ["status"])
        let status = ReservationStatus(rawValue: values["status"])
        let matches = status.map { status in
            { (item: V1.Reservation) in ReservationStatus(item, at: now) == status }
        }
        self.now = now
        made = try await location.page(
            of: .reservations(buyer: account), client, requests: 2, where: matches)
        received = try await location.page(
            of: .reservations(owner: account), client, cursor: "receivedAfter", requests: 2,
            where: matches)
        buyers = try await client.names(of: (made.items + received.items).map(\.buyer))
    }
}
