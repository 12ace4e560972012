import FormData
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The forms for readings, and the latest files.
struct ReadingsModel {
    var offersSources: Bool = false
    var mayUpload = true
    var servesClients = false
    var deviceNames: [String] = []
    let files: JobListModel
    /// A form that is shown again, and its problems by field.
    var values = FormValues()
    var problems: [String: String] = [:]
}

/// The first step of an upload.
struct ReadingsView {
    let model: ReadingsModel

    /// Nil if the user cannot change it.
    var creditAddsUp: Bool?

    var page: PortalPage {
        let files = JobListView(model: model.files).card
        let refusal = tr(
            "Your role does not allow uploading readings. An administrator can change that.")
        return PortalPage(
            Phrase("Readings"), menu: .readings,
            subtitle: model.offersSources
                ? tr("Readings can also <a>arrive by themselves</a>.", link: .sources)
                : .empty,
            actions: model.mayUpload ? JobView.steps(.reads, current: 0) : .empty,
            hasProblems: !model.problems.isEmpty,
            body: (model.mayUpload ? .split(upload, aside: single) : .notice(refusal, .neutral))
                + files + credit)
    }

    private var credit: HTML {
        guard let creditAddsUp else { return .empty }
        let form: ProcedureForm = .init(
            .declare, at: .readings, FormState(),
            fixed: [.creditAddsUp: creditAddsUp ? "no" : "yes"])
        return form.folded(
            tr("Pay-as-you-go devices"),
            creditAddsUp ? tr("Stop adding up credit") : tr("Let credit add up"),
            .paragraph(
                creditAddsUp
                    ? tr("A customer who pays early keeps the unused days. This is public.")
                    : tr("A payment now counts until the next one, and its unused days are lost."))
                + .note(
                    tr("This holds for the account’s own devices. Each client has its own setting.")
                ))
    }

    private var upload: HTML {
        let clients = tr(
            """
            One file can cover all your clients. If two use the same device ID, add a column \
            {name} with the legal name or account number.
            """,
            ["name": HTML.code("client")])
        let fields: [HTML.FormField] = [
            .init(
                "file", tr("File"), .input("file"), hint: model.servesClients ? clients : .empty,
                problem: model.problems["file"]),
            .init(
                "device", tr("Your name for the device"), hint: tr("Only if the file names none."),
                isRequired: false, suggestions: model.deviceNames),
        ]
        return .card(
            tr("Upload a file"),
            note: tr(
                """
                Use the file as your monitoring portal, logger or spreadsheet saves it: CSV, \
                .xlsx, .gz or .zip. Nothing is recorded until you confirm.
                """
            ),
            .form(
                .upload, tr("Preview", context: "button"), files: true,
                .hidden("kind", "reads") + .fields(fields)))
    }

    private var single: HTML {
        let fields: [HTML.FormField] = [
            .init("device", tr("Device"), suggestions: model.deviceNames),
            .init("from", tr("First day"), .input("date")),
            .init("to", tr("Last day"), .input("date")),
            .init("energy", tr("Generation in kWh")),
        ]
        return .card(
            tr("Enter a single reading"),
            .form(
                .readings, tr("Check this reading"), isPrimary: false,
                model.values.html(fields, model.problems, of: "one")))
    }
}
