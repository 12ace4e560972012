import Client
import Hummingbird
import Intake
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import Primitives
import Wire

extension PlatformRequest {
    private static let devicesPerPage: Int = 20

    func deviceByNumber() async throws -> PlatformJSON {
        if let device = try await directory.device(number: name) {
            return try await json(of: device.id)
        }
        return try await json(of: device().id)
    }

    func ownDevices() async throws -> Response {
        let ids: [DeviceID] = try await devices(matching: filter(scope))
        guard query["pagenumber"] == nil else { return try await page(of: ids).response() }
        return stream(ids.indices) { try await json(of: load(Array(ids[$0]))) }
    }

    func unreservedDevices() async throws -> PlatformJSON {
        var filter: DeviceFilter = try filter(nil)
        filter.isUnreserved = true
        return try await page(of: devices(matching: filter))
    }

    func deviceTotals() async throws -> Response {
        let ids: [DeviceID] = try await devices(matching: filter(scope))
        let unissued: [DeviceID: UInt64] = try await chain.read { try $0.unissuedEnergy(of: scope) }
        return stream(ids.indices) { rows in
            try await load(Array(ids[rows])).map { device in
                let energy: UInt64 = device.record.energy.rawValue
                return [
                    "externalId": .string(device.name), "totalReadValue": .number(energy),
                    "totalcertifiedReadValue": .number(
                        energy - min(energy, unissued[device.record.id] ?? 0)),
                ]
            }
        }
    }

    func json(of id: DeviceID) async throws -> PlatformJSON { try await json(of: [load(id)])[0] }

    private func json(of devices: [PlatformDevice]) async throws -> [PlatformJSON] {
        let owners: [AccountID: UInt64] = try await store.platformIDs(of: Set(devices.map(\.owner)))
        let now: Timestamp = client.clock.now
        let facts: [[String: PlatformJSON]] = try await chain.read { pages in
            let yields: [String: UInt64] = try Set(devices.map(\.details.country)).reduce(into: [:])
            {
                $0[$1] = try pages.yearlyYield(of: CountryCode($1), at: now)
            }
            return try devices.map { device in
                let id: DeviceID = device.record.id
                let promise: DevicePromise? = try pages.promises(of: id, at: now).first {
                    $0.end > now
                }
                let latest: ReadWindow? = try pages.reads(of: id, before: nil, limit: 1).first?
                    .window
                return [
                    "organizationId": .number(owners[device.owner]),
                    "groupId": .number(promise.map { PlatformID.offset + $0.reservation.rawValue }),
                    "meterReadtype": .text(
                        latest.map(device.type).flatMap { $0 == "History" ? nil : $0 }),
                    "yieldValue": .number(yields[device.details.country]),
                ]
            }
        }
        return zip(devices, facts).map { $0.json.adding($1) }
    }

    private func page(of ids: [DeviceID]) async throws -> PlatformJSON {
        let page: PlatformPage = try PlatformPage(query, size: Self.devicesPerPage)
        return page.json("devices", try await json(of: load(page.items(of: ids))), total: ids.count)
    }

    private func devices(matching filter: DeviceFilter) async throws -> [DeviceID] {
        try await chain.read {
            try service.matches.devices(matching: filter, in: $0, at: client.clock.now)
        }
    }

    private func filter(_ scope: TotalsQuery?) throws -> DeviceFilter {
        func values(_ name: String) -> [PlatformFields] {
            (query[name.lowercased()] ?? "").split(separator: ",").map {
                PlatformFields([name: String($0)])
            }
        }
        var filter: DeviceFilter = DeviceFilter()
        filter.scope = scope
        filter.fuelCodes = try values("fuelCode").map { try $0.code("fuelCode", prefix: "ES") }
        filter.typeCodes = try values("deviceTypeCode").map {
            try $0.code("deviceTypeCode", prefix: "TC")
        }
        filter.offTakers = try values("offTaker").map { try $0.offTaker() }
        if query["country"] != nil { filter.country = try query.country("country") }
        if query["capacity"] != nil { filter.mostWatts = try query.number("capacity", places: 3) }
        if query["gridinterconnection"] != nil {
            filter.isOnGrid = try query.flag("gridinterconnection")
        }
        if query["start_date"] != nil || query["end_date"] != nil {
            filter.commissioned = try period("start_date", "end_date")
        }
        return filter
    }
}
