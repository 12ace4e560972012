import Ledger
import LedgerSchema
import Primitives
import Store
import SwiftProtobuf
import Wire

/// Lists as tests ask for them: whole, by the filters that they vary.
extension ChainAccess {
    private func items<Item: NumberedItem>(
        _ conditions: [Facet: FilterValue?] = [:], behind position: UInt64?, limit: Int,
        at time: Timestamp = Timestamp(0)
    ) throws -> [Item] {
        try list(
            ListQuery<Item>(conditions.compactMapValues { $0 }), behind: position, limit: limit,
            at: time
        ).items
    }

    func accounts(after: AccountID?, limit: Int) throws -> [AccountRecord] {
        try items(behind: after?.rawValue, limit: limit)
    }

    func devices(
        of owner: AccountID?, after: DeviceID?, limit: Int, at time: Timestamp
    ) throws -> [DeviceRecord] {
        try items(
            [.deviceOwner: owner.map { .number($0.rawValue) }], behind: after?.rawValue,
            limit: limit, at: time)
    }

    func projects(after: PoolID?, limit: Int) throws -> [PoolRecord] {
        try items(behind: after?.rawValue, limit: limit)
    }

    func transactions(
        of account: AccountID?, before: LogIndex?, limit: Int
    ) throws -> [TransactionRecord] {
        try items(
            [.transactionAccount: account.map { .number($0.rawValue) }],
            behind: before?.rawValue, limit: limit)
    }

    func lots(
        owner: AccountID?, status: ProtoLotStatus?, series: SeriesID?, after: DRECRange?,
        limit: Int
    ) throws -> [LotRecord] {
        var wanted = WantedLots()
        wanted.owner = owner
        wanted.status = status
        wanted.series = series
        return try list(
            wanted.query, behind: after.map { LotPosition($0) }, limit: limit, at: Timestamp(0),
            steps: ListSteps(.max)
        ).items
    }

    func redemptions(before: LogIndex?, limit: Int) throws -> [RedemptionRecord] {
        try items(behind: before?.rawValue, limit: limit)
    }
}

extension FilterValue {
    static func one(of value: some SwiftProtobuf.Enum) -> FilterValue {
        .number(UInt64(value.rawValue))
    }

    static func letters(_ code: String) -> FilterValue {
        .number(CountryCode(code)?.word ?? 0)
    }
}

/// What lots a test wants, so that it can tell itself which ones those are.
struct WantedLots {
    var owner: AccountID?
    var status: ProtoLotStatus?
    var series: SeriesID?
    var vintage: UInt32?
    var country: String?
    var deviceKind: ProtoDeviceKind?
    var offTaker: ProtoOffTaker?

    var query: ListQuery<LotRecord> {
        var query = ListQuery<LotRecord>()
        query[.lotOwner] = owner.map { .number($0.rawValue) }
        query[.lotStatus] = status.map { .one(of: $0) }
        query[.lotSeries] = series.map { .series($0) }
        query[.lotVintage] = vintage.map { .number(UInt64($0)) }
        query[.lotCountry] = country.map { .letters($0) }
        query[.lotDeviceKind] = deviceKind.map { .one(of: $0) }
        query[.lotOffTaker] = offTaker.map { .one(of: $0) }
        return query
    }
}

/// The same for devices.
struct WantedDevices {
    var owner: AccountID?
    var country: String?
    var kind: ProtoDeviceKind?
    var offTaker: ProtoOffTaker?
    var status: ProtoDeviceStatus?
    var commissioned: UInt32?

    var query: ListQuery<DeviceRecord> {
        var query = ListQuery<DeviceRecord>()
        query[.deviceOwner] = owner.map { .number($0.rawValue) }
        query[.deviceCountry] = country.map { .letters($0) }
        query[.deviceKind] = kind.map { .one(of: $0) }
        query[.deviceOffTaker] = offTaker.map { .one(of: $0) }
        query[.deviceStatus] = status.map { .one(of: $0) }
        query[.deviceCommissioned] = commissioned.map { .number(UInt64($0)) }
        return query
    }

    func takes(_ device: ProtoDeviceValue) -> Bool {
        let details = device.details
        return (owner.map { $0.rawValue == device.owner } ?? true)
            && (country.map { $0 == details.country } ?? true)
            && (kind.map { $0 == details.kind } ?? true)
            && (offTaker.map { $0 == details.offTaker } ?? true)
            && (status.map { $0 == device.status } ?? true)
            && (commissioned.map { Int($0) == CivilDay(Timestamp(details.commissioned)).year }
                ?? true)
    }
}
