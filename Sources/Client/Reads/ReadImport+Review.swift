import Intake
import Ledger
import Primitives
import Wire

/// Readings that are recorded now and become certificates when others have looked at them.
extension ReadImport {
    /// Most held entries of an account that are looked through.
    private static let heldLimit = 10_000
    /// Four columns of numbers: so many rows always fit into evidence (L22).
    private static let evidenceRows = 3_000

    static func isAboveExpected(_ refusal: [String: Any]) -> Bool {
        NodeClient.number(refusal["refusal"]) == UInt64(RefusalCode.aboveExpected.rawValue)
    }

    static func isAttested(_ refusal: [String: Any]) -> Bool {
        NodeClient.number(refusal["refusal"]) == UInt64(RefusalCode.deviceAssigned.rawValue)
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
        try await submit(apart: devices, as: .submitReads(action)) { report, recorded in
            if recorded.receipt.event("evidenceReviewed") != nil {
                report.hold(recorded.reads, recorded.receipt, for: .review)
            } else {
                passed.append(recorded)
            }
        }
        // Others were quicker, and the month is as expected now.
        for (whole, receipt) in passed {
            let review = try await ReadReview(receipt.index, signer.client)
            _ = try await review.mint(signer, channel: recorded.channel)
            report.accept(whole, receipt, isDeferred: false)
        }
    }

    /// “Already recorded” alone would let one believe that such rows are certificates.
    mutating func countKnownThatWait() async throws {
        guard !report.knownOfBatch.isEmpty else { return }
        let held = try await signer.client.all(
            "/v1/reviews?status=held&account=\(signer.account)", limit: ReadImport.heldLimit)
        let entries = held.compactMap { $0.number("entry") }.map { LogIndex($0) }
        report.countKnown(waitingIn: Set(entries))
    }

    /// Attestors compare each device's readings with their own.
    mutating func submitEvidence() async throws {
        var devices = ReadImport.byDevice(evidence)
        evidence = []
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

    /// Evidence that takes the place of other evidence, whichever devices it is of.
    mutating func submitCorrection(_ records: [Intake.ReadRecord]) async throws {
        for start in stride(from: 0, to: records.count, by: ReadImport.evidenceRows) {
            let part = Array(records[start...].prefix(ReadImport.evidenceRows))
            var isRecorded = false
            try await submit(apart: [part], as: .submitEvidence(try await evidenceAction())) {
                $0.hold($1.reads, $1.receipt, for: .attestors)
                isRecorded = true
            }
            if isRecorded { corrects = nil }
        }
    }

    private func evidenceAction() async throws -> ProtoSubmitEvidence {
        var action = ProtoSubmitEvidence()
        guard let corrects else { return action }
        action.corrects = corrects.rawValue
        action.corrected = ProtoReadColumns(
            try await VerifiedReads(corrects, signer.client).recorded)
        return action
    }

    private static func byDevice(_ records: [Intake.ReadRecord]) -> [[Intake.ReadRecord]] {
        Dictionary(grouping: records, by: \.externalID).sorted { $0.key < $1.key }.map(\.value)
    }
}
