import Client
import FleetPages
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The recorded energy, divided into what is issued and the reasons why the rest waits.
struct WaitingView {
    private static let tones: [Tone] = [.sun, .blue, .neutral, .spent, .good, .waiting]
    private static let namedGroups: Int = 5

    let model: OverviewModel

    private var progress: FleetProgress { model.progress }

    /// With all three decimals, so that the figures add up.
    private static func exact(_ wattHours: UInt64) -> HTML { "\(decimal: wattHours.thousandth)" }

    var figures: [HTML] {
        let why: HTML = tr("Not certificates yet. <a>Why?</a>", link: "#why")
        let valid: UInt64 = model.totals.vintages.reduce(0) { $0 + $1.issuedWattHours }
        let issuedNote: HTML =
            valid < progress.issued
            ? tr(
                "{energy} kWh after corrections and recalls",
                ["energy": PhraseValue.number(valid.thousandth)])
            : tr("Only whole kWh are certificates")
        return [
            .stat(
                tr("Recorded", context: "energy"), Self.exact(progress.recorded), unit: "kWh",
                note: tr("All years")),
            .stat(
                tr("Waiting"), Self.exact(progress.waiting), unit: "kWh",
                note: progress.waiting > 0 ? why : .empty),
            .stat(
                tr("Issued"), Self.exact(progress.issued), unit: "kWh",
                note: issuedNote),
        ]
    }

    /// Empty if nothing waits.
    var card: HTML {
        let all: [WaitingGroup] = model.waitingGroups.filter { $0.group.wattHours > 0 }
        let reasons: [[WaitingGroup]] = WaitingReason.allCases.map { reason in
            all.filter { $0.group.reason == reason }
        }.filter { !$0.isEmpty }
        guard !reasons.isEmpty else { return .empty }
        let parts: [(value: UInt64, tone: Tone)] = reasons.enumerated().map { index, groups in
            (groups.reduce(0) { $0 + $1.group.wattHours }, Self.tones[index % Self.tones.count])
        }
        let items: [HTML] = zip(reasons, parts).map { groups, part in
            let reason: WaitingReason = groups[0].group.reason
            return """
                <li data-reason="\(reason.rawValue)"><p class="head">\
                <b>\(HTML.swatch(HTML(reason.phrase), part.tone))</b> \
                <span>\(Self.exact(part.value)) kWh</span></p>\(details(of: groups))</li>

                """
        }
        return .card(
            tr(
                "Why {energy} kWh wait", ["energy": PhraseValue.number(progress.waiting.thousandth)]
            ), id: "why",
            .meter(parts) + "<ul class=\"reasons\">\(items)</ul>"
                + .paragraph(tr("Waiting energy is safely recorded. You need not upload it again."))
                + allowanceOffer(for: all))
    }

    /// The alternative to an approval. Empty unless it could help the user's own account.
    private func allowanceOffer(for groups: [WaitingGroup]) -> HTML {
        let lacksApproval: Bool = groups.map(\.group).contains {
            $0.owner == model.account.id
                && ($0.reason.needsPapers || [.question, .withReviewer].contains($0.reason))
        }
        guard lacksApproval, model.account.roles?.contains(.metering) == true,
            let allowance = model.account.allowanceWattHours
        else { return .empty }
        let offer: HTML = tr(
            """
            If you cannot wait for the approval, up to {energy} kWh can be issued now, with the \
            lowest grade for good.
            """, ["energy": PhraseValue.number(allowance.thousandth)])
        let fields: HTML =
            HTML.formNumber + .hidden("do", Procedure.issue.rawValue)
            + .hidden(RequestField.declared.rawValue, "yes")
        return .paragraph(offer)
            + .form(.overview, tr("Issue as Declared"), isPrimary: false, fields)
    }

    /// Explains the largest group, and gives the energy of each part.
    private func details(of groups: [WaitingGroup]) -> HTML {
        let first: WaitingGroup = groups[0]
        guard groups.count > 1 else { return .small("\(name(of: first)) · \(first.explanation)") }
        var lines: [HTML] = groups.prefix(Self.namedGroups).map {
            "\(name(of: $0)) · \(Self.exact($0.group.wattHours)) kWh"
        }
        lines[0] = "\(lines[0]) · \(first.explanation)"
        let rest: [FleetProgress.Group] = groups.dropFirst(Self.namedGroups).map(\.group)
        if !rest.isEmpty {
            let count: Int = rest.reduce(0) { $0 + $1.devices.count }
            let energy: UInt64 = rest.reduce(0) { $0 + $1.wattHours }
            lines.append("\(Self.more(count)) · \(Self.exact(energy)) kWh")
        }
        return lines.map { HTML.small($0) }.joined(by: .empty)
    }

    private func name(of group: WaitingGroup) -> HTML {
        group.client.map { "\(user: $0.name) · \(group.devices)" }
            ?? .link(group.page, HTML(group.devices))
    }

    private static func more(_ count: Int) -> HTML {
        tr("{count} more device", plural: "{count} more devices", count: count)
    }

    /// One row for the devices that are not listed, so that the rows add up to the total.
    private var unlisted: [[HTML]] {
        let listed: [DeviceProgress] = model.listedDevices
        let count: Int = progress.devices.count - listed.count
        guard count > 0 else { return [] }
        let issued: UInt64 = listed.reduce(progress.issued) { $0 - $1.issued }
        let waiting: UInt64 = listed.reduce(progress.waiting) { $0 - min($0, $1.waiting) }
        return [[Self.more(count), .empty, Self.exact(issued), Self.exact(waiting)]]
    }

    /// Empty unless energy waits, or devices lack a required approval.
    var devices: HTML {
        guard !model.waitingGroups.isEmpty else { return .empty }
        let rows: [[HTML]] = model.listedDevices.map { device in
            [
                .cell(
                    .link(.device(device.id), HTML(user: model.name(of: device.id))),
                    detail: "\(device.id.description) · \(decimal: device.watts.thousandth) kW"),
                progress.badge(of: device), Self.exact(device.issued), Self.exact(device.waiting),
            ]
        }
        let count: HTML = tr(
            "{count} device", plural: "{count} devices", count: progress.devices.count)
        return .card(
            tr("Your devices"), actions: .link(.devices, tr("All devices")),
            .table(
                tr("Your devices"),
                [
                    .text(tr("Device")), .text(tr("Approval")), .number(tr("Issued, kWh")),
                    .number(tr("Waiting, kWh")),
                ],
                rows + unlisted,
                total: [count, .empty, Self.exact(progress.issued), Self.exact(progress.waiting)],
                showsCaption: false))
    }
}
