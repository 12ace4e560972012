package import Intake
package import Localization
package import Primitives

/// The result of one row of a ``DeviceImport``.
package struct DeviceOutcome: Sendable {
    /// The effect on the ledger.
    package enum Status: Equatable, Sendable {
        case registered, known, updated
        case refused(ImportProblem)
    }

    package let line: Int
    /// Nil if the row cannot be read.
    package let row: DeviceRow?
    package let status: Status
    package var device: DeviceID?
    /// The hash of the device's name on the ledger.
    package var nameHash: Digest?
    package var entry: LogIndex?
    /// The differences that an update removed.
    package var changes: [Phrase] = []
    /// Set if the status is `refused`.
    package var refusal: RefusedRow?
}

extension ClientDirectory {
    package mutating func prepare(for rows: [DeviceRow]) async throws {
        try await prepare(for: rows.filter { ($0.client ?? "").isEmpty }.map(\.externalID))
    }

    /// The owner of a row's device. A new device in a table without clients is the aggregator's.
    ///
    /// - Throws: ``Intake/ImportProblem``.
    package mutating func owner(of row: DeviceRow) async throws -> AccountID {
        var id = row.externalID
        id.client = row.client ?? ""
        if let owner = try await owner(of: id) { return owner }
        guard row.client == nil else {
            throw ImportProblem(
                Phrase("The row names no client. For a device of your own, write your own account.")
            )
        }
        return members[0].id
    }
}
