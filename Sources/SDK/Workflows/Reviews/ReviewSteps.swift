package import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// A reviewer's decisions. One number names papers, a company's case or held readings.
package struct ReviewSteps: Planner {
    package let business: Business
    package let plan: Plan

    package init(business: Business, plan: Plan) {
        self.business = business
        self.plan = plan
    }

    func approve(_ input: inout RequestReader) async throws -> Summary {
        let number: LogIndex = try input.subject(.document)
        if let held = try await client.find(.review(number)) {
            return try await decide(held, .release, &input)
        }
        let header: V1.DocumentHeader = try await business.header(number)
        var review: ProtoReviewDocument = ProtoReviewDocument()
        review.document = number.rawValue
        review.revoke = input.flag(.revoke) ?? false
        let seen: Digest? = input.optional(.commitment, Phrase("Enter 64 hexadecimal digits.")) {
            Digest(hex: $0)
        }
        let commitment: Digest = earlierApprovals.first?.commitment ?? seen ?? header.commitment
        if !review.revoke { review.commitment = Data(commitment.bytes) }
        let terms: ApprovalTerms = ApprovalTerms(&input)
        let chosen: DeviceRanges? = input.devices()
        let declined: DeviceRanges? = try await declinedBeside(&input, in: header)
        let note: String = input.words(.note, isRequired: declined != nil)
        try input.invalid.check()
        plan.result = .entry(number)
        if isFirstRound, !note.isEmpty {
            try await plan.add(
                replyDraft(["note": note, "declined": declined?.text ?? ""], to: number))
        }
        var devices: [V1.Device] = []
        if header.kind == .evidence {
            devices = try await add(review, on: terms, of: header, among: chosen)
        } else {
            review.firstDay = terms.firstDay?.rawValue ?? 0
            review.checkedMeters = terms.checksMeters ?? false
            review.account = try await company(in: header, revokes: review.revoke).rawValue
            plan.add(.reviewDocument(review))
        }
        let approval: Phrase =
            chosen.map { Phrase("Approved: {devices}.", ["devices": $0.text]) }
            ?? Phrase("The papers are approved.")
        guard !review.revoke else { return Summary(Phrase("The approval is revoked.")) }
        guard header.kind == .evidence else { return Summary(approval) }
        if isFirstRound {
            plan.consequences = try await consequences(
                ofApproving: devices, on: header, from: terms.firstDay, declining: declined)
        }
        // An owner can replace papers under their number, after the reviewer has read them.
        if seen == nil, header.entry != header.number {
            try await requireConfirmation(
                &input, because: Phrase("The owner has revised these papers."))
        }
        // Readings that arrive just before the approval wait too.
        plan.checkAgainAfterwards()
        let issue: Summary = try await issueWaiting(of: devices, ownedBy: header.author)
        return Summary { receipts in
            let decline: Phrase? = declined.map {
                Phrase("Declined: {devices}.", ["devices": $0.text])
            }
            let sentences: [Phrase?] = [approval, try await issue.phrase(receipts), decline]
            return Phrase(
                sentences: sentences.compactMap(\.self).filter { !$0.description.isEmpty })
        }
    }

    private var earlierApprovals: [V1.ReviewDocument] {
        plan.earlierActions.compactMap {
            if case .reviewDocument(let one) = $0 { one } else { nil }
        }
    }

    /// The devices that earlier rounds have decided on.
    var decidedDevices: DeviceRanges { DeviceRanges(merging: earlierApprovals.flatMap(\.devices)) }

    /// - Returns: the devices that earlier rounds have left.
    private func add(
        _ review: ProtoReviewDocument, on terms: ApprovalTerms, of papers: V1.DocumentHeader,
        among chosen: DeviceRanges?
    ) async throws -> [V1.Device] {
        let decided: DeviceRanges = decidedDevices
        let devices: [V1.Device] = try await devices(
            of: papers, among: chosen?.removing(decided), revokes: review.revoke
        ).filter { !decided.contains($0.id) }
        let named: DeviceRanges? =
            review.revoke ? nil : try await business.document(papers.number).devices()
        let steps: [ProtoReviewDocument] = business.reviews.actions(
            like: review, on: terms, for: devices, named: named)
        try await plan.add(asManyAsFit: steps.map { .init(.reviewDocument($0)) })
        return devices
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
    func reject(_ input: inout RequestReader) async throws -> Summary {
        let number: LogIndex = try input.subject(.document)
        input.require(.note)
        if let held = try await client.find(.review(number)) {
            return try await decide(held, .free, &input)
        }
        let note: String = input.words(.note, isRequired: true)
        let chosen: DeviceRanges? = input.devices()
        try input.invalid.check()
        let header: V1.DocumentHeader = try await business.header(number)
        guard header.author != account, [.evidence, .case].contains(header.kind) else {
            throw ClientFailure.refused(
                Phrase("Only papers that were sent to you can be declined."))
        }
        let devices: DeviceRanges? =
            header.kind == .evidence ? try await unapproved(in: header, among: chosen) : nil
        try await plan.add(replyDraft(["note": note, "declined": devices?.text ?? ""], to: number))
        plan.result = .entry(number)
        guard let devices else { return Summary(Phrase("The papers are declined.")) }
        plan.consequences = Phrase("You decline {devices}.", ["devices": devices.text])
        return Summary(Phrase("Declined: {devices}.", ["devices": devices.text]))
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
    /// - Returns: ascending; in the first round at least one.
    private func devices(of header: V1.DocumentHeader, among chosen: DeviceRanges?, revokes: Bool)
        async throws -> [V1.Device]
    {
        var covered: DeviceRanges? =
            if revokes {
                try await client.survey.approved(of: header.author, on: header.number)
            } else {
                try await business.document(header.number).devices()
            }
        // A product line's further devices must be named, since more can come at any time.
        if !revokes, let chosen, let named = covered, chosen.removing(named).count > 0 {
            covered = try await business.reviews.devices(in: business.thread(header.number))
        }
        var devices: [V1.Device] = []
        if let covered {
            devices = try await client.devices(covered.devices).values.sorted { $0.id < $1.id }
        }
        guard !devices.isEmpty || !isFirstRound else {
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
    private func consequences(
        ofApproving devices: [V1.Device], on header: V1.DocumentHeader, from day: Timestamp?,
        declining declined: DeviceRanges?
    ) async throws -> Phrase {
        let watts: UInt64 = devices.reduce(0) { $0 + $1.capacityWatts }
        let waiting: UInt64 = devices.reduce(0) { $0 + ($1.waitingWattHours ?? 0) }
        let issued: UInt64? = try await business.reviews.wattHours(
            issuedByApproving: devices, on: business.document(header.number), from: day)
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
        let decline: Phrase? = declined.map {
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

    /// Adds the issue of the rows that this operation's approvals cover.
    ///
    /// - Parameter devices: those of this round.
    /// - Returns: sentences about the energy that is issued and that still waits, if there is any.
    private func issueWaiting(of devices: [V1.Device], ownedBy owner: AccountID) async throws
        -> Summary
    {
        let all: DeviceRanges = decidedDevices.union(DeviceRanges(devices.map(\.id)))
        // Released readings do not count as waiting on their device.
        let hasReadings: Bool = !isFirstRound || devices.contains { $0.wattHours > 0 }
        let failure: FailureReason? = hasReadings ? try await mint(all, ownedBy: owner) : nil
        return Summary { receipts in
            let issued: UInt64 = receipts.flatMap { $0.events.all(V1.EnergyPlaced.self) }
                .flatMap(\.issues).reduce(0) { $0 + $1.wattHours }
            let result = Phrase(
                "{energy} kWh that waited are issued.",
                ["energy": PhraseValue.number(issued.thousandth)])
            let left: UInt64 = try await client.survey.sums(of: all).waitingWattHours
            let sentences: [Phrase?] = [
                issued > 0 ? result : nil, failure?.phrase,
                left > 0 ? Self.stillWaiting(left) : nil,
            ]
            return Phrase(sentences: sentences.compactMap(\.self))
        }
    }

    /// - Returns: an unusual refusal.
    @discardableResult
    func mint(_ devices: DeviceRanges, ownedBy owner: AccountID) async throws -> FailureReason? {
        guard !plan.isFull else { return nil }
        let entries: [V1.DeferredEvidence] = try await client.readingsToMint(of: owner).ready
        // Such rows go on waiting, or another user was faster.
        let usual: [RefusalCode?] = [.approvalMissing, .deviceSuspended, .evidenceMinted]
        return try await plan.mint(entries.filter { $0.openToOthers == true }, of: devices)
            .last { !usual.contains($0.code) }
    }
}
