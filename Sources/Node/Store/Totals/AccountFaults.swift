import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// The network's frozen and doubted D-RECs, by account.
///
/// A ban, a revocation or a suspension changes the standing of lots without touching them, so these
/// amounts are not stored. They are found from their causes, at the cost of the affected lots.
struct AccountFaults {
    /// D-RECs whose lots' status hides a fault.
    struct Holding {
        let vintage: UInt32
        let stored: HoldingState
        let actual: HoldingState
        let count: UInt64
    }

    private(set) var holdings: [AccountID: [Holding]] = [:]
    /// The frozen kWh whose holders got replacements or waived them.
    private(set) var settled: [AccountID: [HoldingState: UInt64]] = [:]
    /// Wh by producer and vintage.
    private(set) var frozenIssues: [AccountID: [UInt32: UInt64]] = [:]

    init(_ access: ChainAccess, at time: Timestamp) throws {
        let reader = StandingReader(access, at: time)
        var suspects = try findFrozen(access) + reader.doubtedByBans()
        suspects += try Self.doubleClaims(access) + access.suspendedRuns()
        suspects += try reader.recalls.namedRanges()
        for range in suspects.merged {
            let lots = try access.lots(meeting: range).filter { $0.status != .retired }
            for lot in try reader.assessed(lots) {
                guard let part = lot.range.intersection(range) else { continue }
                let standing = Standing(of: part, facts: lot.facts)
                let isRedeemed = lot.status == .redeemed
                add(standing.count(of: .frozen), of: lot, isRedeemed ? .redeemedFrozen : .frozen)
                if lot.replacedBy != nil {
                    settled[lot.owner, default: [:]][
                        isRedeemed ? .redeemedFrozen : .frozen, default: 0] += part.count
                }
                add(standing.count(of: .doubted), of: lot, isRedeemed ? .redeemedDoubted : .doubted)
            }
        }
    }

    private mutating func add(_ count: UInt64, of lot: LotRecord, _ state: HoldingState) {
        guard count > 0 else { return }
        holdings[lot.owner, default: []].append(
            Holding(
                vintage: lot.range.series.vintage, stored: HoldingState(lot.status), actual: state,
                count: count))
    }

    private mutating func findFrozen(_ access: ChainAccess) throws -> [DRECRange] {
        var ranges: [DRECRange] = []
        for id in try access.frozenSeries() {
            guard let series = try access.series(id) else { continue }
            let faults = try access.faults(of: id, series)
            frozenIssues[AccountID(series.owner), default: [:]][id.vintage, default: 0] +=
                (faults.frozen.spent + faults.frozen.unspent) * WattHours.perDREC
                + faults.frozenOpenWattHours
            ranges += try access.holes(of: id, within: 0..<series.issuedWattHours)
                .compactMap { DRECRange(series: id, touching: $0) }
            ranges += try access.recalled(in: id)
        }
        return ranges
    }

    private static func doubleClaims(_ access: ChainAccess) throws -> [DRECRange] {
        try Row.fetchAll(access.db, sql: "SELECT project, vintage, first, last FROM double_claim")
            .compactMap { row in
                DRECRange(
                    series: SeriesID(project: PoolID(unsigned(row[0])), vintage: row[1]),
                    first: DRECSerial(unsigned(row[2])), last: DRECSerial(unsigned(row[3])))
            }
    }
}

extension HoldingState {
    /// The state of a lot without faults.
    init(_ status: ProtoLotStatus) {
        switch status {
        case .active: self = .available
        case .listed: self = .offered
        case .registryLocked: self = .atRegistry
        case .redeemed: self = .redeemed
        case .retired, .unspecified, .UNRECOGNIZED: self = .retired
        }
    }
}
