import Ledger
import Primitives
import Wire

/// A row of `device_summary`: a device's latest revision and the end of its latest reading.
///
/// Fleets are filtered and sorted by it, and a reading finds its owner without decoding a leaf.
struct DeviceSummary: Equatable {
    let owner: UInt64
    let effective: UInt64
    let isClosed: Bool
    let kind: Int64
    let country: UInt64
    let watts: UInt64
    let latitude: Int32
    let commissioned: UInt64
    /// 0 without readings.
    var lastReading: UInt64 = 0

    init(_ revision: (effective: UInt64, value: ProtoDeviceValue)) {
        let details = revision.value.details
        (owner, effective) = (revision.value.owner, revision.effective)
        (isClosed, kind) = (revision.value.status == .closed, Int64(details.kind.rawValue))
        (country, watts) = (CountryCode(details.country)?.word ?? 0, details.capacityWatts)
        (latitude, commissioned) = (details.latitudeE2, details.commissioned)
    }

    private init(_ row: DirectRow) {
        (owner, effective) = (row.number(1), row.number(2))
        (isClosed, kind) = (row.integer(3) != 0, row.integer(4))
        (country, watts) = (row.number(5), row.number(6))
        (latitude, commissioned) = (Int32(clamping: row.integer(7)), row.number(8))
        lastReading = row.number(9)
    }

    static func read(
        _ devices: ClosedRange<UInt64>, from access: ChainAccess,
        _ take: (UInt64, DeviceSummary) -> Void
    ) throws {
        let statement: DirectStatement = try access.direct(.deviceSummaries)
        statement.bind(1, devices.lowerBound)
        statement.bind(2, devices.upperBound)
        try statement.all { take($0.number(0), DeviceSummary($0)) }
    }

    static func read(_ device: UInt64, from access: ChainAccess) throws -> DeviceSummary? {
        var found: DeviceSummary?
        try read(device...device, from: access) { found = $1 }
        return found
    }

    func write(_ device: UInt64, to rows: inout RowInserts) throws {
        try rows.add([
            device, owner, effective, isClosed ? 1 : 0, unsigned(kind), country, watts,
            unsigned(Int64(latitude)), commissioned, lastReading,
        ])
    }

    /// The last day that a reading covers, in days since 1970; 0 without readings.
    var lastDay: UInt64 { (max(1, lastReading) - 1) / Timestamp.secondsPerDay }
}
