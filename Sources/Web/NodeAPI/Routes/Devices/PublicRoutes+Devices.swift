import Gateway
import Ledger
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Devices, their months and reads.
    func addDevices(to table: inout RouteTable) {
        table.list(
            "/v1/devices", "Devices.", of: DeviceRecord.fields,
            taking: ["externalIdHash", "meterHash", "likeness", "ids"],
            filters: DeviceRecord.list.filters
        ) { asked in
            var query = try asked.query(DeviceRecord.self)
            query[.deviceMeter] = try asked.value("meterHash", .hash).map { .number($0.word0) }
            query[.deviceLikeness] = try asked.value("likeness", .hash).map { .number($0.word0) }
            let hash = try asked.value("externalIdHash", .hash)
            let ids = try asked.ids(.device)
            return hash.map { device(query, externalID: $0) } ?? gateway.source(query, among: ids)
        }
        table.read("/v1/devices/{id}", "A device.", as: DeviceRecord.fields, id: .device) {
            try await device($0)
        }
        table.list(
            "/v1/devices/{id}/months", "Generation by day, latest month first.",
            of: DeviceMonthRecord.fields, id: .device
        ) { asked in
            let id = try await device(asked).id
            return ListSource("months", .ordinal, by: \.month) {
                try await gateway.months(of: id, before: $0, limit: $1)
            }
        }
        table.list(
            "/v1/devices/{id}/revisions", "Its changes: past, current and scheduled.",
            of: DeviceRecord.fields, id: .device
        ) { asked in
            let id = try await device(asked).id
            return ListSource("revisions", .number, by: \.effective) {
                try await gateway.revisions(of: id, before: $0, limit: $1)
            }
        }
        table.list(
            "/v1/devices/{id}/reservations",
            "Open reservations that it is committed to, earliest first.", of: DevicePromise.fields,
            id: .device
        ) { asked in
            let id = try await device(asked).id
            return ListSource("device-reservations", .number, by: \.start, isDescending: false) {
                try await gateway.promises(of: id)
            }
        }
        table.list(
            "/v1/devices/{id}/reads", "Accepted reads, newest first.", of: ReadRecord.fields,
            id: .device,
            taking: ["before", "month"], isHistory: true
        ) { try await reads($0) }
    }

    /// - Parameter hash: of an external id, which one device has at most.
    private func device(
        _ query: ListQuery<DeviceRecord>, externalID hash: Digest
    ) -> ListSource<DeviceRecord> {
        ListSource(fetch: { position, _ in
            let found = try await gateway.devices(externalIDs: [hash])
            return ListPage(
                items: found.compactMap { $0 }.filter {
                    query.takes($0) && $0.position > position ?? 0
                }, next: nil)
        })
    }

    private func reads(_ asked: RequestParameters) async throws -> ListSource<ReadRecord> {
        let month = try asked.value("month", .month)
        let before = try asked.value(
            "before", "seconds since 1970", CursorForm<Timestamp>.number.read)
        let id = try await device(asked).id
        return ListSource("reads", .number, by: \.window.start) {
            try await gateway.reads(of: id, in: month, before: $0 ?? before, limit: $1)
        }
    }

    /// The device that the path names.
    func device(_ asked: RequestParameters) async throws -> DeviceRecord {
        try await asked.found("device", by: .device, gateway.device(_:))
    }
}
