package import Ledger
import LedgerSchema
import Localization
package import Primitives
package import Wire

/// Withdraws rows of an entry: all of its rows travel again, as the ledger recorded them.
package struct ReadWithdrawal {
    let entry: LogIndex
    package let recorded: [ReadRow]
    /// The entries that placed rows which had waited.
    private var laterMints: [V1.LaterMint] = []

    package init(_ entry: LogIndex, _ client: NodeClient) async throws {
        self.entry = entry
        recorded = try await client.readings(recordedBy: entry)
        guard !recorded.isEmpty else {
            throw ClientFailure.refused(
                Phrase("Entry {entry} recorded no readings.", ["entry": entry.description]))
        }
    }

    /// The rows of a submission under the entry that placed their energy: its mint, if it was
    /// deferred.
    package init(placedFor entry: LogIndex, _ client: NodeClient) async throws {
        let evidence = try await client.find(.deferredEvidence(entry))
        try await self.init(evidence?.mintedByEntry ?? entry, client)
        laterMints = evidence?.laterMints ?? []
    }

    /// The rows by the entry that the ledger withdraws them from, ascending.
    func parts(of rows: [Int]) -> [ProtoPlacedRows] {
        var placing: [Int: LogIndex] = [:]
        for mint in laterMints {
            for row in (mint.rows ?? []).flatMap(\.rows) { placing[row] = mint.entry }
        }
        let groups = Dictionary(grouping: rows.sorted()) { placing[$0] ?? entry }
        return groups.sorted { $0.key < $1.key }.map { entry, rows in
            var part: ProtoPlacedRows = ProtoPlacedRows()
            part.entry = entry.rawValue
            part.rows = rows.map { UInt32(truncatingIfNeeded: $0) }
            return part
        }
    }

    /// - Parameter rows: ascending, from 0; nil for all.
    func submit(
        rows: [Int]?, _ signer: Signer, channel: ProtoChannel
    ) async throws -> FinalReceipt {
        try await signer.submit(
            .withdrawReads(action(forRows: rows)), reads: recorded, channel: channel)
    }

    /// - Parameter rows: ascending, from 0; nil for all.
    package func action(forRows rows: [Int]?) -> ProtoWithdrawReads {
        let placed: [ProtoPlacedRows] = parts(of: rows ?? Array(recorded.indices))
        var action = ProtoWithdrawReads()
        action.entry = placed.first?.entry ?? entry.rawValue
        if rows != nil || placed.count > 1 { action.rows = placed.first?.rows ?? [] }
        action.later = Array(placed.dropFirst())
        return action
    }
}

extension ReadRow {
    init(_ reading: V1.Reading) {
        self.init(
            device: reading.device, start: reading.start, end: reading.end,
            energy: WattHours(reading.wattHours), kind: reading.kind)
    }
}
