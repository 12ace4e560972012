import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// Shows one submission, with the form to compare it, correct it or revoke an attestation.
struct SubmissionView {
    /// The user's part in the attestation.
    enum Role {
        case owner, observer
        case attestor(hasAttested: Bool)
    }

    let model: Submission
    let role: Role
    /// The problem of the uploaded file.
    var problem: String?
    var notice = HTML.empty

    private var record: V1.Verification { model.record }

    var page: PortalPage {
        let facts = HTML.facts([
            (tr("Owner"), .account(record.account, model.names)),
            (tr("Period"), model.summary?.period ?? .empty),
            (tr("Energy"), "\(decimal: record.wattHours.thousandth) kWh"),
            (tr("Readings"), HTML(value: record.readsCount.phraseValue)),
            (tr("Submitted"), .date(record.submitted)), (tr("Attested by"), model.attestors),
        ])
        return PortalPage(
            Phrase("Readings of {name}", ["name": PhraseValue.user(model.facility)]),
            menu: .attestations, hasProblems: problem != nil,
            body: notice
                + .columns(.card(tr("Batch of readings"), actions: model.badge, facts), nextStep))
    }

    private var nextStep: HTML {
        if let correction = record.correctedBy {
            return .card(
                tr("Corrected"),
                .paragraph(
                    tr(
                        "These readings have been replaced: see <a>the correction</a>.",
                        link: Submission.path(correction))))
        }
        let process = HTML.paragraph(
            tr("An auditor and a metering operator compare these readings with their own."))
        switch role {
        case .observer: return .card(tr("Attestation"), process)
        case .attestor(hasAttested: true): return revocation
        case .attestor(hasAttested: false):
            let help = tr(
                """
                Upload your own meter’s file for that period, as your portal, logger or \
                spreadsheet saves it: the energy of the same times, or the counter. It is only \
                compared, not recorded.
                """
            )
            return .card(
                tr("Attestation"),
                .paragraph(help) + upload(tr("Your own readings"), button: tr("Compare readings")))
        case .owner:
            let help = tr(
                """
                If they were wrong, upload all readings of that period again. Their certificates \
                are frozen until the correction is attested.
                """
            )
            return .card(
                tr("Correct readings"),
                process + .paragraph(help)
                    + upload(tr("The right readings"), button: tr("Preview the changes")))
        }
    }

    private func upload(_ label: HTML, button: HTML) -> HTML {
        .form(
            .upload, button, files: true,
            .hidden("evidence", record.entry.urlText)
                + .field(.init("file", label, .input("file"), problem: problem)))
    }

    private var revocation: HTML {
        let reason = HTML.FormField(
            "reason", tr("Reason"),
            .choice(of: ProtoRevocationReason.self, or: Phrase("Please choose").localized))
        return .card(
            tr("Attested by you"),
            .paragraph(
                tr(
                    """
                    If you revoke your attestation and no other attestor covers these readings, \
                    their certificates are frozen, whoever holds them.
                    """
                ))
                + .form(
                    Submission.path(record.entry), tr("Revoke attestation"), isGrave: true,
                    HTML.formNumber + .field(reason)))
    }
}
