import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles the readings of attested projects, and the revocation of attestations.
struct AttestationsPage: VisitorPage {
    let visit: Visit
    let summaries: ReadSummaries

    func list(_ query: FormValues, problem: String? = nil, notice: HTML = .empty) async throws
        -> PortalAnswer
    {
        let model = try await AttestationListModel.load(
            query, for: visitor.account, isAttestor: visitor.isAttestor, client,
            summaries)
        return .page(AttestationListView(model: model, problem: problem, notice: notice).page)
    }

    /// Issues all of the account's readings that have their attestations.
    func issueAll(_ values: FormValues) async throws -> PortalAnswer {
        var tally = BulkTally()
        let request: OperationRequest = operation("issue-all-attested", values, roles: .all)
        let earlier: [FinalReceipt]? = try await signer.run(set: request) { set in
            let entries = try await client.evidenceToIssue(of: visitor.account).attested
            try await set.issue(entries, channel: .web) { entry, result in
                tally.add(entry, result)
            }
        }
        return try await list(FormValues(), notice: earlier == nil ? tally.issued : .doneBefore)
    }

    func page(of id: String, problem: String? = nil, notice: HTML = .empty) async throws
        -> PortalAnswer
    {
        guard let entry = UInt64(decimal: id),
            let record = try await client.find(.verification(LogIndex(entry))),
            let model = try await Submission.load([record], client, summaries).first
        else {
            return .problem(
                Phrase("No such readings"),
                tr("Choose from <a>the list</a>.", link: .attestations), .notFound)
        }
        return .page(
            SubmissionView(model: model, role: role(in: record), problem: problem, notice: notice)
                .page)
    }

    private func role(in record: V1.Verification) -> SubmissionView.Role {
        if record.account == visitor.account {
            return visitor.roles.contains(.metering) ? .owner : .observer
        }
        return visitor.isAttestor
            ? .attestor(hasAttested: record.standingAttestors.contains(visitor.account)) : .observer
    }

    func revoke(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let reason = ProtoRevocationReason(word: values["reason"])
        else { return .redirect(.attestations) }
        let request = Administration.revokeAttestation(
            LogIndex(entry), attestor: visitor.account, reason)
        do {
            let receipt: FinalReceipt = try await record(values, .attesting) { request.action }
            let notice: HTML =
                receipt.events.first(V1.EnergyFrozen.self) == nil
                ? .done(tr("You revoked your attestation."))
                : .done(
                    tr(
                        """
                        You revoked your attestation. The certificates are frozen until the \
                        readings are attested again.
                        """
                    ))
            return try await page(of: id, notice: notice)
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: .notice(HTML(reason.phrase), .bad))
        }
    }
}
