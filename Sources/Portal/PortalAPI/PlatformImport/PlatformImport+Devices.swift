import Client
import Intake
import Ledger
import Localization
import PortalImports
import Primitives
import Wire

extension PlatformImport {
    /// - Parameter owner: nil in a preview if the account does not exist yet.
    func moveDevices(
        _ indices: [Int], to owner: AccountID?, _ directory: PlatformDirectory,
        _ reports: inout [Report]
    )
        async throws
    {
        var rows: [(index: Int, row: DeviceRow)] = []
        for batch in indices.batched(upTo: DeviceImport.batchSize) {
            rows += try await checked(batch, of: owner, directory, &reports)
        }
        guard let owner, !isPreview, !rows.isEmpty else { return }
        let signer: Signer = signer(for: owner)
        let byLine: [Int: Int] = rows.reduce(into: [:]) { $0[$1.row.line] = $1.index }
        do {
            try await KeptProfiles.deliverEarlier(signer)
            // Known rows go along, so that they do not count as twins of the others.
            for outcome in try await directory.register(
                rows.map(\.row), by: signer, channel: .csv, acceptsDoubts: acceptsDoubts)
            {
                // A device that has moved may have been changed since.
                guard let index = byLine[outcome.line], reports[index].named == nil
                else { continue }
                reports[index].problem = outcome.refusal?.problem
                reports[index].named = outcome.device.flatMap { id in
                    outcome.nameHash.map { NamedDevice(id: id, owner: owner, hash: $0) }
                }
            }
        } catch ClientFailure.refused(let reason) {
            for (index, _) in rows where reports[index].named == nil {
                reports[index].problem = ImportProblem(reason)
            }
        }
        let moved: [(NamedDevice, ExportedDevice)] = rows.compactMap { index, _ in
            reports[index].named.map { ($0, export.devices[index]) }
        }
        try await store.remember(moved.map { ($0, $1.former) })
        try await store.advance(deltaStarts: moved.reduce(into: [:]) { $0[$1.0.id] = $1.1.lastEnd })
    }

    /// The rows that pass the checks before signing, with their boundaries.
    private func checked(
        _ indices: [Int], of owner: AccountID?, _ directory: PlatformDirectory,
        _ reports: inout [Report]
    )
        async throws -> [(index: Int, row: DeviceRow)]
    {
        let names: [ExternalID] = indices.compactMap {
            try? export.devices[$0].row.get().externalID
        }
        let known: [ExternalID: NamedDevice] =
            if let owner { try await directory.devices(names, of: owner) } else { [:] }
        let records: [DeviceID: V1.Device] = try await client.devices(known.values.map(\.id))
        let earlier: [UInt64: DeviceID] = try await store.devices(
            platformIDs: indices.map { export.devices[$0].id })
        return indices.compactMap { index in
            let device: ExportedDevice = export.devices[index]
            switch device.row {
            case .failure(let problem):
                reports[index].problem = ImportProblem(Phrase(verbatim: problem.description))
                return nil
            case .success(var row):
                row.countsFrom = device.boundary?.rawValue ?? 0
                let named: NamedDevice? = known[row.externalID]
                reports[index].problem = problem(
                    with: row, named.flatMap { records[$0.id] }, movedAs: earlier[device.id])
                guard reports[index].problem == nil else { return nil }
                reports[index].named = named
                return (index, row)
            }
        }
    }

    private func problem(with row: DeviceRow, _ existing: V1.Device?, movedAs earlier: DeviceID?)
        -> ImportProblem?
    {
        if let earlier, earlier != existing?.id {
            return ImportProblem(
                Phrase(verbatim: "It has already moved as \(earlier), with another name or owner."))
        }
        if let existing {
            guard existing.countsFrom?.rawValue ?? 0 < row.countsFrom else { return nil }
            return ImportProblem(
                Phrase(
                    verbatim: "\(existing.id) counts from before \(Timestamp(row.countsFrom)), "
                        + "until when the platform certified it. Withdraw its readings up to then.")
            )
        }
        guard LedgerLimits.capacityWatts.contains(row.details.capacityWatts) else {
            return ImportProblem(FailureReason(.capacityOutOfRange))
        }
        return acceptsDoubts || row.doubts.isEmpty
            ? nil : ImportProblem(Phrase(sentences: row.doubts), remedy: .acceptDoubts)
    }
}
