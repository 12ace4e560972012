import Client
import GRDB
package import Intake
import PortalCore
import Primitives

extension InboxStorage {
    private struct Series: Sendable {
        let code: String
        let name: String
        let samples: [CounterSample]
        let latest: CounterSample
    }

    /// - Parameter prefix: goes in front of each series' name.
    /// - Returns: the number of new series for which the inbox has no room.
    package func store(_ write: InfluxWrite, prefix: String) async throws -> Int {
        var dropped: Int = 0
        for batch in batches(of: write, prefix: prefix) {
            dropped += try await writer.write { try store(batch, $0) }
        }
        return dropped
    }

    private func batches(of write: InfluxWrite, prefix: String) -> [[Series]] {
        var batches: [[Series]] = []
        var rows: Int = InboxWriter.rowsAtOnce
        for (name, hours) in write.series.sorted(by: { $0.key < $1.key }) {
            guard let latest = hours.values.max(by: { $0.time < $1.time }) else { continue }
            if rows >= InboxWriter.rowsAtOnce {
                batches.append([])
                rows = 0
            }
            rows += hours.count
            batches[batches.count - 1].append(
                Series(
                    code: code(of: prefix + name), name: prefix + name,
                    samples: Array(hours.values), latest: latest))
        }
        return batches
    }

    private func store(_ batch: [Series], _ db: Database) throws -> Int {
        let codes: String = "[\"" + batch.map(\.code).joined(separator: "\",\"") + "\"]"
        let known: [String: Row] = try db.cached(
            """
            SELECT code, site.id, latestTime, stage != 'unlinked', latestValue,
                EXISTS (SELECT 1 FROM sample WHERE sample.site = site.id)
            FROM json_each(\(codes))
            CROSS JOIN site ON code = value AND connection = \(connection.id)
            """
        ).reduce(into: [:]) { $0[$1[0]] = $1 }
        for series in batch {
            guard let row = known[series.code] else { continue }
            let site: Int64 = row[1]
            let shown: UInt64 = row[2]
            let hasDevice: Bool = row[3]
            // The only value that was kept while the series had no device becomes its first sample.
            if hasDevice, !(row[5] as Bool) {
                try CounterSample(time: shown, text: row[4])?.store(for: site, db)
            }
            if hasDevice { try keep(series, of: site, previous: shown, db) }
            guard series.latest.time.rawValue >= shown + Self.displaySeconds else { continue }
            try db.cached(
                """
                UPDATE site SET latestValue = \(series.latest.value.description),
                    latestTime = \(series.latest.time.rawValue) WHERE id = \(site)
                """)
        }
        return try add(batch.filter { known[$0.code] == nil }, db)
    }

    private func keep(_ series: Series, of site: Int64, previous: UInt64, _ db: Database) throws {
        for sample in series.samples { try sample.store(for: site, db) }
        let oldest: UInt64 = series.samples.map(\.time.rawValue).reduce(previous, min)
        // Days may have waited for this backlog. The delay lets the rest of it arrive.
        guard oldest + CounterWindows.settlingSeconds < now else { return }
        try db.cached("UPDATE site SET due = 0 WHERE id = \(site)")
        try wake(at: now + Self.displaySeconds, db)
    }

    private func add(_ new: [Series], _ db: Database) throws -> Int {
        guard !new.isEmpty else { return 0 }
        let unlinked: Int = try siteCount(where: "stage = 'unlinked'", db)
        var added: Int = 0
        var total: Int?
        for series in new
        where unlinked + added < Inbox.unlinkedSeriesLimit
            || (unlinked + added < Inbox.unlinkedCounterLimit && Inbox.suggestsEnergy(series.name))
        {
            total = try total ?? siteCount(where: "TRUE", db)
            guard (total ?? 0) + added < Site.limit else { break }
            added += 1
            try db.cached(
                """
                INSERT INTO site (connection, code, title, latestValue, latestTime)
                VALUES (\(connection.id), \(series.code), \(series.name.singleLine),
                    \(series.latest.value.description), \(series.latest.time.rawValue))
                """)
        }
        return new.count - added
    }
}
