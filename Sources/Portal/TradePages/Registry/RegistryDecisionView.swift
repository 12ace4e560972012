import Client
import FormData
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The forms in which a registrar records the registry's decision about some certificates.
struct RegistryDecisionView {
    static let names = FieldNames([
        .ranges: "which", .serialNumber: "first", .day: "day", .retirementID: "id",
        .document: "file",
    ])

    let range: DRECRange
    let parts: [Standing.Part]
    let isIssued: Bool
    var form = FormState()
    var attached: OpenedDocument?

    static var notRequested: PortalPage {
        let text = tr(
            "These certificates have not been requested. See the <a>pending requests</a>.",
            link: .registry)
        return .problem(Phrase("Nothing is pending here"), text, .notFound)
    }

    var page: PortalPage {
        PortalPage(
            Phrase(verbatim: range.shortName), menu: .registry,
            actions: .linkButton("/drecs/\(range)", tr("Owner and readings")),
            hasProblems: form.hasProblems,
            body: form.notice + .warning(parts) + forms)
    }

    /// A cancellation stands alone, so that it is not entered as a retirement by mistake.
    private var forms: HTML {
        guard isIssued else { return attachment + answer }
        let isCancelling: Bool =
            form.values.filled(RegistrarView.cancelledName) != nil
            || form.values["do"] == RegistryDecision.Kind.cancelled.rawValue
        return isCancelling ? cancellation : attachment + retirement
    }

    private var attachment: HTML {
        guard let attached else { return .empty }
        return .card(
            tr("The registry’s document"),
            note: tr("Check it against the registry. It is recorded unless you choose another."),
            ThreadView.files(of: attached) + .prose(attached.fields["note"]))
    }

    private var answer: HTML {
        let which = which(tr("All of them, or some from the first one on."))
        let fields: [HTML.FormField] = [
            which,
            .init(
                "first", tr("The registry’s number of the first"), hint: tr("The others follow.")),
            .init(
                "block", tr("Block of numbers"),
                hint: tr("Only if the numbers are unique within a block."), isRequired: false),
            .init("day", tr("Issued on"), .input("date")), document,
        ]
        return .split(
            .card(
                tr("The registry issued them"),
                html(.issued, tr("Record the issuance"), fields + confirmations)),
            aside: .card(
                tr("The registry refused"),
                note: tr("Their owner can then sell or redeem them like other certificates."),
                html(.refused, tr("Record the refusal"), [which])))
    }

    private var retirement: HTML {
        let fields: [HTML.FormField] = [
            which(tr("Only those that the registry has retired.")),
            .init("id", tr("The registry’s id of the retirement"), hint: tr("Such as R-77.")),
            .init("day", tr("Retired on"), .input("date")), document,
        ]
        return .card(
            tr("The registry retired them"),
            note: tr("This is permanent, whoever holds the certificates."),
            html(.retired, tr("Record the retirement"), fields + confirmations))
    }

    private var cancellation: HTML {
        var file: HTML.FormField = document
        file.isRequired = true
        let fields: [HTML.FormField] = [
            which(tr("All that were recorded together, such as EAC104-2026-1..4.")), file,
        ]
        let note: HTML = tr(
            """
            Their numbers end permanently, and so does a sale of them in escrow. The energy can \
            then be corrected or requested again.
            """)
        return .card(
            tr("The registry cancelled certificates"), note: note,
            html(.cancelled, tr("Record the cancellation"), fields))
    }

    /// Questions that appear only after a date or a number was doubted.
    private var confirmations: [HTML.FormField] {
        let answers = [
            ("no", Phrase("No, let me correct it").localized),
            ("yes", Phrase("Yes, record them").localized),
        ]
        return [
            ("acceptDay", tr("Is the date right?")),
            ("accept", tr("Are they different certificates?")),
        ]
        .filter { name, _ in form.problems[name] != nil || form.values[name] == "yes" }
        .map { .init($0, $1, .choice(answers), hint: tr("Choose the document again, too.")) }
    }

    private func which(_ hint: HTML) -> HTML.FormField {
        .init("which", tr("Certificates"), value: range.shortName, hint: hint)
    }

    private var document: HTML.FormField {
        .init(
            "file", tr("The registry’s document"), .input("file"),
            hint: tr("Its hash is published, so that the document can be verified later."),
            isRequired: attached == nil)
    }

    private func html(_ kind: RegistryDecision.Kind, _ button: HTML, _ fields: [HTML.FormField])
        -> HTML
    {
        let fields = form.only(if: form.values["do"] == kind.rawValue).html(
            fields, of: kind.rawValue)
        return .form(
            .registryRequest(range.shortName), button, files: true,
            isGrave: [.refused, .cancelled].contains(kind),
            HTML.formNumber + .hidden("do", kind.rawValue) + fields)
    }
}
