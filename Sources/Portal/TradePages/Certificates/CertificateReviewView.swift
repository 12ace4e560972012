import Client
import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// A checked redemption, transfer or withdrawal.
enum CertificateReview: Sendable {
    case redeem(RedemptionPreview)
    case transfer(TransferPreview)
    case withdraw(WriteOffPreview)

    var certificates: SelectedCertificates {
        switch self {
        case .redeem(let preview): preview.certificates
        case .transfer(let preview): preview.certificates
        case .withdraw(let preview): preview.certificates
        }
    }
}

/// Shows exactly what a signature will do.
struct CertificateReviewView {
    let model: CertificateReview
    let holder: String
    let values: FormValues
    var hasChanged: Bool = false

    var answer: PortalAnswer {
        let names = ["deed"] + CertificateForm.names.all
        let transactions: Int = model.certificates.portions.count
        // The ranges of many transactions would not fit into a form, so those are selected again.
        let ranges: String =
            transactions > 1
            ? values["drecs"] : model.certificates.ranges.map(\.description).joined(separator: " ")
        let several: HTML = tr(
            "These certificates are in many pieces, so it takes {count} transactions.",
            ["count": transactions])
        let form: PortalURL =
            LogIndex(argument: values["sale"]).map { .sale($0) }
            ?? (values.filled("drecs") == nil
                ? .certificates : .registryCertificates)
        // An amount may take other D-RECs than these, if they have the same consequences.
        let seen: String =
            values.filled("drecs") == nil ? model.certificates.consequences.fingerprint : ""
        let fields: [HTML] = names.map { .hidden($0, $0 == "drecs" ? ranges : values[$0]) }
        return ConfirmationPage.review(
            """
            \(hasChanged ? ConfirmationPage.changeNotice : .empty)\
            <p class="lead">\(wording.summary)</p>\(facts)\(warning)\(advice)\
            \(transactions > 1 ? HTML.notice(several, .waiting) : .empty)
            <p>\(tr("This is permanent and cannot be undone."))</p>
            """, values, sending: fields + [.hidden(ConfirmationPage.previewName, seen)],
            to: .signCertificates, wording.button, place: .certificates,
            back: values.address(form, names))
    }

    private var wording: (summary: HTML, button: HTML) {
        let amount = model.certificates.kilowattHours
        switch model {
        case .redeem(let preview):
            let summary = tr(
                "You redeem <b>{amount} kWh</b> for <b>{name}</b>. The statement is public.",
                ["amount": amount, "name": HTML(user: preview.claim.beneficiary)])
            return (summary, tr("Yes, redeem {amount} kWh", ["amount": amount]))
        case .transfer(let preview):
            let name = HTML.party(preview.recipient.id, preview.recipient.legalName)
            let summary = tr(
                "You transfer <b>{amount} kWh</b> to <b>{name}</b>.",
                ["amount": amount, "name": name])
            return (summary, tr("Yes, transfer {amount} kWh", ["amount": amount]))
        case .withdraw:
            let summary = tr(
                "You write off <b>{amount} kWh</b>. Nobody can ever redeem this energy.",
                ["amount": amount])
            return (summary, tr("Yes, write off {amount} kWh", ["amount": amount]))
        }
    }

    private var facts: HTML {
        let certificates = model.certificates
        var facts: [(name: HTML, value: HTML)] = [
            (
                tr("Country of generation"),
                HTML(value: .list(certificates.countries.map(\.phraseValue)))
            ),
            (tr("Year generated"), .enumeration(certificates.vintages.map { "\($0)" })),
        ]
        if case .redeem(let preview) = model {
            facts += [
                (tr("Country of consumption"), HTML(value: preview.claim.location.phraseValue)),
                (tr("Period of consumption"), preview.period.html),
                (tr("Purpose"), HTML(user: preview.claim.purpose)),
            ]
        }
        facts.append((tr("Certificates"), .identifiers(certificates.ranges.map(\.description))))
        return .facts(facts + [(tr("Held by"), HTML(user: holder))])
    }

    private var advice: HTML {
        guard case .redeem = model else { return .empty }
        return .note(
            tr(
                """
                If you need a report for an auditor, redeem under <a>Reports</a> instead. That \
                chooses the certificates that fit your consumption, and binds them to your claim.
                """,
                link: .reports))
    }

    private var warning: HTML {
        var warnings: [Phrase?] = [model.certificates.warning]
        if case .redeem(let preview) = model { warnings.append(preview.scope.warning) }
        return "\(warnings.compactMap(\.self).map { HTML.notice(HTML($0), .waiting) })"
    }
}

extension Period {
    /// The first and the last day.
    var html: HTML {
        tr("{start} to {end}", ["start": HTML.day(start), "end": HTML.day(lastDay.start)])
    }
}
