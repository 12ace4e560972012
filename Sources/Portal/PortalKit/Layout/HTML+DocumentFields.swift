import Client
import Localization
package import Markup
import Primitives

extension HTML {
    /// The fields of company papers, device papers, reports and invoices.
    package static func documentFields(_ fields: [String: String]) -> HTML {
        let labels: KeyValuePairs<String, HTML> = [
            "registration": tr("Registration number"), "address": tr("Address"),
            "contact": tr("Contact"),
            "devices": tr("Devices"), "recallOf": tr("Devices"), "declined": tr("Devices"),
            "bank": tr("Bank details"),
        ]
        // A report may also name a number that is not the ledger's, such as an invoice's.
        let subject: ReportSubject? = fields["about"].flatMap(ReportSubject.init)
        let about: HTML = subject?.link ?? .prose(fields["about"])
        let accepted: Timestamp? = fields["termsAccepted"].flatMap { Timestamp(jsonText: $0) }
        let rows: [(HTML, HTML)] =
            [(tr("About"), about)] + labels.map { ($1, .prose(fields[$0])) } + [
                (tr("Terms accepted"), accepted.map { .minute($0) } ?? .empty)
            ]
        return rows.allSatisfy(\.1.isEmpty) ? .empty : .facts(rows)
    }
}
