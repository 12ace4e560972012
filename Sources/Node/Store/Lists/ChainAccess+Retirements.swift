import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Indexes corrections and registries' retirements. Both kinds of leaf are written once and never
/// change, and both are read after the state has them.
extension ChainAccess {
    func indexRetirements(in changes: [(key: StateKey, value: Data?)]) throws {
        var tallies = TallyChanges()
        for (key, value) in changes {
            if let value { try indexRetirement(key, value, &tallies) }
        }
        try tallies.write(to: self)
    }

    func indexAllRetirements() throws {
        var tallies = TallyChanges()
        for kind in [StateKind.retirement, .registryRetirement] {
            try forEachLeaf(of: kind) { try indexRetirement($0, $1, &tallies) }
        }
        try tallies.write(to: self)
    }

    private func indexRetirement(
        _ key: StateKey, _ data: Data, _ tallies: inout TallyChanges
    ) throws {
        func month(_ time: UInt64) -> UInt64 { UInt64(CivilMonth(Timestamp(time)).ordinal) }
        switch key.kind {
        case .retirement:
            let value = try decode(ProtoRetirementValue.self, data, key)
            guard value.reason == .correction else { return }
            for range in value.ranges.compactMap({ DRECRange($0) }) {
                let country = try countryKey(of: range.series.project)
                tallies.add(.withdrawnBySeries, range.series.tallyKey, range.count)
                tallies.add(.withdrawnByCountry, country, range.count)
                tallies.add(.withdrawnByMonth, month(value.time), range.count)
            }
        case .registryRetirement:
            guard let record = try registryRetirement(key) else { return }
            try run(
                "INSERT INTO registry_retirement VALUES (?, ?)",
                [record.entry.sql, Data(key.bytes)])
            for filter in RetirementRecord.list.filters {
                for value in Set((filter.values?(record) ?? []).map(\.posting)) {
                    try run(.addPosting, Posting(filter.facet, value, record.position))
                }
            }
            tallies.add(.retiredByMonth, month(record.value.time), record.count)
        default: break
        }
    }

    func registryRetirement(at entry: LogIndex) throws -> RetirementRecord? {
        let statement = try db.cachedStatement(
            sql: "SELECT key FROM registry_retirement WHERE entry = ?")
        return try Data.fetchOne(statement, arguments: [entry.sql])
            .flatMap { StateKey(bytes: $0) }.flatMap { try registryRetirement($0) }
    }

    /// Only the D-RECs that were still unspent count: those that their holder had redeemed or
    /// retired are in the totals already. The time is the registry's, since the state has no other.
    private func registryRetirement(_ key: StateKey) throws -> RetirementRecord? {
        guard let leaf = try message(ProtoRegistryRetirementValue.self, for: key),
            let range = DRECRange(series: key.series, eacs: key.word2...leaf.last)
        else { return nil }
        let entry = LogIndex(leaf.entry)
        let lots = try lots(meeting: range).filter { $0.status == .retired && $0.entry == entry }
        guard let holder = lots.first?.owner else { return nil }
        var value = ProtoRetirementValue()
        value.account = holder.rawValue
        value.ranges = lots.map(\.range).merged.map { ProtoRange($0) }
        value.reason = .externalRegistry
        value.time = leaf.retired
        var record = RetirementRecord(
            entry: entry, transaction: try transactionID(at: entry), value: value)
        record.registryID = leaf.id
        return record
    }

    /// The entries of holders' and registries' retirements, from the last one.
    func retirementRun() throws -> ItemRun {
        let own = leafRun(.retirement)
        let statement = try db.cachedStatement(
            sql:
                "SELECT entry FROM registry_retirement WHERE entry <= ? ORDER BY entry DESC LIMIT 1"
        )
        return ItemRun { number in
            let registry = try Int64.fetchOne(statement, arguments: [Int64(clamping: number)])
            return [try own.seek(number), registry.map { unsigned($0) }].compactMap(\.self).max()
        }
    }
}
