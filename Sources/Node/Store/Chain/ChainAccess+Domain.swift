import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Queries about accounts, devices, projects and lots.
extension ChainAccess {
    /// A device as it is in force at a moment, or as it will first be.
    package func deviceRecord(_ id: DeviceID, at time: Timestamp) throws -> DeviceRecord? {
        guard let (effective, value) = try device(id, at: time) ?? lastRevision(of: id)
        else { return nil }
        let statement: DirectStatement = try direct(.deviceTotal)
        statement.bind(1, id.rawValue)
        let total: (wh: UInt64, reads: UInt64)? = try statement.first {
            ($0.number(0), $0.number(1))
        }
        return DeviceRecord(
            id: id, effective: Timestamp(effective), value: value,
            energy: WattHours(total?.wh ?? 0), readCount: total?.reads ?? 0,
            meterClaimedUntil: try meterClaimedUntil(id, value, effective: effective))
    }

    /// The latest months of a device before another one, with the ceilings of now.
    package func months(
        of device: DeviceID, before: CivilMonth? = nil, limit: Int, at time: Timestamp
    ) throws -> [DeviceMonthRecord] {
        let last = before.map { UInt64($0.ordinal) } ?? .max
        guard last > 0 else { return [] }
        guard let (_, value) = try self.device(device, at: time) ?? lastRevision(of: device),
            let parameters = try parameters(at: time),
            let country = CountryCode(value.details.country)
        else { return [] }
        let watts: UInt64 = try baseline(of: device).approval.ceilingWatts(
            for: value.details.capacityWatts)
        let yield = try self.yield(of: country, at: time)
        return try leaves(
            from: StateKey(.deviceMonth, device.rawValue, 0),
            upTo: StateKey(.deviceMonth, device.rawValue, last - 1), limit: limit,
            descending: true
        ).map { leaf in
            let month = CivilMonth(ordinal: UInt32(truncatingIfNeeded: leaf.key.word1))
            let stored = try decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key)
            let days =
                stored.dayWattHours
                + Array(repeating: 0, count: max(0, month.dayCount - stored.dayWattHours.count))
            func ceiling(seconds: UInt64, yieldMilli: UInt64, factor: UInt64) -> UInt64 {
                Ceiling.period(
                    capacity: Watts(watts), seconds: seconds,
                    years: Ceiling.completedYears(
                        from: Timestamp(value.details.commissioned), to: month.end),
                    yieldMilli: yieldMilli,
                    factorPpm: factor, parameters: parameters)
            }
            return DeviceMonthRecord(
                month: month, days: days,
                dayLimit: ceiling(
                    seconds: Timestamp.secondsPerDay,
                    yieldMilli: Ceiling.dayYieldMilli(
                        yield, month: month.month, parameters: parameters),
                    factor: parameters.dayFactorPpm),
                monthLimit: ceiling(
                    seconds: UInt64(month.dayCount) * Timestamp.secondsPerDay,
                    yieldMilli: Ceiling.monthYieldMilli(
                        yield, month: month.month, parameters: parameters),
                    factor: parameters.monthFactorPpm),
                expected: Expectation.month(month, of: value.details, stored, yield, parameters))
        }
    }

    package func reads(
        of device: DeviceID, before: Timestamp?, limit: Int
    ) throws -> [ReadRecord] {
        try Array(
            readings(of: device, starting: 0..<(before?.rawValue ?? .max), .latestFirst).prefix(
                limit))
    }

    func readRecord(_ row: Row) -> ReadRecord {
        ReadRecord(
            window: ReadWindow(
                device: DeviceID(unsigned(row[0])), start: Timestamp(unsigned(row[1])),
                end: Timestamp(unsigned(row[2])), energy: WattHours(unsigned(row[3])),
                kind: ProtoReadKind(rawValue: row[4]) ?? .unspecified),
            entry: LogIndex(unsigned(row[5])), row: row[6])
    }

    package func project(_ id: PoolID) throws -> PoolRecord? {
        guard let value = try message(ProtoProjectValue.self, for: .project(id)) else {
            return nil
        }
        let series = try leaves(
            from: StateKey(.series, id.rawValue, 0), upTo: StateKey(.series, id.rawValue, .max),
            limit: 10_000
        ).map { leaf in
            var record = SeriesRecord(
                id: leaf.key.series, value: try decode(ProtoSeriesValue.self, leaf.value, leaf.key))
            record.faults = try faults(of: record.id, record.value)
            return record
        }
        return PoolRecord(id: id, value: value, series: series)
    }

    func lotRecord(_ key: StateKey, _ value: ProtoLotValue) -> LotRecord? {
        DRECRange(
            series: key.series, first: DRECSerial(key.word2), last: DRECSerial(value.last)
        ).map {
            var lot: LotRecord = LotRecord(
                range: $0, owner: AccountID(value.owner), status: value.status,
                entry: LogIndex(value.entry))
            if value.recall > 0 { lot.recall = LogIndex(value.recall) }
            if value.replacedBy > 0 { lot.replacedBy = LogIndex(value.replacedBy) }
            return lot
        }
    }

    func redemption(_ entry: LogIndex) throws -> RedemptionRecord? {
        try item(entry.rawValue, at: Timestamp(0))
    }

    func transactionID(at index: LogIndex) throws -> Digest? {
        try Data.fetchOne(
            db, sql: "SELECT id FROM entry WHERE idx = ?", arguments: [index.sql]
        ).flatMap { Digest(bytes: $0) }
    }
}
