package import Ledger
package import LedgerSchema
package import Primitives
import Store

extension NodeGateway {
    package func list<Item: Listed>(
        _ query: ListQuery<Item>, behind position: Item.Position?, limit: Int
    ) async throws -> ListPage<Item, Item.Position> {
        try await readNow { try $0.list(query, behind: position, limit: limit, at: $1) }
    }

    package func count<Item: Listed>(
        _ query: ListQuery<Item>, upTo limit: Int
    ) async throws -> ListCount {
        try await readNow { try $0.count(query, upTo: limit, at: $1) }
    }

    package func item<Item: NumberedItem>(_ number: UInt64) async throws -> Item? {
        try await readNow { try $0.item(number, at: $1) }
    }

    package func items<Item: NumberedItem>(_ numbers: [UInt64]) async throws -> [Item] {
        try await readNow { access, time in
            try numbers.compactMap { number -> Item? in try access.item(number, at: time) }
        }
    }

    package func reads(
        by entry: LogIndex, from row: Int, limit: Int
    ) async throws -> [ReadRecord]? {
        try await read { try $0.reads(by: entry, from: row, limit: limit) }
    }

    package func reads(
        of device: DeviceID, in month: CivilMonth?, before: Timestamp?, limit: Int
    ) async throws -> [ReadRecord] {
        try await read { access in
            guard let month else {
                return try access.reads(of: device, before: before, limit: limit)
            }
            return try access.reads(of: device, in: month, before: before, limit: limit)
        }
    }

    package func reservedMonths(of projects: [PoolID]) async throws -> [ReservedMonth] {
        try await read { try $0.reservedMonths(of: projects) }
    }

    package func reservedDevices(
        of entry: LogIndex, owner: AccountID?, after last: DeviceID?, limit: Int
    ) async throws -> [ReservedDevice]? {
        try await readNow {
            try $0.reservedDevices(of: entry, owner: owner, after: last, limit: limit, at: $1)
        }
    }

    package func promises(of device: DeviceID) async throws -> [DevicePromise] {
        try await readNow { try $0.promises(of: device, at: $1) }
    }

    package func suspended(among devices: DeviceRanges) async throws -> [DeviceID] {
        try await read { try $0.suspended(among: devices) }
    }

    package func selection(_ criteria: DeviceCriteria) async throws -> DeviceSelection {
        try await readNow { try $0.selection(criteria, at: $1) }
    }

    package func matching(
        _ origin: EnergyOrigin, of owner: AccountID, atMost count: UInt64, after: LotPosition?
    ) async throws -> ListPage<DRECRange, LotPosition> {
        try await readNow {
            try $0.matching(origin, of: owner, atMost: count, after: after, at: $1)
        }
    }

    package func named(_ text: String, limit: Int) async throws -> NameMatches {
        try await read { try $0.named(text, limit: limit) }
    }

    package func statistics() async throws -> NetworkStatistics {
        try await read { try $0.statistics() }
    }
}
