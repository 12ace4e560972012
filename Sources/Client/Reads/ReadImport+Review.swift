import Intake
import Ledger
import Primitives
import Wire

/// Readings that are recorded now and become certificates when others have looked at them.
extension ReadImport {
    /// Most held entries of an account that are looked through.
    private static let heldLimit = 10_000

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
        let devices = Dictionary(grouping: exceptional, by: \.externalID)
        exceptional = []
        var action = ProtoSubmitReads()
        action.deferMint = true
        for (_, records) in devices.sorted(by: { $0.key < $1.key }) {
            guard let (whole, receipt) = try await submit(records, as: .submitReads(action))
            else { continue }
            guard receipt.event("evidenceReviewed") == nil else {
                report.hold(whole, receipt, for: .review)
                continue
            }
            // Others were quicker, and the month is as expected now.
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
        let devices = Dictionary(grouping: evidence, by: \.externalID)
        evidence = []
        for (_, records) in devices.sorted(by: { $0.key < $1.key }) {
            try await submitEvidence(records)
        }
    }

    mutating func submitEvidence(_ records: [Intake.ReadRecord]) async throws {
        // Four columns of numbers: so many rows always fit (L22).
        for start in stride(from: 0, to: records.count, by: 3_000) {
            let part = Array(records[start..<min(start + 3_000, records.count)])
            let action = try await evidenceAction()
            if let (whole, receipt) = try await submit(part, as: .submitEvidence(action)) {
                report.hold(whole, receipt, for: .attestors)
                corrects = nil
            }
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

    /// Sends all records in one transaction, again without those that are refused.
    ///
    /// - Returns: nil where none is left.
    private mutating func submit(
        _ records: [Intake.ReadRecord], as action: ProtoTransactionBody.OneOf_Action
    ) async throws -> (reads: [WholeRead], receipt: FinalReceipt)? {
        var records = records
        while !records.isEmpty {
            try await carryFile.settle(signer.client)
            let (whole, carries) = whole(records)
            do {
                let receipt = try await signer.submit(
                    action, reads: try rows(whole), channel: recorded.channel, itemsOf: "reads"
                ) { try carryFile.expect(carries, after: $0) }
                try carryFile.save(carries)
                return (whole, receipt)
            } catch let refused as ItemRefused where refused.index < whole.count {
                let record = whole[refused.index].record
                report.refuse(
                    record.line, record.externalID,
                    "line \(record.line), \(record.externalID): \(refused.reason)")
                records.removeAll { $0.place == record.place }
            }
        }
        return nil
    }
}
