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

    let model: OverviewModel

    private var progress: FleetProgress { model.progress }

    /// With all three decimals, so that the figures add up.
    private static func exact(_ wattHours: UInt64) -> HTML { "\(decimal: wattHours.thousandth)" }

    var figures: [HTML] {
        let why: HTML = tr("Not certificates yet. <a>Why?</a>", link: "#why")
        return [
            .stat(
                tr("Recorded", context: "energy"), Self.exact(progress.recorded), unit: "kWh",
                note: tr("All years")),
            .stat(
                tr("Waiting"), Self.exact(progress.waiting), unit: "kWh",
                note: progress.waiting > 0 ? why : .empty),
            .stat(
                tr("Issued"), Self.exact(progress.issued), unit: "kWh",
                note: tr("Only whole kWh are certificates")),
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
        )
    }

    /// Explains the largest group, and counts the devices of the others.
    private func details(of groups: [WaitingGroup]) -> HTML {
        let first: WaitingGroup = groups[0]
        let devices: HTML =
            first.client.map { "\(user: $0.name) · \(first.devices)" }
            ?? .link(first.page, HTML(first.devices))
        let others: Int = groups.dropFirst().reduce(0) { $0 + $1.group.devices.count }
        return .small("\(devices) · \(first.explanation)")
            + .small(
                others > 0
                    ? tr("{count} more device", plural: "{count} more devices", count: others)
                    : .empty)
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
                rows,
                total: [count, .empty, Self.exact(progress.issued), Self.exact(progress.waiting)],
                showsCaption: false))
    }
}
