import Intake
import Ledger
import Primitives
import Wire

/// Readings that are recorded now and become certificates when others have looked at them.
extension ReadImport {
    /// Most held entries of an account that are looked through.
    package static let heldLimit = 10_000
    /// Four columns of numbers: so many rows always fit into evidence (L22).
    static let evidenceRows = 3_000

    static func isAboveExpected(_ refusal: [String: Any]) -> Bool {
        NodeClient.number(refusal["refusal"]) == UInt64(RefusalCode.aboveExpected.rawValue)
    }

    static func isAttested(_ refusal: [String: Any]) -> Bool {
        NodeClient.number(refusal["refusal"]) == UInt64(RefusalCode.deviceAssigned.rawValue)
    }

    static func lacksStart(_ refusal: [String: Any]) -> Bool {
        NodeClient.number(refusal["refusal"]) == UInt64(RefusalCode.startMissing.rawValue)
    }

    /// A row of an attested device: known, at odds with what is recorded, or new evidence.
    mutating func takeAttested(_ record: Intake.ReadRecord, _ match: RecordedReads.Match?) {
        guard let match else { return evidence.append(record) }
        if match.isSame {
            report.recognise(record, match)
            hasKnownEvidence = true
        } else if let read = match.read, record.kind != .aggregate {
            report.refuse(record, insteadOfEvidence: read)
        } else {
            evidence.append(record)
        }
    }

    /// More than the sun explains: each device in an entry of its own, so that each is judged
    /// alone.
    mutating func submitExceptional() async throws {
        // A month is judged as a whole: with its other days recorded, it may be none any more.
        let again = exceptional
        exceptional = []
        try await submit(again)
        let devices = ReadImport.byDevice(exceptional)
        exceptional = []
        var action = ProtoSubmitReads()
        action.deferMint = true
        var passed: [Recorded] = []
        var failure: (any Error)?
        do {
            try await submit(apart: devices, as: .submitReads(action)) { report, recorded in
                if recorded.receipt.event("evidenceReviewed") != nil {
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

    /// “Already recorded” alone would let one believe that such rows are certificates.
    mutating func countKnownThatWait() async throws {
        guard !report.knownOfBatch.isEmpty else { return }
        let held = try await entries(of: "/v1/reviews?status=held")
        let open = hasKnownEvidence ? try await entries(of: "/v1/verifications?status=open") : []
        hasKnownEvidence = false
        report.countKnown(waitingIn: held, unattestedIn: open)
    }

    private func entries(of list: String) async throws -> Set<LogIndex> {
        let items = try await signer.client.all(
            "\(list)&account=\(signer.account)", limit: ReadImport.heldLimit)
        return Set(items.compactMap { $0.number("entry") }.map { LogIndex($0) })
    }

    /// Attestors compare each device's readings with their own.
    mutating func submitEvidence() async throws {
        defer { evidence = [] }
        if plan.isDryRun { return report.permit(whole(evidence).reads) }
        var devices = ReadImport.byDevice(evidence)
        // A device's next part goes on from the fraction that the one before has left.
        while !devices.isEmpty {
            let parts = devices.map { Array($0.prefix(ReadImport.evidenceRows)) }
            try await submit(apart: parts, as: .submitEvidence(ProtoSubmitEvidence())) {
                $0.hold($1.reads, $1.receipt, for: .attestors)
            }
            devices = devices.map { Array($0.dropFirst(ReadImport.evidenceRows)) }
                .filter { !$0.isEmpty }
        }
    }

    static func byDevice(_ records: [Intake.ReadRecord]) -> [[Intake.ReadRecord]] {
        Dictionary(grouping: records, by: \.externalID).sorted { $0.key < $1.key }.map(\.value)
    }
}
