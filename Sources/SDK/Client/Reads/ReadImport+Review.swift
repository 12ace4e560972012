import Intake
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Readings that are recorded now and become certificates when others have looked at them.
extension ReadImport {
    /// Four columns of numbers: so many rows always fit into evidence (L22).
    static let evidenceRows = 3_000

    /// A row of an attested device: known, at odds with what is recorded, or new evidence.
    mutating func takeAttested(
        _ record: Intake.ReadRecord, _ match: RecordedReads.Match?, _ aside: inout SetAside
    ) {
        guard let match else { return aside.evidence.append(record) }
        if match.isSame {
            report.recognise(record, match)
            report.hasKnownEvidence = true
        } else if let read = match.read, record.kind != .aggregate {
            report.refuse(record, RefusedRow(record, insteadOfEvidence: read))
        } else {
            aside.evidence.append(record)
        }
    }

    /// More than the sun explains: each device in an entry of its own, so that each is judged
    /// alone.
    mutating func submitExceptional(_ aside: inout SetAside) async throws {
        // A month is judged as a whole: with its other days recorded, it may be none any more.
        let again = aside.exceptional
        aside.exceptional = []
        try await submitOrdinary(again, &aside)
        let devices = ReadImport.byDevice(aside.exceptional)
        aside.exceptional = []
        var action = ProtoSubmitReads()
        action.deferMint = true
        var passed: [Recorded] = []
        var failure: (any Error)?
        do {
            try await submit(apart: devices, as: .submitReads(action), &aside) { report, recorded in
                if recorded.receipt.events.first(V1.EvidenceReviewed.self) != nil {
                    report.hold(recorded.reads, recorded.receipt, for: .review)
                } else {
                    passed.append(recorded)
                }
            }
        } catch {
            // The next import would know the rows that passed, and not mint them.
            failure = error
        }
        // Others were quicker, and the month is as expected now.
        for (whole, receipt) in passed {
            let review = try await ReadReview(receipt.index, signer.client)
            _ = try await review.mint(signer, channel: recorded.channel)
            report.accept(whole, receipt, isDeferred: false)
        }
        if let failure { throw failure }
    }

    /// A dry run leaves out the rows that need a review, but once held they count towards the
    /// ceilings. So they are tried again in the order in which they would be recorded.
    mutating func previewExceptional(_ aside: inout SetAside) async throws {
        let reads = whole(aside.exceptional).reads
        aside.exceptional = []
        guard !reads.isEmpty else { return }
        let earlier: [WholeRead] = permitted(before: reads, aside)
        let all = try rows(earlier + reads)
        let (client, account) = (signer.client, signer.account)
        let ordinary = try await client.refusedRows(all, account: account)
        let deferred = try await client.refusedRows(all, account: account, isDeferred: true)
        let refusals = Dictionary(ordinary.map { ($0.row, $0) }) { $1 }
        let final = Dictionary(deferred.map { ($0.row, $0) }) { $1 }
        for (index, read) in zip(earlier.count..., reads) {
            guard !aside.stops(read.record) else { continue }
            if let refusal = refusals[index] {
                aside.refuse(read.record, RefusedRow(read.record, final[index] ?? refusal), &report)
            } else {
                try await permit([read])
            }
        }
    }

    /// “Already recorded” alone would let one believe that such rows are certificates.
    mutating func countKnownThatWait() async throws {
        guard !report.knownOfBatch.isEmpty else { return }
        let (client, account) = (signer.client, signer.account)
        let held = try await pendingEntries.entries(of: account, awaiting: .review, client)
        let open =
            report.hasKnownEvidence
            ? try await pendingEntries.entries(of: account, awaiting: .attestors, client) : []
        report.hasKnownEvidence = false
        report.countKnown(waitingIn: held, unattestedIn: open)
    }

    /// Attestors compare each device's readings with their own.
    mutating func submitEvidence(_ aside: inout SetAside) async throws {
        if plan.isDryRun { return try await previewEvidence(&aside) }
        var devices = ReadImport.byDevice(aside.evidence)
        // A device's next part goes on from the fraction that the one before has left.
        while !devices.isEmpty {
            let parts = devices.map { Array($0.prefix(ReadImport.evidenceRows)) }
            try await submit(
                apart: plan.groupsEvidence ? grouped(parts, by: aside.assignments) : parts,
                as: .submitEvidence(ProtoSubmitEvidence()), &aside
            ) {
                $0.hold($1.reads, $1.receipt, for: .attestors)
            }
            devices = devices.map {
                $0.dropFirst(ReadImport.evidenceRows).filter { !aside.stops($0) }
            }
            .filter { !$0.isEmpty }
        }
    }

    /// The first dry run has only found that these rows are of attested devices. Their counters may
    /// continue from accepted rows of the time before the attestation.
    private mutating func previewEvidence(_ aside: inout SetAside) async throws {
        let reads: [WholeRead] = whole(aside.evidence).reads
        guard !reads.isEmpty else { return }
        let earlier: [WholeRead] = permitted(before: reads, aside)
        let refused: [V1.RefusedRow] = try await signer.client.refusedEvidence(
            try rows(earlier + reads), account: signer.account)
        let refusals: [Int: V1.RefusedRow] = .init(refused.map { ($0.row, $0) }) { $1 }
        var accepted: [WholeRead] = []
        for (index, read) in zip(earlier.count..., reads) {
            guard !aside.stops(read.record) else { continue }
            if let refusal = refusals[index] {
                aside.refuse(read.record, RefusedRow(read.record, refusal), &report)
            } else {
                accepted.append(read)
            }
        }
        try await permit(accepted, as: .acceptableForAttestors)
    }

    /// The rows of the same devices that the dry run has accepted. The node does not have them.
    private func permitted(before reads: [WholeRead], _ aside: SetAside) -> [WholeRead] {
        let devices: Set<ExternalID> = .init(reads.map(\.record.externalID))
        return whole(aside.permitted.filter { devices.contains($0.externalID) }).reads
    }

    /// Joins the rows of devices that are in the same project, as far as an entry takes them.
    private func grouped(_ devices: [[Intake.ReadRecord]], by assignments: [ExternalID: String])
        -> [[Intake.ReadRecord]]
    {
        var groups: [[Intake.ReadRecord]] = []
        var latest: [String?: Int] = [:]
        for rows in devices {
            let project = assignments[rows[0].externalID]
            if let place = latest[project],
                groups[place].count + rows.count <= ReadImport.evidenceRows
            {
                groups[place] += rows
            } else {
                latest[project] = groups.count
                groups.append(rows)
            }
        }
        return groups
    }

    static func byDevice(_ records: [Intake.ReadRecord]) -> [[Intake.ReadRecord]] {
        Dictionary(grouping: records, by: \.externalID).sorted { $0.key < $1.key }.map(\.value)
    }
}
