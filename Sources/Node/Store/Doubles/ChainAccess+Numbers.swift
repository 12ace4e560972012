import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// The index of anchored runs by their registry, block and numbers, as rules 7 compare them.
extension ChainAccess {
    private static let byBlock = IntervalIndex(
        table: "serial", prefix: "registry = ?3 AND block = ?4")
    private static let byRegistry = IntervalIndex(table: "serial", prefix: "registry = ?3")

    /// Replaces a leaf's row.
    ///
    /// - Returns: the other runs that have some of its numbers.
    func indexNumbers(of key: StateKey, _ run: ProtoCertificateValue?) throws -> [StateKey] {
        try self.run("DELETE FROM serial WHERE key = ?", [Data(key.bytes)])
        guard let run, run.issued > 0, let registry = try registry(of: run.programme) else {
            return []
        }
        let block = RegistryName.normalized(run.block)
        let numbers = run.number...run.number + (run.last - key.word2)
        let others = try runs(in: registry, block: block, sharing: numbers)
        try self.run(
            "INSERT INTO serial VALUES (?, ?, ?, ?, ?, ?, ?)",
            [
                Data(key.bytes), Int64(run.programme), registry, block,
                IntervalIndex.scale(of: numbers.sql), numbers.sql.lowerBound,
                numbers.sql.upperBound,
            ])
        return others.map(\.lowerBound)
    }

    /// A programme's runs that were indexed before its registry was renamed.
    func runsOfAnotherRegistry(than programme: UInt64) throws -> [StateKey] {
        try Data.fetchAll(
            db, sql: "SELECT key FROM serial WHERE programme = ? AND registry IS NOT ?",
            arguments: [Int64(programme), try registry(of: programme)]
        ).compactMap { StateKey(bytes: $0) }
    }

    /// The first and last EAC of each anchored run that a query asks for by registry, block or
    /// numbers, ascending; nil if it names none of them.
    func numberedRuns(_ query: ListQuery<CertificateRecord>) throws -> [ClosedRange<StateKey>]? {
        func name(_ facet: Facet) -> String? {
            if case .text(let text) = query[facet] { RegistryName.normalized(text) } else { nil }
        }
        let (registry, block) = (name(.certificateRegistry), name(.certificateBlock))
        guard registry != nil || block != nil || query.numbers != nil else { return nil }
        let registries =
            try registry.map { [$0] }
            ?? String.fetchAll(db, sql: "SELECT DISTINCT registry FROM serial")
        return try registries.flatMap {
            try runs(in: $0, block: block, sharing: query.numbers ?? 0...UInt64.max)
        }.sorted { $0.lowerBound < $1.lowerBound }
    }

    private func runs(
        in registry: String, block: String?, sharing numbers: ClosedRange<UInt64>
    ) throws -> [ClosedRange<StateKey>] {
        let index = block == nil ? ChainAccess.byRegistry : ChainAccess.byBlock
        let names: [String] = [registry, block].compactMap(\.self)
        return try index.rows("key, last - first", meeting: numbers.sql, names, in: db).compactMap {
            row in
            StateKey(bytes: row[0] as Data).map {
                $0...StateKey.certificate($0.series, first: $0.word2 + unsigned(row[1]))
            }
        }
    }

    private func registry(of programme: UInt64) throws -> String? {
        try self.programme(programme, at: .maximum).map { RegistryName.normalized($0.registry) }
    }
}

extension ClosedRange<UInt64> {
    /// SQLite's integers are signed; flipping the top bit keeps the order of any number.
    fileprivate var sql: ClosedRange<Int64> {
        Int64(bitPattern: lowerBound ^ (1 << 63))...Int64(bitPattern: upperBound ^ (1 << 63))
    }
}
