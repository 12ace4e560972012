import Catalogue
import Gateway
import Hummingbird
import Ledger
import Primitives
import Wire

extension PublicRoutes {
    /// Devices, their months and reads.
    func addDevices(to table: inout RouteTable) {
        list(
            DeviceRecord.self, at: "/v1/devices", taking: ["externalIdHash"], in: &table
        ) { asked in
            let query = try asked.query(DeviceRecord.self)
            let hash = try asked.value("externalIdHash", IDText.hash) { Digest(hex: $0) }
            return hash.map { device(query, externalID: $0) } ?? devices(query)
        }
        read("/v1/devices/{id}", in: &table) { asked in
            let record = try await device(asked)
            return Answer(CanonicalJSON(record, network: gateway.network.hash), .head)
        }
        list("/v1/devices/{id}/months", of: "Month", in: &table) { asked in
            months(of: try await device(asked).id)
        }
        list("/v1/devices/{id}/revisions", of: "Device", in: &table) { asked in
            revisions(of: try await device(asked).id)
        }
        list("/v1/devices/{id}/reservations", of: "DevicePromise", in: &table) { asked in
            let id = try await device(asked).id
            return ListSource.oneFurther("device-reservations", at: IDText.time(_:)) {
                after, limit in
                let all = try await gateway.promises(of: id)
                return Array(
                    all.filter { row in after.map { row.start > $0 } ?? true }.prefix(limit))
            } position: {
                String($0.start.rawValue)
            } json: {
                CanonicalJSON($0)
            }
        }
        list(
            "/v1/devices/{id}/reads", of: "Read", taking: ["before", "month"], isHistory: true,
            in: &table
        ) { asked in
            let month = try asked.value("month", IDText.month, IDText.month(_:))
            let before = try asked.value("before", "seconds since 1970", IDText.time(_:))
            return reads(of: try await device(asked).id, in: month, before: before)
        }
    }

    /// A list of devices in ascending order.
    func devices(_ query: ListQuery<DeviceRecord>) -> ListSource {
        let network = gateway.network.hash
        return source(query) { CanonicalJSON($0, network: network) }
    }

    /// - Parameter hash: of an external id, which one device has at most.
    private func device(
        _ query: ListQuery<DeviceRecord>, externalID hash: Digest
    ) -> ListSource {
        let network = gateway.network.hash
        return ListSource("devices", at: DeviceRecord.position(_:)) { position, _ in
            let found = try await gateway.device(externalID: hash)
            return ListPage(
                items: [found].compactMap { $0 }.filter {
                    query.takes($0) && $0.position > position ?? 0
                }, next: nil)
        } position: {
            DeviceRecord.text(of: $0)
        } json: {
            CanonicalJSON($0, network: network)
        }
    }

    private func months(of device: DeviceID) -> ListSource {
        ListSource.oneFurther("months", at: IDText.ordinal(_:)) { before, limit in
            try await gateway.months(of: device, before: before, limit: limit)
        } position: {
            String($0.month.ordinal)
        } json: {
            CanonicalJSON($0)
        }
    }

    private func reads(
        of device: DeviceID, in month: CivilMonth?, before: Timestamp?
    ) -> ListSource {
        let network = gateway.network.hash
        return ListSource.oneFurther("reads", at: IDText.time(_:)) { cursor, limit in
            let before = cursor ?? before
            guard let month else {
                return try await gateway.reads(of: device, before: before, limit: limit)
            }
            return try await gateway.reads(
                of: device, in: month, before: before, limit: limit)
        } position: {
            String($0.window.start.rawValue)
        } json: {
            CanonicalJSON($0, network: network)
        }
    }

    /// The device that the path names.
    private func device(_ asked: RequestParameters) async throws -> DeviceRecord {
        let id = try asked.identified(IDText.device, IDText.device(_:))
        guard let record = try await gateway.device(id) else {
            throw Problem.unknown("device", id.description)
        }
        return record
    }
}
