package import Client
import Foundation
import GRDB
package import Intake
package import PortalCore
package import Primitives

/// The owners' names for their devices. The ledger has only their hashes.
extension PortalStore {
    /// The index covers all accounts. For a text that this many names contain, reading the
    /// searcher's own names is quicker.
    static let commonTextMatches: Int = 5_000

    /// Stores the names of registered devices, under whichever kind of hash each one has.
    package func remember(
        _ names: [(id: ExternalID, spelled: String)], of account: AccountID, _ client: NodeClient
    ) async throws {
        let found: [ExternalID: ResolvedDevice] = try await client.devices(
            named: names.map(\.id), of: account)
        try await remember(
            names.compactMap { id, spelled in found[id].map { ($0.nameHash, spelled) } },
            of: account)
    }

    /// Stores the name of a device that the ledger may still record.
    package func remember(
        pending id: ExternalID, spelled: String, of account: AccountID, _ client: NodeClient
    ) async throws {
        // Without a secret, nothing was sent.
        guard let hash = try? await client.latestNaming(of: account).newHash(of: id) else { return }
        try await remember([(hash, spelled)], of: account)
    }

    /// Stores the names of the devices that an import has registered or found.
    package func remember(namesIn outcomes: [DeviceOutcome], of account: AccountID) async throws {
        let names: [(hash: Digest, spelled: String)] = outcomes.compactMap { outcome in
            guard let hash = outcome.nameHash, let row = outcome.row else { return nil }
            return (hash, row.writtenName)
        }
        try await remember(names, of: account)
    }

    /// Stores names. A device keeps the first spelling of its name.
    package func remember(_ names: [(hash: Digest, spelled: String)], of account: AccountID)
        async throws
    {
        guard !names.isEmpty else { return }
        try await queue.write { db in
            let last = try Int64.fetchOne(db, sql: "SELECT max(id) FROM device_name") ?? 0
            let insert = try db.cachedStatement(
                sql: "INSERT OR IGNORE INTO device_name (hash, account, name) VALUES (?, ?, ?)")
            for (digest, spelled) in names {
                let hash: Data = .init(digest.bytes)
                try insert.execute(arguments: [
                    hash, Int64(bitPattern: account.rawValue), spelled.limited(to: 100),
                ])
            }
            try db.execute(
                literal: """
                    INSERT INTO device_search (rowid, name)
                    SELECT id, name FROM device_name WHERE id > \(last)
                    """)
        }
    }

    /// The first names in alphabetical order, for a text field's suggestions.
    package func suggestions(for account: AccountID) async throws -> [String] {
        try await read(
            """
            SELECT name FROM device_name WHERE account = \(account) AND name != ''
            ORDER BY name LIMIT 500
            """
        ) { $0["name"] as String }
    }

    /// The owners' names for some devices, by the hashes that the ledger has.
    package func deviceNames(_ devices: [Digest: AccountID]) async throws -> [Digest: String] {
        let hashes = devices.keys.map { Data($0.bytes) }
        let names = try await read("SELECT * FROM device_name WHERE hash IN \(hashes)") {
            row -> (Digest, String)? in
            // Anybody can register a hash, so it reveals a name only to the account that gave it.
            guard let hash = Digest(bytes: row.bytes("hash")),
                devices[hash] == row.account("account")
            else { return nil }
            return (hash, row["name"])
        }
        return Dictionary(names.filter { !$0.1.isEmpty }) { $1 }
    }

    /// The hashes of the devices whose names contain a text. Shorter names come first, so that an
    /// exact match leads and HOME-9 precedes HOME-10.
    package func devices(named text: String, of accounts: [AccountID], limit: Int = .max)
        async throws -> [Digest]
    {
        try await queue.read { db in
            let matches: SQL = try Self.names(containing: text, of: accounts, db)
            let request: SQLRequest<Data> =
                "SELECT hash \(matches) ORDER BY length(name), name, account LIMIT \(limit)"
            return try request.fetchAll(db).compactMap { Digest(bytes: Array($0)) }
        }
    }

    package func countDevices(named text: String, of accounts: [AccountID]) async throws -> Int {
        try await queue.read { db in
            let matches: SQL = try Self.names(containing: text, of: accounts, db)
            let request: SQLRequest<Int> = "SELECT count(*) \(matches)"
            return try request.fetchOne(db) ?? 0
        }
    }

    private static func names(containing text: String, of accounts: [AccountID], _ db: Database)
        throws -> SQL
    {
        let source: SQL =
            try indexedNames(containing: text, db).map {
                "json_each(\($0)) AS found CROSS JOIN device_name AS d ON d.id = found.value"
            } ?? "device_name"
        return "FROM \(source) WHERE \(isAmong(accounts)) AND \(nameContains(text))"
    }

    /// The rows that may contain a text, as a JSON array. Nil if the text is too common, or if the
    /// index cannot look it up: it holds runs of three characters.
    private static func indexedNames(containing text: String, _ db: Database) throws -> String? {
        guard (3...100).contains(text.unicodeScalars.count), !text.utf8.contains(0) else {
            return nil
        }
        let request: SQLRequest<String> = """
            SELECT ids FROM (
                SELECT json_group_array(id) AS ids, count(*) AS matches FROM (
                    SELECT rowid AS id FROM device_search
                    WHERE device_search MATCH '"' || replace(\(text), '"', '""') || '"'
                    LIMIT \(commonTextMatches)))
            WHERE matches < \(commonTextMatches)
            """
        return try request.fetchOne(db)
    }
}

extension PortalStore {
    package func names(of devices: [V1.Device]) async throws -> [DeviceID: String] {
        let owners = devices.compactMap { device in device.externalIdHash.map { ($0, device.owner) }
        }
        let names = try await deviceNames(Dictionary(owners) { $1 })
        return devices.reduce(into: [:]) { $0[$1.id] = $1.externalIdHash.flatMap { names[$0] } }
    }
}

extension PortalContext {
    /// The private names of an account's devices.
    package func names(of devices: [DeviceID], ownedBy account: AccountID) async throws
        -> [DeviceID:
        String]
    {
        try await store.names(of: client.devices(devices).values.filter { $0.owner == account })
    }
}
