import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// A reviewer's standing approvals. The ledger has all that they have done, so a kill or a restore
/// never lets them exceed their terms.
extension ReviewSteps {
    /// Checks the terms, and tells them to the owner.
    package func announceProductLine(on papers: LogIndex, _ text: @escaping RequestText)
        async throws -> ProductLine
    {
        let header: V1.DocumentHeader = try await business.thread(papers).first.header
        guard header.kind == .evidence,
            try await client.get(.account(account)).mayReview(client.get(.account(header.author)))
        else {
            throw ClientFailure.refused(FailureReason(.reviewerNotIndependent))
        }
        var input: RequestReader = .init { text($0).flatMap { $0.isEmpty ? nil : $0 } }
        let line: ProductLine = try await .init(
            header, logSize: client.get(.status).logSize, at: now, &input)
        try await plan.add(
            replyDraft(
                ["note": line.sentence.localized, DocumentThread.productLineField: "yes"],
                to: papers))
        return line
    }

    /// Approves the line's new devices, and issues their waiting energy.
    ///
    /// - Throws: ``ProductLine/Ended``.
    package func approveNewDevices(of line: ProductLine) async throws {
        let thread: DocumentThread = try await business.thread(LogIndex(line.papers))
        // The reviewer may be declining some of the devices.
        plan.require(unchanged: .thread(thread.number))
        let covered: Set<DeviceID> = try await approvedSoFar(under: line)
        try await requireInForce(line, thread.first.header)
        let open: DeviceRanges = try await client.survey.unapproved(of: line.owner).removing(
            thread.declinedDevices)
        let fitting: [V1.Device] = try await client.devices(open.devices).values.filter(line.covers)
            .sorted { $0.id < $1.id }
        let room: Int = max(0, Int(line.deviceCount) - covered.count)
        let chosen: [V1.Device] =
            fitting.filter { covered.contains($0.id) }
            + fitting.filter { !covered.contains($0.id) }.prefix(room)
        var approvals: [Plan.Candidate] = []
        for batch in chosen.batched(upTo: LedgerLimits.devicesPerTransaction) {
            var review: ProtoReviewDocument = .init()
            review.document = line.papers
            review.commitment = Data(thread.first.header.commitment.bytes)
            review.firstDay = line.firstDay.rawValue
            review.devices = DeviceRanges(batch.map(\.id)).messages
            review.seenBefore = batch.reduce(0) { max($0, $1.entry.rawValue + 1) }
            approvals.append(.init(.reviewDocument(review)))
        }
        try await plan.add(asManyAsFit: approvals)
        try await mint(DeviceRanges(covered.union(chosen.map(\.id))), ownedBy: line.owner)
    }

    private func approvedSoFar(under line: ProductLine) async throws -> Set<DeviceID> {
        var devices: Set<DeviceID> = []
        for entry in try await entries(.reviewDocument, about: line.owner, from: line.papers) {
            guard case .reviewDocument(let review) = entry.action,
                review.document.rawValue == line.papers
            else { continue }
            if review.revoke, entry.entry.rawValue >= line.given {
                throw ProductLine.Ended(reason: Phrase("The approval is revoked."))
            }
            if review.seenBefore != nil {
                devices.formUnion(DeviceRanges(kept: review.devices).devices)
            }
        }
        return devices
    }

    private func requireInForce(_ line: ProductLine, _ papers: V1.DocumentHeader) async throws {
        guard now < line.until else {
            throw ProductLine.Ended(reason: Phrase("Its last day has passed."))
        }
        guard papers.commitment.hex == line.commitment, !papers.withdrawn else {
            throw ProductLine.Ended(reason: Phrase("The owner has revised these papers."))
        }
        guard try await hasBadNews(line) else { return }
        throw ProductLine.Ended(
            reason: Phrase("A suspension, a recall or an inspector’s finding concerns the owner."))
    }

    /// Reads the log, since a suspension may be lifted again before the portal looks.
    private func hasBadNews(_ line: ProductLine) async throws -> Bool {
        for action in [ActionName.suspendDevice, .suspendAccount] {
            let changes: [V1.SuspensionChanged] = try await entries(
                action, about: line.owner, from: line.given
            ).flatMap { $0.events.all(V1.SuspensionChanged.self) }
            if changes.contains(where: { $0.account == line.owner && $0.reason != nil }) {
                return true
            }
        }
        guard try await client.get(.account(line.owner)).status == .active,
            try await client.all(.recalls(producer: line.owner)).allSatisfy({
                $0.entry.rawValue < line.given
            })
        else { return true }
        var faulty: [DeviceID] = []
        for case .inspect(let visit) in try await entries(.inspect, about: nil, from: line.given)
            .map(\.action)
        {
            faulty += visit.findings.filter { [.missing, .smaller].contains($0.outcome) }.map(
                \.device)
        }
        return try await client.survey.byOwner(DeviceRanges(Set(faulty)))[line.owner] != nil
    }

    private func entries(_ action: ActionName, about party: AccountID?, from first: UInt64)
        async throws -> [V1.Transaction]
    {
        var found: [V1.Transaction] = []
        try await client.forEach(.transactions(account: party, action: action)) { entry in
            if entry.entry.rawValue >= first { found.append(entry) }
            return entry.entry.rawValue >= first
        }
        return found
    }
}
