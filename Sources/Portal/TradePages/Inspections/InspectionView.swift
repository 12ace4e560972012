import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An inspector's list of visits, for a phone or a printer, and the form of one visit.
struct InspectionView {
    let inspection: Inspection
    let devices: [DeviceID: V1.Device]
    let names: AccountNames
    let mayRecall: Bool
    let now: Timestamp
    let form: FormState

    private var summary: V1.Inspection { inspection.summary }
    private var path: PortalURL { .inspection(summary.entry) }
    private var isPublished: Bool { summary.status == .published }
    private var scope: HTML { inspection.plan.map { HTML($0.phrase) } ?? .empty }

    // MARK: All visits

    var page: PortalPage {
        let done: HTML = tr(
            "{part} of {total}",
            [
                "part": inspection.visits.count - inspection.unvisited,
                "total": inspection.visits.count,
            ])
        let figures: HTML = .stats([
            .stat(tr("Energy"), "\(decimal: inspection.frameWattHours.thousandth)", unit: "kWh"),
            .stat(tr("Draws"), "\(Int(inspection.plan?.draws ?? 0))"),
            .stat(tr("Devices visited"), done),
            .stat(tr("Last day for visits"), .date(Timestamp(summary.deadline.rawValue - 1))),
        ])
        return PortalPage(
            Phrase("Inspection {number}", ["number": summary.entry.urlText]), menu: .reviews,
            subtitle: scope, actions: "<div class=\"row screen\">\(HTML.printButton())</div>",
            body: form.notice + form.alert("devices") + figures + visits + publication)
    }

    /// Neighbours follow each other, since the list is a route.
    private var visits: HTML {
        let stops: [(visit: Inspection.Visit, device: V1.Device)] = inspection.visits
            .compactMap { visit in devices[visit.drawn.device].map { (visit, $0) } }
            .sorted { Self.place(of: $0.device) < Self.place(of: $1.device) }
        let rows: [[HTML]] = stops.map { visit, device in
            [
                .cell(
                    .link(path.with("device", device.id.description), HTML(device.id.description)),
                    detail: HTML(user: names[device.owner])),
                .cell(
                    HTML(Language.current.country(device.country.description)),
                    detail: Self.position(of: device)),
                .cell(
                    "\(decimal: visit.drawn.wattHours.thousandth)",
                    detail: "\(decimal: device.capacityWatts.thousandth) kW"),
                Self.badge(of: visit) + recall(after: visit),
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Device")), .text(tr("Place")), .number(tr("Reported, kWh")),
            .text(tr("Outcome")),
        ]
        return .card(
            tr("Visits"),
            note: isPublished
                ? .empty : tr("Keep this list secret. Choose a device to record its visit."),
            .table(tr("Visits"), columns, rows, showsCaption: false))
    }

    private static func place(of device: V1.Device) -> (String, Int, Int, DeviceID) {
        (
            device.country.description, device.latitudeHundredths / 50, device.longitudeHundredths,
            device.id
        )
    }

    /// Phones open such a link in their map program.
    private static func position(of device: V1.Device) -> HTML {
        .link("geo:\(device.coordinates)", HTML(device.coordinates.replacing(",", with: ", ")))
    }

    private static func badge(of visit: Inspection.Visit) -> HTML {
        let outcome: ProtoVisitOutcome = visit.finding?.outcome ?? .unspecified
        let tones: [ProtoVisitOutcome: Tone] = [
            .confirmed: .good, .missing: .bad, .unspecified: .neutral,
        ]
        let supported: HTML = " \(decimal: (visit.finding?.supportedWattHours ?? 0).thousandth) kWh"
        return .status(HTML(outcome.phrase), tones[outcome] ?? .waiting)
            + (outcome == .smaller ? supported : .empty)
    }

    private func recall(after visit: Inspection.Visit) -> HTML {
        guard mayRecall, visit.finding?.outcome == .missing else { return .empty }
        let reason: Phrase = Phrase(
            "Inspection {number} did not find the device.", ["number": summary.entry.urlText])
        let propose: ProcedureForm = ProcedureForm(
            .openRecall, at: path, FormState(),
            fixed: [.devices: visit.drawn.device.description, .note: reason.localized])
        return
            "<div class=\"screen\">\(propose.html(tr("Propose its recall"), isGrave: true))</div>"
    }

    private var publication: HTML {
        guard !isPublished else {
            let record: HTML = .link("/inspections/\(summary.entry.urlText)", tr("Public record"))
            return .card(tr("Result"), .paragraph(HTML(inspection.result), record))
        }
        let publish: ProcedureForm = ProcedureForm(
            .publishInspection, at: path, form, fixed: [.inspection: summary.entry.urlText])
        let card: HTML = .card(
            tr("Result"), note: tr("A device without a finding counts as wholly false."),
            publish.html(tr("Publish the inspection"), isPrimary: inspection.unvisited == 0))
        return "<div class=\"screen\">\(card)</div>"
    }

    // MARK: One visit

    func page(of visit: Inspection.Visit) -> PortalPage {
        let id: DeviceID = visit.drawn.device
        var facts: [(name: HTML, value: HTML)] = [
            (tr("Reported, kWh"), "\(decimal: visit.drawn.wattHours.thousandth)"),
            (tr("Outcome"), Self.badge(of: visit)),
            (
                tr("Evidence"),
                visit.finding?.document.map { .link(.caseThread($0), tr("Case")) } ?? ""
            ),
        ]
        if let device = devices[id] {
            facts += [
                (tr("Owner"), .account(device.owner, names)),
                (tr("Place"), Self.position(of: device)),
            ]
            facts += DecisionView.Item(device, months: []).facts
        }
        let details: HTML = .card(tr("Details"), .facts(facts)) + meterCheck(of: id)
        return PortalPage(
            Phrase("Inspection of {id}", ["id": id.description]), menu: .reviews, subtitle: scope,
            actions: .linkButton(path, tr("All visits")),
            body: form.notice + .split(details, aside: finding(of: id)))
    }

    /// Any reviewer can draw any device, so it gets no private data. The public hash is enough to
    /// compare the number on the meter.
    private func meterCheck(of device: DeviceID) -> HTML {
        guard let registered = devices[device]?.meterHash else { return .empty }
        let serial: String = form.values["serial"]
        let verdict: HTML =
            DeviceNaming.hash(ofMeter: serial) == registered
            ? .notice(tr("This is the registered meter."), .good)
            : .notice(tr("Another number is registered. Hyphens count, so check them."), .bad)
        let field: HTML.FormField = .init("serial", tr("Serial number on the meter"), value: serial)
        let question: HTML = .form(
            path, tr("Compare the number"), isQuestion: true, isPrimary: false,
            .hidden("device", device.description) + .fields([field]))
        return .card(tr("Meter"), (serial.isEmpty ? .empty : verdict) + question)
    }

    private func finding(of device: DeviceID) -> HTML {
        guard !isPublished, now < summary.deadline else {
            return .card(tr("Your finding"), .paragraph(tr("Findings can no longer be recorded.")))
        }
        let record: ProcedureForm = ProcedureForm(
            .recordVisit, at: path, form,
            fixed: [.inspection: summary.entry.urlText, .device: device.description])
        // No outcome is chosen in advance.
        let choices: [(String, String)] =
            [("", "")] + ProtoVisitOutcome.choices.map { ($0.name ?? "", $0.label) }
        let outcome: HTML.FormField = HTML.FormField(
            "outcome", tr("Outcome"), .choice(choices), value: record.text(.outcome),
            problem: record.state.problems["outcome"])
        let fields: [HTML.FormField] = [
            outcome, record.field(.supported),
            record.field(.note, hint: tr("The owner and the initiative read it.")),
        ]
        return .card(
            tr("Your finding"),
            note: tr("Check the place, the panels and the meter’s lifetime counter."),
            record.html(
                tr("Record the visit"), isPrimary: true, .fields(fields), record.files(tr("Photos"))
            ))
    }
}
