package import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// A reviewer's decisions. One number names papers, a company's case or held readings.
extension Business {
    func approve(_ input: inout RequestReader) async throws -> Outcome {
        let number: LogIndex = try input.subject(.document)
        if let held = try await client.find(.review(number)) {
            return try await decide(held, .release, &input)
        }
        let header: V1.DocumentHeader = try await header(number)
        var review: ProtoReviewDocument = ProtoReviewDocument()
        review.document = number.rawValue
        review.revoke = input.flag(.revoke) ?? false
        let seen: Digest? = input.optional(.commitment, Phrase("Enter 64 hexadecimal digits.")) {
            Digest(hex: $0)
        }
        if !review.revoke { review.commitment = Data((seen ?? header.commitment).bytes) }
        let terms: ApprovalTerms = ApprovalTerms(&input)
        let chosen: DeviceRanges? = input.devices()
        let declined: DeviceRanges? = try await declinedBeside(&input, in: header)
        let note: String = input.words(.note, isRequired: declined != nil)
        try input.invalid.check()
        if seen == nil, !review.revoke { try await requireSeen(header, &input) }
        let fields: [String: String] = ["note": note, "declined": declined?.text ?? ""]
        let reason: AnyAction? = note.isEmpty ? nil : try await reply(fields, [], to: number)
        let approval: Phrase =
            chosen.map { Phrase("Approved: {devices}.", ["devices": $0.text]) }
            ?? Phrase("The papers are approved.")
        var sentences: [Phrase] = [review.revoke ? Phrase("The approval is revoked.") : approval]
        if header.kind == .evidence {
            let devices: [V1.Device] = try await devices(
                of: header, among: chosen, revokes: review.revoke)
            let named: DeviceRanges? = review.revoke ? nil : try await document(number).devices()
            let steps: [ProtoReviewDocument] = actions(
                like: review, on: terms, for: devices, named: named)
            sentences += try await Signer.repeatable(if: !review.revoke) {
                try await submit(inTurn: steps.map { .reviewDocument($0) })
                return review.revoke ? [] : try await issueWaiting(of: devices, header.author)
            }
        } else {
            review.firstDay = terms.firstDay?.rawValue ?? 0
            review.checkedMeters = terms.checksMeters ?? false
            review.account = try await company(in: header, revokes: review.revoke).rawValue
            try await submit(.reviewDocument(review))
        }
        if let reason { try await submit(reason) }
        if let declined {
            sentences.append(Phrase("Declined: {devices}.", ["devices": declined.text]))
        }
        return Outcome(number: number, message: Phrase(sentences: sentences))
    }

    /// Devices that the papers do not name are approved as a part of their product line.
    private func actions(
        like review: ProtoReviewDocument, on terms: ApprovalTerms, for devices: [V1.Device],
        named: DeviceRanges?
    ) -> [ProtoReviewDocument] {
        guard let named else {
            return terms.actions(like: review, for: devices, by: account)
        }
        let later: [V1.Device] = devices.filter { !named.contains($0.id) }
        var ofLine: ProtoReviewDocument = review
        ofLine.seenBefore = later.reduce(0) { max($0, $1.entry.rawValue + 1) }
        return terms.actions(like: ofLine, for: later, by: account)
            + terms.actions(
                like: review, for: devices.filter { named.contains($0.id) }, by: account)
    }

    /// The Wh that an approval would issue; nil if that cannot be known beforehand.
    package func wattHours(
        issuedByApproving devices: [V1.Device], on papers: OpenedDocument, from day: Timestamp?
    ) async throws -> UInt64? {
        var review: ProtoReviewDocument = .init()
        review.document = papers.header.number.rawValue
        review.commitment = Data(papers.header.commitment.bytes)
        let approvals: [ProtoReviewDocument] = actions(
            like: review, on: ApprovalTerms(firstDay: day), for: devices.sorted { $0.id < $1.id },
            named: papers.devices())
        return try await client.survey.wattHours(
            issuedBy: approvals, of: papers.header.author, reviewer: account)
    }

    /// An owner can replace papers under their number, after the reviewer has read them.
    private func requireSeen(_ papers: V1.DocumentHeader, _ input: inout RequestReader) async throws
    {
        guard papers.entry != papers.number, input.flag(.confirmed) != true,
            let effects = try await consequences(ofApproving: &input)
        else { return }
        throw InvalidRequest([
            .confirmed: Phrase(sentences: [Phrase("The owner has revised these papers."), effects])
        ])
    }

    /// The unapproved devices that an approval of the others declines; nil if there are none.
    private func declinedBeside(_ input: inout RequestReader, in papers: V1.DocumentHeader)
        async throws -> DeviceRanges?
    {
        guard input.flag(.declineOthers) == true, input.flag(.revoke) != true,
            papers.kind == .evidence, let chosen = input.devices()
        else { return nil }
        let others: [V1.Device] = try await devices(of: papers, among: nil, revokes: false)
            .filter { !chosen.contains($0.id) && $0.review?.document != papers.number }
        return others.isEmpty ? nil : DeviceRanges(others.map(\.id))
    }

    /// Declining papers changes nothing on the ledger: their energy goes on waiting.
    func reject(_ input: inout RequestReader) async throws -> Outcome {
        let number: LogIndex = try input.subject(.document)
        input.require(.note)
        if let held = try await client.find(.review(number)) {
            return try await decide(held, .free, &input)
        }
        let note: String = input.words(.note, isRequired: true)
        let chosen: DeviceRanges? = input.devices()
        try input.invalid.check()
        let header: V1.DocumentHeader = try await header(number)
        guard header.author != account, [.evidence, .case].contains(header.kind) else {
            throw ClientFailure.refused(
                Phrase("Only papers that were sent to you can be declined."))
        }
        let devices: DeviceRanges? =
            header.kind == .evidence ? try await unapproved(in: header, among: chosen) : nil
        try await submit(reply(["note": note, "declined": devices?.text ?? ""], [], to: number))
        let message: Phrase? = devices.map { Phrase("Declined: {devices}.", ["devices": $0.text]) }
        return Outcome(number: number, message: message ?? Phrase("The papers are declined."))
    }

    private func unapproved(in papers: V1.DocumentHeader, among chosen: DeviceRanges?) async throws
        -> DeviceRanges
    {
        let open: [V1.Device] = try await devices(of: papers, among: chosen, revokes: false)
            .filter { $0.review?.document != papers.number }
        guard !open.isEmpty else {
            throw ClientFailure.refused(
                Phrase("These devices are approved. Revoke the approval first."))
        }
        return DeviceRanges(open.map(\.id))
    }

    func consequences(ofRejecting input: inout RequestReader) async throws -> Phrase? {
        guard let header = try await client.find(.document(input.subject(.document))),
            header.kind == .evidence
        else { return nil }
        let devices: DeviceRanges = try await unapproved(in: header, among: input.devices())
        return Phrase("You decline {devices}.", ["devices": devices.text])
    }

    private func company(in header: V1.DocumentHeader, revokes: Bool) async throws -> AccountID {
        let parties: [AccountID] = ([header.author] + header.readers).filter { $0 != account }
        let approved: [AccountID] =
            try await revokes
            ? client.accounts(parties).filter { $1.review?.document == header.number }.map(\.key)
            : []
        return (approved + parties).first ?? account
    }

    // MARK: Devices

    /// A revocation reads the ledger only, since the papers may be erased or another's.
    ///
    /// - Returns: at least one, ascending.
    private func devices(of header: V1.DocumentHeader, among chosen: DeviceRanges?, revokes: Bool)
        async throws -> [V1.Device]
    {
        var covered: DeviceRanges? =
            if revokes {
                try await client.survey.approved(of: header.author, on: header.number)
            } else {
                try await document(header.number).devices()
            }
        // A product line's further devices must be named, since more can come at any time.
        if !revokes, let chosen, let named = covered, chosen.removing(named).count > 0 {
            covered = try await self.devices(in: thread(header.number))
        }
        var devices: [V1.Device] = []
        if let covered {
            devices = try await client.devices(covered.devices).values.sorted { $0.id < $1.id }
        }
        guard !devices.isEmpty else {
            throw ClientFailure.refused(Phrase("This document covers no devices."))
        }
        guard let chosen else { return devices }
        if let other = chosen.removing(DeviceRanges(devices.map(\.id))).devices.first(where: { _ in
            true
        }) {
            throw InvalidRequest([
                .devices: Phrase("The papers do not cover {id}.", ["id": other.description])
            ])
        }
        return devices.filter { chosen.contains($0.id) }
    }

    /// Names the devices of an approval, and the energy that waits for it.
    func consequences(ofApproving input: inout RequestReader) async throws -> Phrase? {
        let number: LogIndex = try input.subject(.document)
        guard let header = try await client.find(.document(number)), header.kind == .evidence,
            input.flag(.revoke) != true
        else { return nil }
        let devices: [V1.Device] = try await devices(
            of: header, among: input.devices(), revokes: false)
        let watts: UInt64 = devices.reduce(0) { $0 + $1.capacityWatts }
        let waiting: UInt64 = devices.reduce(0) { $0 + ($1.waitingWattHours ?? 0) }
        let terms: ApprovalTerms = .init(&input)
        try input.invalid.check()
        let issued: UInt64? = try await wattHours(
            issuedByApproving: devices, on: document(number), from: terms.firstDay)
        let approval: Phrase = Phrase(
            "You approve {count} device of {name}, with {capacity} kW: {devices}.",
            plural: "You approve {count} devices of {name}, with {capacity} kW: {devices}.",
            count: devices.count,
            [
                "name": PhraseValue.user(try await client.get(.account(header.author)).name),
                "capacity": PhraseValue.number(watts.thousandth),
                "devices": DeviceRanges(devices.map(\.id)).text,
            ])
        let publicity: Phrase = Phrase("An approval is public and names your company.")
        let decline: Phrase? = try await declinedBeside(&input, in: header).map {
            Phrase("You decline {devices}.", ["devices": $0.text])
        }
        return Phrase(
            sentences: [approval] + Self.sentences(issuing: issued, of: waiting)
                + [publicity, decline].compactMap(\.self))
    }

    private static func sentences(issuing issued: UInt64?, of waiting: UInt64) -> [Phrase] {
        guard let issued else {
            let bound = Phrase(
                "Up to {energy} kWh that wait are issued, and only a recall can take them back.",
                ["energy": PhraseValue.number(waiting.thousandth)])
            return waiting > 0 ? [bound] : []
        }
        let left: UInt64 = waiting - min(waiting, issued)
        let issue = Phrase(
            "{energy} kWh are issued, and only a recall can take them back.",
            ["energy": PhraseValue.number(issued.thousandth)])
        return (issued > 0 ? [issue] : []) + (left > 0 ? [stillWaiting(left)] : [])
    }

    private static func stillWaiting(_ wattHours: UInt64) -> Phrase {
        Phrase(
            "{energy} kWh still wait, for instance because they precede the first day.",
            ["energy": PhraseValue.number(wattHours.thousandth)])
    }

    /// Issues the rows that the approval covers. The ledger lists what is left, so an interrupted
    /// approval can be repeated.
    private func issueWaiting(of devices: [V1.Device], _ owner: AccountID) async throws -> [Phrase]
    {
        // Released readings do not count as waiting on their device.
        guard devices.contains(where: { $0.wattHours > 0 }) else { return [] }
        let sentences: [Phrase] = try await issueWaiting(of: Set(devices.map(\.id)), ownedBy: owner)
        let left: UInt64 = try await client.survey.sums(of: DeviceRanges(devices.map(\.id)))
            .waitingWattHours
        return left > 0 ? sentences + [Self.stillWaiting(left)] : sentences
    }

    /// - Returns: a sentence about the issued energy, and one about an unusual refusal.
    func issueWaiting(of devices: Set<DeviceID>, ownedBy owner: AccountID) async throws -> [Phrase]
    {
        let entries: [V1.DeferredEvidence] = try await client.readingsToMint(of: owner).ready.filter
        { $0.openToOthers == true }
        var issued: UInt64 = 0
        var failure: FailureReason?
        try await signer.mint(entries, of: devices, channel: channel) { _, result in
            switch result {
            case .done(let receipt):
                let issues: [V1.SeriesIssue]? = receipt.events.first(V1.EnergyPlaced.self)?.issues
                issued += issues?.reduce(0) { $0 + $1.wattHours } ?? 0
            case .refused(let reason):
                // Such rows go on waiting, or another user was faster.
                let usual: [RefusalCode?] = [.approvalMissing, .deviceSuspended, .evidenceMinted]
                if !usual.contains(reason.code) { failure = reason }
            }
        }
        let result: Phrase = Phrase(
            "{energy} kWh that waited are issued.",
            ["energy": PhraseValue.number(issued.thousandth)])
        return (issued > 0 ? [result] : []) + [failure?.phrase].compactMap(\.self)
    }

    // MARK: Held readings

    /// The reason goes to the owner as a case, since free text could not be erased from the chain.
    private func decide(_ held: V1.Review, _ verdict: ProtoVerdict, _ input: inout RequestReader)
        async throws -> Outcome
    {
        for field in [RequestField.devices, .from, .meters, .revoke] where input.text(field) != nil
        {
            input.invalid.problems[field] = Phrase("Held readings are decided as a whole.")
        }
        let note: String = input.words(.note)
        try input.invalid.check()
        let subject: Phrase = Phrase("Held readings {entry}", ["entry": held.entry.description])
        let reason: AnyAction? =
            note.isEmpty || held.account == account
            ? nil
            : try await upload(
                .case, ["subject": subject.localized, "note": note], to: [held.account])
        let review: ReadReview = try await ReadReview(held.entry, client)
        // A release that was interrupted before its issue is only finished.
        let isReleased: Bool = verdict == .release && held.status == .released
        if !isReleased || held.mintedByEntry != nil {
            _ = try await review.submit(verdict, signer, channel: channel)
        }
        var sentences: [Phrase] = [Phrase("Your decision is on the ledger.")]
        if verdict == .release {
            sentences += try await signer.issueReleased([held.entry], channel: channel)
        }
        if let reason { try await submit(reason) }
        return Outcome(number: held.entry, message: Phrase(sentences: sentences))
    }
}
