import Catalogue
import Gateway
import Ledger
import Primitives
import Wire

extension PublicRoutes {
    /// Energy that was asked for before it is generated.
    func addReservations(to table: inout RouteTable) {
        list(ReservationRecord.self, in: &table)
        list(ReviewRecord.self, in: &table)
        item(ReviewRecord.self, at: "/v1/reviews/{id}", "review", in: &table)
        read("/v1/reservations/{id}", in: &table) { asked in
            Answer(CanonicalJSON(try await reservation(asked)), .head)
        }
        list("/v1/reservations/{id}/months", of: "ReservedMonth", in: &table) { asked in
            let projects = try await reservation(asked).value.projects.map { ProjectID($0) }
            return ListSource.oneFurther("reserved-months", at: IDText.ordinal(_:)) {
                before, limit in
                let found = try await gateway.reservedMonths(of: projects)
                return Array(
                    found.filter { row in before.map { row.month < $0 } ?? true }
                        .prefix(limit))
            } position: {
                String($0.month.ordinal)
            } json: {
                CanonicalJSON($0)
            }
        }
        list(
            "/v1/reservations/{id}/devices", of: "ReservedDevice", taking: ["owner"], in: &table
        ) { asked in
            let entry = try await reservation(asked).entry
            let owner = try asked.value("owner", IDText.account, IDText.account(_:))
            return ListSource.oneFurther("reserved-devices", at: IDText.device(_:)) {
                after, limit in
                try await gateway.reservedDevices(
                    of: entry, owner: owner, after: after, limit: limit) ?? []
            } position: {
                $0.device.id.description
            } json: {
                CanonicalJSON($0)
            }
        }
    }

    private func reservation(_ asked: RequestParameters) async throws -> ReservationRecord {
        let index = try asked.identified(IDText.entry, IDText.entry(_:))
        guard let record: ReservationRecord = try await gateway.item(index.rawValue) else {
            throw Problem.unknown("reservation", index.description)
        }
        return record
    }
}
