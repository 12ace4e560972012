import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An account's registry certificates, with the forms that request, redeem and transfer them.
struct RegistryCertificatesView {
    let model: RegistryCertificatesModel
    let mayTrade: Bool
    var form = FormState()
    var steps: HTML = .empty
    var generates: Bool = false

    private let path: PortalURL = .registryCertificates

    var page: PortalPage {
        PortalPage(
            Phrase("Registry certificates"), menu: .certificates,
            subtitle: tr("A registry issues them, 1 MWh each. They can only be transferred whole."),
            actions: .linkButton(.facilities, generates ? tr("Facilities") : tr("Trade account")),
            hasProblems: form.hasProblems,
            body: form.notice + steps + deadlines + (mayTrade ? due + held + forms : held))
    }

    private var deadlines: HTML {
        guard !model.deadlines.isEmpty else { return .empty }
        let notices = model.deadlines.map { deadline -> HTML in
            let isNear = deadline.daysLeft(at: model.now) <= EvidentDeadline.warningDays
            return .notice(HTML(deadline.phrase), isNear ? .waiting : .neutral)
        }
        return .card(
            tr("Registry deadlines"),
            note: tr("They matter only if you want registry certificates for your D-RECs."),
            "\(notices)")
    }

    private var due: HTML {
        guard model.dueSeries != nil || !model.facilities.isComplete else { return .empty }
        let rows = model.due.map { run -> [HTML] in
            let name = run.series.name(of: run.eacs)
            let field = HTML.FormField("range", tr("Certificates to request"), value: name)
            let fields =
                HTML.hidden("programme", String(run.programme.number)) + .fields([field], of: name)
            return [
                HTML(user: run.programme.title), "\(grouped: UInt64(run.eacs.count))",
                .form(path, tr("Request them"), isPrimary: false, fields),
            ]
        }
        let nothing: HTML = tr(
            "Nothing is due here. A whole MWh is due once its month or quarter is over.")
        let elsewhere: HTML =
            model.candidates.contains { $0 != model.dueSeries }
            ? tr("Choose another facility or year to see what is due there.") : .empty
        let table = HTML.table(
            tr("Ready to request"),
            [.text(tr("Programme")), .number("MWh"), .text(tr("Certificates"))], rows,
            showsCaption: false, empty: .sentences([nothing, elsewhere]))
        return .card(
            tr("Ready to request"),
            note: .sentences([
                tr("Requested certificates are locked until the registry answers."),
                tr("Request all MWh of a period together. The registry takes it only once."),
            ]),
            actions: seriesChoice, table + model.facilities.links.html)
    }

    private var seriesChoice: HTML {
        guard let current = model.dueSeries else { return .empty }
        let choices = ((model.candidates.contains(current) ? [] : [current]) + model.candidates).map
        { series in
            let name = model.projects[series.project]?.facility ?? series.project.description
            return (series.description, "\(name), \(series.vintage)")
        }
        return .filterBar(
            path,
            [.init("due", tr("Facility and year"), .choice(choices), value: current.description)],
            kept: .hidden("facilitiesAfter", form.values["facilitiesAfter"]))
    }

    private var held: HTML {
        let title = tr("Issued or requested")
        let filters = form.values.filling(
            [.init("vintage", tr("Year generated"), .input("number"))], [:])
        let columns: [HTML.Column] = [
            .text(tr("Certificates")), .text(tr("Origin")), .number("MWh"),
            .text(tr("Registry’s numbers")), .text(tr("Action")),
        ]
        let empty = tr(
            "None found. Buy them on <a>the market</a>, or request them for whole MWh.",
            link: .market)
        return .card(
            title, actions: model.lots.filterBar(path, filters),
            model.lots.table(title, columns, model.rows.map(cells), empty: empty))
    }

    private func cells(_ row: RegistryCertificatesModel.Row) -> [HTML] {
        let name = row.range.shortName
        let series = row.range.series
        let details = "/drecs/\(row.range)"
        let numbers = row.numbers.map { HTML($0.serialText) } ?? .link(details, tr("Show numbers"))
        return [
            .link(details, HTML(name)) + .faults(row.parts),
            .origin(of: series, model.projects[series.project]),
            "\(decimal: row.range.count.thousandth)",
            row.isIssued
                ? numbers : .status(tr("Requested, no answer yet"), .waiting, icon: .clock),
            mayTrade && row.isUsable
                ? .link(
                    model.projects[series.project]?.kind == .attested
                        ? .sellOffer(range: name) : .projects, tr("Sell")) : .empty,
        ]
    }

    private var forms: HTML {
        let usable = model.rows.filter(\.isUsable).map(\.range)
        guard let first = usable.first else {
            return "\(form.problems.keys.filter { !$0.isEmpty }.sorted().map(form.alert))"
        }
        let which = HTML.FormField(
            "drecs", tr("Certificates"), value: first.shortName,
            hint: tr("A row of the table or a part of it, such as EAC104-2026-1..2."),
            suggestions: usable.map(\.shortName))
        let vintage = HTML.FormField(
            "year", tr("Year generated"), .input("number"),
            hint: tr("Only if it is not the year of consumption."), isRequired: false)
        let claim =
            CertificateForm.claimFields(for: nil) + [
                CertificateForm.periodField(first.series.vintage), vintage,
            ]
        return CertificateForm.cards(
            redeem: CertificateForm.redeem.html(form, [which] + claim, asksOrigin: false),
            transfer: CertificateForm.transfer.html(
                form, [which, CertificateForm.recipientField], asksOrigin: false))
    }
}
