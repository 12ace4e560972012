import Client
import Foundation
import GRDB
import PortalCore
import PortalImports
import Primitives

/// The portal's copies of data whose owner has erased it.
extension PortalStore {
    /// Nil before the first pass.
    func knownErasures() async throws -> Set<Digest>? {
        let roots = try await read("SELECT root FROM erasure") { $0.bytes("root") }
        return roots.isEmpty ? nil : Set(roots.compactMap { Digest(bytes: $0) })
    }

    func noteErasures(_ roots: Set<Digest>) async throws {
        try await queue.write { db in
            for root in roots.map({ Data($0.bytes) }) + [Data()] {
                try db.execute(literal: "INSERT OR IGNORE INTO erasure VALUES (\(root))")
            }
        }
    }

    /// Erases a device's name. Its row stays empty, so that later uploads do not store it again.
    func eraseName(of device: HostNode.Device) async throws {
        let hash = Data(device.externalIDHash.bytes)
        try await erase(
            // Its former ids lead to the same data on the D-REC platform.
            "DELETE FROM platform_device WHERE hash = \(hash)",
            """
            INSERT INTO device_name (hash, account, name) VALUES (\(hash), \(device.owner), '')
            ON CONFLICT (hash) DO UPDATE SET account = excluded.account, name = '' WHERE name != ''
            """,
            """
            UPDATE site SET title = '', isErased = 1
            WHERE json_extract(device, '$.nameHash') = \(device.externalIDHash.hex)
                AND (title != '' OR NOT isErased)
            """, Self.forgettingSeries(beside: device.externalIDHash))
    }

    /// Erases everything that an account's uploads have left, except for their counts.
    ///
    /// - Returns: the jobs whose files must go, and whether others are still being recorded.
    func eraseUploads(of account: AccountID) async throws -> (jobs: [Int64], isBusy: Bool) {
        // Includes the files that an aggregator sent for this account among others.
        let concerned: SQL = """
            (account = \(account) OR id IN (SELECT job FROM job_client WHERE account = \(account)))
            """
        let jobs = try await read("SELECT id, state FROM job WHERE \(concerned)") {
            (id: $0["id"] as Int64, isWaiting: $0["state"] == Job.State.waiting.rawValue)
        }
        try await erase(
            // A filter for rows may name the device.
            """
            DELETE FROM column_mapping WHERE json_array_length(choices, '$.only') > 0
            AND (account = \(account) OR account IN (SELECT account FROM job WHERE \(concerned)))
            """,
            "DELETE FROM job WHERE \(concerned) AND state IN (0, 3)",
            """
            UPDATE job SET name = '#' || id, choices = '{}', reason = ''
            WHERE \(concerned) AND state = 2 AND name != '#' || id
            """)
        return (jobs.filter { !$0.isWaiting }.map(\.id), jobs.contains { $0.isWaiting })
    }

    /// Runs statements, and notes if they may have left traces.
    private func erase(_ statements: SQL...) async throws {
        try await queue.write { db in
            let before: Int = db.totalChangesCount
            for statement in statements { try db.execute(literal: statement) }
            guard db.totalChangesCount > before else { return }
            try db.execute(sql: "UPDATE rewrite SET erased = erased + 1")
        }
    }

    /// Rebuilding a page leaves copies of its cells that `secure_delete` does not see.
    ///
    /// Every request waits while the file is rewritten. A large file therefore rests a second for
    /// each megabyte, and a later call finishes the work.
    func removeTraces() async throws {
        let due: SQL = """
            SELECT erased FROM rewrite, pragma_page_count, pragma_page_size
            WHERE erased > cleared AND (page_count * page_size < 20000000
                OR abs(\(clock.seconds) - last) >= page_count * page_size / 1000000)
            """
        guard let erased = try await read(due, { $0["erased"] as Int64 }).first else { return }
        try await write(
            SQL(sql: PortalSchema.rebuildDeviceSearch), "UPDATE rewrite SET last = \(clock.seconds)"
        )
        try await queue.vacuum()
        try await write("UPDATE rewrite SET cleared = max(cleared, \(erased))")
    }
}
