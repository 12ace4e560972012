import Intake
import Ledger
import Localization
import Primitives

/// Divides a file among the accounts that own its devices. Most files have one.
extension ReadImport {
    /// The readable rows of registered devices; the others are reported.
    mutating func ofKnownDevices(_ items: [ReadRows.Item]) async throws -> [Intake.ReadRecord] {
        var records: [Intake.ReadRecord] = []
        try await recorded.resolve(items.compactMap { try? $0.get().externalID })
        for item in items {
            switch item {
            case .failure(let problem): report.refuse(nil, RefusedRow(problem))
            case .success(let record):
                if let placed = try await recorded.placed(record) {
                    if try await admits(placed) { records.append(placed) }
                } else if let problem = recorded.unclearOwners[record.externalID] {
                    report.refuse(record, problem, cause: .unclearClient)
                } else {
                    report.refuse(record, Self.unknown(record.externalID), cause: .unknownDevice)
                }
            }
        }
        return records
    }

    private static func unknown(_ id: ExternalID) -> ImportProblem {
        let isNumber = DeviceNaming.number(in: id.text) != nil
        return ImportProblem(
            Phrase("No device with this ID is registered."),
            isNumber ? Phrase("Use the name that you registered it with, not its number.") : nil)
    }

    /// Each owner's rows in the file's order, as many at a time as a transaction takes.
    func byOwner(_ records: [Intake.ReadRecord]) -> [(AccountID, [Intake.ReadRecord])] {
        guard recorded.clients != nil else { return [(signer.account, records)] }
        let owners = Dictionary(grouping: records) { recorded.knownOwner($0.externalID) }
        return owners.sorted { $0.key < $1.key }.flatMap { owner, rows in
            stride(from: 0, to: rows.count, by: LedgerLimits.readsPerTransaction).map {
                (owner, Array(rows[$0...].prefix(LedgerLimits.readsPerTransaction)))
            }
        }
    }

    /// Signs for another account with the same keys, and continues from that account's fractions.
    mutating func act(for account: AccountID) async throws {
        guard account != signer.account else { return }
        signer.account = account
        try await openCarryFile()
    }

    mutating func openCarryFile() async throws {
        try carryFile?.close()
        carryFile = nil
        guard let path = carryPath?(signer.account) else { return }
        carryFile = try await CarryFile(
            path: path, network: try await signer.genesis().hash, signer.client)
    }

    /// Reports a row that the node's dry run would wrongly accept.
    mutating func admits(_ record: Intake.ReadRecord) async throws -> Bool {
        if let until = try await recorded.device(record.externalID)?.meterClaimedUntil,
            record.start ?? record.end < until
        {
            let detail = Phrase("Another device had its meter until {time}.", ["time": until])
            report.refuse(record, RefusedRow(record, .claimedElsewhere, detail))
            return false
        }
        guard plan.isDeferred, record.start == nil else { return true }
        report.refuse(record, RefusedRow(record, .deferredWindowOpen))
        return false
    }
}
