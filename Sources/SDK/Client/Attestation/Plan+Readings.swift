package import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Steps that issue recorded readings. Only the ledger knows which rows an approval covers, so
/// each function leaves out the entries that it would refuse, and returns the reasons.
extension Plan {
    /// Ends the reading of further entries.
    private struct NoRoom: Error {}

    /// - Parameters:
    ///   - devices: leaves out the entries without a waiting row of one of these.
    ///   - usesAllowance: whether the owner asks to issue unapproved energy as declared.
    package func mint(
        _ entries: [V1.DeferredEvidence], of devices: DeviceRanges? = nil,
        usesAllowance: Bool = false
    ) async throws -> [FailureReason] {
        var issuer: Signer = signer
        issuer.usesAllowance = usesAllowance
        return try await add(for: entries) { entry, recorded in
            let open: [Int] = entry.waitingRows?.flatMap(\.rows) ?? Array(recorded.rows.indices)
            let isWanted: Bool? = devices.map { devices in
                open.contains {
                    $0 < recorded.rows.count && devices.contains(recorded.rows[$0].device)
                }
            }
            guard isWanted != false else { return nil }
            return try await Self.mint(entry, of: entry.account, recorded, by: issuer)
        }
    }

    /// For readings that are released, or that an earlier step releases.
    package func mint(released entries: [V1.Review]) async throws -> [FailureReason] {
        try await add(for: entries) { try await Self.mint($0, of: $0.account, $1, by: signer) }
    }

    package func issue(_ entries: [V1.Verification]) async throws -> [FailureReason] {
        try await add(for: entries) { entry, recorded in
            Candidate(
                .issue(.with { $0.verification = entry.entry.rawValue }), reads: recorded.rows)
        }
    }

    /// Payments keep their own channel, by which proofs tell that energy is derived.
    private static func mint(
        _ entry: some EntryOfReadings, of owner: AccountID, _ recorded: RecordedEntry,
        by signer: Signer
    ) async throws -> Candidate {
        var action: ProtoMint = .init()
        action.evidence = entry.entry.rawValue
        if owner != signer.account { action.owner = owner.rawValue }
        return Candidate(
            .mint(action), reads: try await signer.boundRows(of: entry, recorded), by: signer,
            channel: recorded.channel == .paymentEvent ? .paymentEvent : nil)
    }

    private func add<Entry: EntryOfReadings>(
        for entries: [Entry], _ candidate: (Entry, RecordedEntry) async throws -> Candidate?
    ) async throws -> [FailureReason] {
        guard !isFull else { return [] }
        var reasons: [FailureReason] = []
        do {
            try await signer.client.forEachBatch(of: remaining(entries)) { batch in
                var candidates: [Candidate] = []
                for (entry, recorded) in batch {
                    if let one = try await candidate(entry, recorded) { candidates.append(one) }
                }
                try await add(whereAccepted: candidates) { reasons.append($1) }
                if isFull { throw NoRoom() }
            }
        } catch is NoRoom {
            // The next round has the rest.
        }
        return reasons
    }

    /// The entries that earlier rounds have passed over come last, or each round would try them.
    private func remaining<Entry: EntryOfReadings>(_ entries: [Entry]) -> [Entry] {
        let done: [LogIndex] = earlierActions.compactMap {
            switch $0 {
            case .mint(let action): action.evidence
            case .issue(let action): action.verification
            default: nil
            }
        }
        guard let latest = done.last else { return entries }
        let known: Set<LogIndex> = .init(done)
        let open: [Entry] = entries.filter { !known.contains($0.entry) }
        return open.filter { $0.entry > latest } + open.filter { $0.entry < latest }
    }
}
