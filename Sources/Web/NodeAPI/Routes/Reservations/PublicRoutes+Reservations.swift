import Gateway
import LedgerSchema
import Primitives
import Wire

extension PublicRoutes {
    /// Energy that was asked for before it is generated.
    func addReservations(to table: inout RouteTable) {
        table.list(ReviewRecord.self, "Readings that exceed the expected generation, newest first.")
        table.item(
            ReviewRecord.self, "Readings that exceed the expected generation.", called: "review")
        table.list(ReservationRecord.self, "Reservations, newest first.")
        table.item(
            ReservationRecord.self, "Energy that a buyer has requested.", called: "reservation")
        table.list(
            "/v1/reservations/{id}/months",
            "Deliveries by month of generation, latest first.",
            of: ReservedMonth.fields, id: .entry
        ) { asked in
            let projects = try await reservation(asked).value.projects.map { PoolID($0) }
            return ListSource("reserved-months", .ordinal, by: \.month, isDescending: true) {
                try await gateway.reservedMonths(of: projects)
            }
        }
        table.list(
            "/v1/reservations/{id}/devices", "The devices that it requests.",
            of: ReservedDevice.fields,
            id: .entry, taking: ["owner"]
        ) { asked in
            let entry = try await reservation(asked).entry
            let owner = try asked.value("owner", .account)
            return ListSource("reserved-devices", .text(TextForm.device.read), by: \.device.id) {
                try await gateway.reservedDevices(of: entry, owner: owner, after: $0, limit: $1)
                    ?? []
            }
        }
    }

    func reservation(_ asked: RequestParameters) async throws -> ReservationRecord {
        try await asked.found("reservation", by: .entry) { try await gateway.item($0.rawValue) }
    }
}
