package import Client
import GRDB
package import Intake
import PortalCore
import Primitives

/// A period for which the ledger does not have the source's value. It is listed until a later
/// attempt succeeds or the owner acknowledges it.
package struct Finding: Codable, Sendable, FetchableRecord, PersistableRecord {
    static let databaseTableName: String = "finding"
    /// It is tried again daily for this long.
    package static let retryDays: UInt64 = 35

    let connection: Int64
    package let device: DeviceWindow.Device
    let start: UInt64
    let finish: UInt64
    package let wattHours: UInt64
    /// The energy that stays on the ledger; nil if the period was refused.
    package let recorded: UInt64?
    package let problem: ImportProblem
    var found: UInt64
    var due: UInt64?
    /// Whether it is never tried again, because its value is in doubt or its site was unlinked.
    var isFinal: Bool = false

    package var window: DeviceWindow {
        DeviceWindow(device, start: Timestamp(start), end: Timestamp(finish), wattHours: wattHours)
    }
}

extension PortalStore {
    func findings(of connection: Int64, where condition: SQL) async throws -> [Finding] {
        try await read("SELECT * FROM finding WHERE connection = \(connection) AND \(condition)") {
            try Finding(row: $0)
        }
    }

    /// Replaces the findings of some windows. New ones raise one notice a day.
    func save(_ outcomes: [DeviceWindow: WindowRecorder.Outcome], of connection: Connection)
        async throws
    {
        let now: UInt64 = clock.seconds
        let day: UInt64 = Timestamp.secondsPerDay
        try await queue.write { db in
            let remove: Statement = try db.cachedStatement(
                sql: """
                    DELETE FROM finding WHERE connection = ? AND deviceNumber = ? AND start = ?
                    RETURNING found
                    """)
            var kinds: Set<NoticeKind> = []
            for (window, outcome) in outcomes {
                let earlier: UInt64? = try UInt64.fetchAll(
                    remove,
                    arguments: [connection.id, window.device.number, window.start.rawValue]
                ).first
                guard let (problem, recorded, isFinal) = outcome.difference else { continue }
                let found: UInt64 = earlier ?? now
                try Finding(
                    connection: connection.id, device: window.device, start: window.start.rawValue,
                    finish: window.end.rawValue, wattHours: window.wattHours, recorded: recorded,
                    problem: problem, found: found,
                    due: !isFinal && now < found + Finding.retryDays * day ? now + day : nil,
                    isFinal: isFinal
                ).insert(db)
                if earlier == nil {
                    kinds.insert(recorded == nil ? .sourceRefused : .sourceDiffers)
                }
            }
            for kind in kinds {
                try Self.add(connection.notice(kind, cause: "\(now / day)", at: Timestamp(now)), db)
            }
        }
    }
}

extension WindowRecorder.Outcome {
    var difference: (problem: ImportProblem, recorded: UInt64?, isFinal: Bool)? {
        switch self {
        case .recorded, .covered: nil
        case .refused(let problem, let recorded): (problem, recorded, false)
        case .kept(let doubt, let recorded): (ImportProblem(doubt), recorded, true)
        }
    }
}
