import GRDB

/// The direct statements of one transaction, each prepared when it is first asked for.
final class DirectStatements {
    private let db: Database
    private var prepared: [DirectStatement?] = []
    private var preparedForLists: [DirectStatement?] = []
    private let use: Use
    private var hasBegun = false

    /// What they are for.
    enum Use {
        /// Work within the caller's transaction.
        case work
        /// A look on the connection that writes, outside a transaction. It sees one state anyway,
        /// but would lock the file anew for each statement: the first begins a transaction, and the
        /// caller ends it.
        case look
        /// A question, which ends when its task is cancelled. GRDB sees to that for its own
        /// statements only, and SQLite forgets an interruption between two.
        case question
    }

    init(_ db: Database, for use: Use) {
        self.db = db
        self.use = use
    }

    func callAsFunction(_ sql: DirectSQL) throws -> DirectStatement {
        if use == .question { try Task.checkCancellation() }
        if prepared.isEmpty { prepared = Array(repeating: nil, count: DirectSQL.allCases.count) }
        if let known = prepared[sql.rawValue] { return known }
        let statement = try prepare(sql.text)
        prepared[sql.rawValue] = statement
        return statement
    }

    func callAsFunction(_ sql: ListSQL) throws -> DirectStatement {
        if use == .question { try Task.checkCancellation() }
        if preparedForLists.isEmpty {
            preparedForLists = Array(repeating: nil, count: ListSQL.allCases.count)
        }
        if let known = preparedForLists[sql.rawValue] { return known }
        let statement = try prepare(sql.text)
        preparedForLists[sql.rawValue] = statement
        return statement
    }

    private func prepare(_ text: String) throws -> DirectStatement {
        if use == .look, !hasBegun {
            hasBegun = true
            try db.run(.beginReading)
        }
        return try db.direct(text)
    }
}

/// What runs directly.
enum DirectSQL: Int, CaseIterable {
    case stateValue, lastLeaf, firstLeaf, leavesUp, leavesDown, setLeaf, removeLeaf
    case groupValue, lastGroup, groupsUp, groupsDown, setGroup, removeGroup
    case bucket, setBucket, removeBucket, bucketRoots
    case entryIndex, entries, insertEntry
    case insertBlock, tile, setTile, lineageEntry
    case insertAccountEntry, deviceTotal, addTotal
    case addOwned, takeOwned, forgetOwned, addInStatus, takeInStatus, forgetInStatus
    case addAccountSum, forgetAccountSum, accountSums, deviceSummaries
    case profileOwner, addProfileRoot
    case readingRun, firstReadingRun, lastReadingRun, insertReadingRun, setReadings
    case setReadingsAndDevices, placementRun, countPlacementRuns, insertPlacementRun
    case placementGroups, seriesOfGroup, insertPlacementGroup, standingPlacements

    var text: String {
        switch self {
        case .stateValue: "SELECT value FROM state WHERE key = ?1"
        case .lastLeaf:
            "SELECT key, value FROM state WHERE key BETWEEN ?1 AND ?2 ORDER BY key DESC LIMIT 1"
        case .firstLeaf:
            "SELECT key, value FROM state WHERE key BETWEEN ?1 AND ?2 ORDER BY key LIMIT 1"
        case .leavesUp:
            "SELECT key, value FROM state WHERE key BETWEEN ?1 AND ?2 ORDER BY key LIMIT ?3"
        case .leavesDown:
            "SELECT key, value FROM state WHERE key BETWEEN ?1 AND ?2 ORDER BY key DESC LIMIT ?3"
        case .setLeaf: "INSERT OR REPLACE INTO state VALUES (?1, ?2)"
        case .removeLeaf: "DELETE FROM state WHERE key = ?1"
        case .bucket: "SELECT entries FROM bucket WHERE place = ?1"
        case .setBucket: "INSERT OR REPLACE INTO bucket VALUES (?1, ?2, ?3)"
        case .removeBucket: "DELETE FROM bucket WHERE place = ?1"
        case .entryIndex: "SELECT idx FROM entry WHERE id_head = ?1 AND id = ?2"
        case .entries:
            "SELECT bytes, reads FROM entry WHERE idx >= ?1 AND idx < ?2 ORDER BY idx"
        case .insertEntry: "INSERT INTO entry VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)"
        case .lineageEntry: "SELECT id, height, bytes, receipt FROM entry WHERE idx = ?1"
        case .insertBlock: "INSERT INTO block VALUES (?1, ?2, ?3, ?4, ?5)"
        case .tile: "SELECT hashes FROM log_tile WHERE level = ?1 AND idx = ?2"
        case .setTile: "INSERT OR REPLACE INTO log_tile VALUES (?1, ?2, ?3)"
        case .addTotal:
            """
            INSERT INTO total VALUES (?1, ?2)
            ON CONFLICT (name) DO UPDATE SET value = value + excluded.value
            """

        case .bucketRoots: "SELECT place, root, length(entries) FROM bucket ORDER BY place"
        case .insertAccountEntry: "INSERT OR IGNORE INTO account_entry VALUES (?1, ?2)"
        case .deviceTotal: "SELECT wh, reads FROM device_total WHERE device = ?1"
        case .profileOwner: "SELECT account FROM profile_root WHERE root = ?1"
        case .addProfileRoot: "INSERT INTO profile_root VALUES (?1, ?2)"
        case .addOwned:
            """
            INSERT INTO lot_owner VALUES (?1, ?2, ?3, ?4, ?5, ?6)
            ON CONFLICT DO UPDATE SET lots = lots + ?6
            """
        case .takeOwned: "UPDATE lot_owner SET lots = lots + ?6 WHERE \(DirectSQL.ownedStretch)"
        case .forgetOwned: "DELETE FROM lot_owner WHERE \(DirectSQL.ownedStretch) AND lots = 0"
        case .addInStatus:
            """
            INSERT INTO lot_status VALUES (?1, ?2, ?3, ?4, ?5)
            ON CONFLICT DO UPDATE SET lots = lots + ?5
            """
        case .takeInStatus: "UPDATE lot_status SET lots = lots + ?5 WHERE \(DirectSQL.stretch)"
        case .forgetInStatus: "DELETE FROM lot_status WHERE \(DirectSQL.stretch) AND lots = 0"
        default: totalsText
        }
    }

    private var totalsText: String {
        switch self {
        case .addAccountSum:
            """
            INSERT INTO account_sum VALUES (?1, ?2, ?3, ?4)
            ON CONFLICT DO UPDATE SET value = value + ?4
            """
        case .forgetAccountSum:
            "DELETE FROM account_sum WHERE account = ?1 AND topic = ?2 AND key = ?3 AND value = 0"
        case .accountSums:
            """
            SELECT key, value FROM account_sum
            WHERE account = ?1 AND topic = ?2 AND key >= ?3 AND key < ?4 ORDER BY key
            """
        case .deviceSummaries: "SELECT * FROM device_summary WHERE device BETWEEN ?1 AND ?2"
        default: groupText
        }
    }

    private var groupText: String {
        let range: String = "SELECT key, value FROM state_group WHERE key BETWEEN ?1 AND ?2"
        return switch self {
        case .groupValue: "SELECT value FROM state_group WHERE key = ?1"
        case .lastGroup: range + " ORDER BY key DESC LIMIT 1"
        case .groupsUp: range + " ORDER BY key LIMIT ?3"
        case .groupsDown: range + " ORDER BY key DESC LIMIT ?3"
        case .setGroup:
            "INSERT INTO state_group VALUES (?1, ?2) ON CONFLICT DO UPDATE SET value = ?2"
        case .removeGroup: "DELETE FROM state_group WHERE key = ?1"
        default: historyText
        }
    }

    private var historyText: String {
        let readings: String = """
            SELECT slot, readings FROM reading_run
            WHERE layout = ?1 AND source = ?2 AND slot >= ?3 AND slot < ?4 AND devices & ?5
            """
        let later: String = "WHERE project = ?1 AND vintage = ?2 AND end > ?3"
        return switch self {
        case .readingRun:
            """
            SELECT rowid, devices, readings FROM reading_run
            WHERE layout = ?1 AND source = ?2 AND slot = ?3
            """
        case .firstReadingRun: readings + " ORDER BY slot LIMIT 1"
        case .lastReadingRun: readings + " ORDER BY slot DESC LIMIT 1"
        case .insertReadingRun: "INSERT INTO reading_run VALUES (?1, ?2, ?3, ?4, ?5)"
        case .setReadings: "UPDATE reading_run SET readings = ?5 WHERE rowid = ?1"
        case .setReadingsAndDevices:
            "UPDATE reading_run SET devices = ?4, readings = ?5 WHERE rowid = ?1"
        case .placementRun:
            "SELECT end, entry, placements FROM placement_run \(later) ORDER BY end LIMIT 1"
        case .countPlacementRuns:
            "SELECT count(*) FROM (SELECT 1 FROM placement_run \(later) AND end <= ?4 LIMIT ?5)"
        case .insertPlacementRun: "INSERT INTO placement_run VALUES (?1, ?2, ?3, ?4, ?5)"
        case .placementGroups:
            """
            SELECT end FROM placement_group \(later) AND end <= ?4
            AND device_group = ?5 AND devices & ?6
            """
        case .seriesOfGroup:
            """
            SELECT project, vintage FROM placement_group
            WHERE device_group = ?4 AND (project, vintage, end) > (?1, ?2, ?3) AND devices & ?5
            ORDER BY project, vintage, end LIMIT 1
            """
        case .insertPlacementGroup: "INSERT INTO placement_group VALUES (?4, ?1, ?2, ?3, ?5)"
        case .standingPlacements:
            """
            SELECT offset, length, entry, device, start \(ChainAccess.standing)
            ORDER BY offset LIMIT ?5
            """
        default: ""
        }
    }

    private static let ownedStretch =
        "owner = ?1 AND status = ?2 AND project = ?3 AND vintage = ?4 AND stretch = ?5"
    private static let stretch = "status = ?1 AND project = ?2 AND vintage = ?3 AND stretch = ?4"
}
