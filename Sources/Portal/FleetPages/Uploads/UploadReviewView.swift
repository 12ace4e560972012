import Client
import Intake
import Localization
import Markup
import PortalImports
import PortalKit
import Primitives

/// The page on which a user checks a file before it is recorded.
struct UploadReviewView {
    let model: UploadReviewModel
    var notice: HTML = .empty

    var page: PortalPage {
        var subtitle = [HTML(user: model.job.name)]
        let body: HTML
        switch model.content {
        case .readings(let found):
            if found.owners.count == 1 { subtitle.append(HTML(user: found.owners[0].name)) }
            if !found.isWide {
                subtitle.append(tr("{count} row", plural: "{count} rows", count: found.total))
            }
            body = assumedZone + otherZone + readings(found)
        case .devices(let found): body = DeviceReviewView(model: model, found: found).html
        case .unread(let problem, let outline):
            body = options(outline, nil).unread(problem, back: model.job.menu)
        }
        return PortalPage(
            model.job.kind == .devices
                ? Phrase("Review your devices") : Phrase("Review your readings"),
            menu: model.job.menu,
            subtitle: subtitle.joined(by: " · "),
            actions: JobView.steps(model.job.kind, current: 1), body: notice + remembered + body)
    }

    private var remembered: HTML {
        guard model.isRemembered else { return .empty }
        var plain = ReadChoices(device: model.choices.device)
        plain.servesClients = model.choices.servesClients
        return .notice(
            tr(
                """
                We applied your choices from an earlier file with the same columns. <a>Read this \
                file without them</a>.
                """,
                link: plain.url(model.job.url)), .neutral)
    }

    /// Offers UTC, since some loggers do count their days in it.
    private var assumedZone: HTML {
        guard let zone = model.assumedZone else { return .empty }
        var universal: ReadChoices = model.choices
        universal.timeZone = "UTC"
        let text: HTML = tr(
            """
            This file names no time zone, so it is read in that of its devices: {zone}. You can \
            <a>read it in UTC</a>, or choose another zone below.
            """, ["zone": zone], link: universal.url(model.job.url, replaces: model.replaces))
        return .notice(text, .neutral)
    }

    private var otherZone: HTML {
        guard let proposal = model.devicesZone else { return .empty }
        guard let zone = proposal.name else {
            let text: HTML = tr(
                """
                This file’s devices are in several time zones, but all its rows are read in \
                {applied}. For local times, add a column “timezone”, or upload a file for each zone.
                """, ["applied": model.choices.timeZone ?? "UTC"])
            return .notice(text, .waiting)
        }
        guard let applied = model.choices.timeZone else { return .empty }
        var local: ReadChoices = model.choices
        local.timeZone = zone
        let text: HTML = tr(
            """
            This file is read in {applied}, like your last one with these columns. Its devices \
            are in another time zone: <a>read it in {zone}</a>.
            """, ["applied": applied, "zone": zone],
            link: local.url(model.job.url, replaces: model.replaces))
        return .notice(text, .waiting)
    }

    private func options(_ outline: ColumnOutline?, _ found: ReadingsFindings?)
        -> ReadingOptionsView
    {
        ReadingOptionsView(
            job: model.job, choices: model.choices, deviceNames: model.deviceNames,
            mayServeClients: model.mayServeClients,
            columns: outline.map {
                ColumnTableView(outline: $0, choices: model.choices, found: found)
            }, replaces: model.replaces, hasEvidence: found?.counts[.heldForAttestors] != nil)
    }

    private func readings(_ found: ReadingsFindings) -> HTML {
        let note =
            found.outline.signature == nil
            ? .empty : tr("We'll remember your choices for files with the same columns.")
        let cards = [
            CorrectionView(
                model: model, found: found.corrections, lostWattHours: found.result.lostWattHours
            ).html,
            GenerationView(found: found).html, whichDevice(found),
            ThingsToCheckView(model: model, found: found).html, clients(found),
            .card(
                tr("How we read each column"), note: note, id: "columns",
                options(found.outline, found).form), devices(found),
        ]
        return .split(
            cards.joined(by: .empty), aside: IssuanceView(model: model, found: found).html)
    }

    /// A vendor's file often calls a registered device by another name.
    private func whichDevice(_ found: ReadingsFindings) -> HTML {
        guard found.deviceCount == 1, found.owners.isEmpty, !model.deviceNames.isEmpty,
            !found.outline.columns.contains(where: { $0.isFixed && $0.role == .device })
        else { return .empty }
        var others = model.choices
        others.device = nil
        let field = HTML.FormField("device", tr("Device"), suggestions: model.deviceNames)
        return .card(
            tr("Which device is it?"), note: tr("You have no device of the name in this file."),
            .form(
                model.job.url, tr("Use this device"), isQuestion: true,
                others.hidden + .fields([field], of: "own")))
    }

    private func clients(_ found: ReadingsFindings) -> HTML {
        guard found.owners.count > 1 else { return .empty }
        func cells(_ name: HTML, _ devices: Int, _ rows: Int, _ issued: ExpectedIssuance) -> [HTML]
        {
            [
                name, HTML(count: devices), HTML(count: rows),
                "\(decimal: issued.wattHours.thousandth)", "\(grouped: issued.drecs)",
            ]
        }
        let table = HTML.table(
            tr("Client by client"),
            [
                .text(tr("Client")), .number(tr("Devices")), .number(tr("Readings")),
                .number(tr("Issued now, kWh")), .number(tr("D-RECs")),
            ],
            found.owners.map {
                cells(
                    .cell(HTML(user: $0.name), detail: HTML($0.id.description)), $0.devices,
                    $0.rows,
                    $0.issuance)
            },
            total: cells(
                tr("Total"), found.matchedDevices, found.owners.reduce(0) { $0 + $1.rows },
                found.issuance), showsCaption: false)
        return .card(tr("Client by client"), id: "clients", table)
    }

    private func devices(_ found: ReadingsFindings) -> HTML {
        guard !found.devices.isEmpty else { return .empty }
        let rows = found.devices.map { device -> [HTML] in
            let owner = found.owners.first { $0.id == device.owner }
            let remark =
                owner.map { found.owners.count > 1 ? HTML(user: $0.name) : .empty }
                ?? tr("No matching device")
            return [
                .cell(HTML(user: device.name), detail: remark),
                device.period.map(HTML.init(days:)) ?? .empty, HTML(count: device.rows),
                "\(decimal: device.wattHours.thousandth)",
            ]
        }
        return .card(
            tr("Device by device"), note: .abridged(rows.count, of: found.deviceCount),
            actions: .link(model.download(.devices), tr("Download all")),
            .table(
                tr("Devices in the file"),
                [
                    .text(tr("Device")), .text(tr("Period")), .number(tr("Readings")),
                    .number(tr("In the file, kWh")),
                ], rows, showsCaption: false))
    }
}

extension HTML {
    init(count: Int) { self.init(Language.current.number(count)) }

    init(days: ClosedRange<Timestamp>) {
        let first = CivilDay(days.lowerBound)
        let last = CivilDay(days.upperBound)
        self.init(
            (first == last ? [first] : [first, last]).map(Language.current.day).joined(
                separator: " – "))
    }

    /// A form that records what the page shows. The style sheet puts a notice in its place while
    /// another form has edits that the preview does not show yet.
    static func confirmation(_ form: HTML) -> HTML {
        """
        <div class="confirmation">\(form)<p class="notice waiting">\
        \(tr("You changed how the file is read. Update the preview first."))</p></div>

        """
    }

    /// Says that a list shows only some of its rows; empty if it shows all.
    static func abridged(_ shown: Int, of total: Int) -> HTML {
        shown < total
            ? tr("Showing {shown} of {total}.", ["shown": shown, "total": total]) : .empty
    }
}
