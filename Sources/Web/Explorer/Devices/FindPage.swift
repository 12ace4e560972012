import Foundation
import Gateway
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import Primitives

/// Which devices a buyer could reserve, and what they generate; it needs no account.
struct FindPage: Sendable {
    static let path = "/find"
    private static let shownDevices = 10

    let gateway: any LedgerGateway
    let site: PublicSite

    func page(_ asked: PageRequest) async throws -> Page {
        let names = DeviceWish.questions.map(\.name)
        try asked.refuseOthers(than: Set(names + ["after"]), of: FindPage.path)
        let wish = DeviceWish(needsPeriod: false, asked.parameter)
        let fields = DeviceWish.questions.map {
            HTML.FormField(
                $0.name, HTML($0.label),
                $0.choices.isEmpty ? .input(HTML($0.input)) : .choice($0.choices),
                value: asked.parameter($0.name) ?? "", problem: wish.mistakes[$0.name]?.localized,
                isRequired: false)
        }
        let given = names.compactMap { name in asked.parameter(name).map { (name, $0) } }
        var criteria = wish.criteria
        criteria.after = try asked.parameter("after").map { text in
            guard let number = UInt64(decimal: text) else {
                throw BadParameter(text: text, advice: Phrase("Enter a whole number."))
            }
            return number
        }
        let found = wish.mistakes.isEmpty ? try await gateway.selection(criteria) : nil
        let told = found.map { answer($0, wish, given, after: criteria.after) } ?? .empty
        var devices: [DeviceRecord] = []
        for id in found?.devices.prefix(FindPage.shownDevices) ?? [] {
            if let device = try await gateway.device(id) { devices.append(device) }
        }
        var renderer = ListRenderer(gateway)
        let list = try await renderer.section(
            devices.count == found?.devices.count ? tr("The devices") : tr("The first of them"),
            devices)
        let form = HTML.form(
            FindPage.path, tr("Find devices"), isQuestion: true, HTML.fields(fields))
        let existing = tr("Energy that was generated already: <a>certificates</a>.", link: "/lots")
        return Page(
            title: Phrase("Find energy"), heading: tr("Find energy to reserve"),
            body: """
                \(told)<section>\(form)</section>
                \(list)<p>\(existing)</p>

                """, path: ListView.address(FindPage.path, given))
    }

    private func answer(
        _ found: DeviceSelection, _ wish: DeviceWish, _ given: [(name: String, value: String)],
        after: UInt64?
    ) -> HTML {
        let part = part(after: after, found.next, given)
        guard !found.devices.isEmpty else {
            guard part.isEmpty else {
                return "<p class=\"lead\">\(tr("No match in this part."))</p>\n" + part
            }
            let near = found.nearest.map { HTML($0.phrase) }.joined(by: ", ")
            return .lead(
                near.isEmpty
                    ? tr("No devices match.")
                    : tr("No devices match, but {alternatives}.", ["alternatives": near]))
        }
        let energy = wish.criteria.expected(
            of: found.yearWattHours / WattHours.perDREC,
            without: found.recordedWattHours / WattHours.perDREC)
        let count = found.devices.count
        let owners = tr("{count} owner", plural: "{count} owners", count: found.owners.count)
        let devices =
            part.isEmpty
            ? tr(
                "<b>{count} device</b> of {owners}", plural: "<b>{count} devices</b> of {owners}",
                count: count, ["owners": owners])
            : tr(
                "At least <b>{count} device</b> of {owners}",
                plural: "At least <b>{count} devices</b> of {owners}", count: count,
                ["owners": owners])
        let sentence =
            wish.criteria.freeFrom == nil
            ? tr(
                "{devices} can generate about <b>{amount} kWh</b> a year.",
                plural: "{devices} can generate about <b>{amount} kWh</b> a year.", count: count,
                ["devices": devices, "amount": energy])
            : tr(
                "{devices} can generate about <b>{amount} kWh</b> in that period.",
                plural: "{devices} can generate about <b>{amount} kWh</b> in that period.",
                count: count, ["devices": devices, "amount": energy])
        var answer = HTML.lead(sentence) + part
        if found.promised > 0 {
            answer += .paragraph(
                tr("Committed to others in that time: {number} more.", ["number": found.promised]))
        }
        if found.isFull {
            return answer
                + HTML.paragraph(tr("One reservation cannot ask for so many: narrow the search."))
        }
        guard let portal = site.isInPortal ? "" : site.portal else {
            return answer
                + HTML.paragraph(tr("Buyers reserve them through a member of the network."))
        }
        let address = ListView.address(portal + "/my/reservations", given)
        let text: HTML = part.isEmpty ? tr("Reserve the selection") : tr("Reserve all that match")
        return answer + .paragraph(.linkButton(address, text))
    }

    /// Which devices were looked at, and the way to the others; empty where it was all of them.
    private func part(
        after: UInt64?, _ next: UInt64?, _ given: [(name: String, value: String)]
    ) -> HTML {
        let first = after.map { "D\($0)" }
        guard let next else {
            return first.map {
                .paragraph(tr("This page searched the devices after {first}.", ["first": $0]))
            } ?? .empty
        }
        let last = DeviceID(next).description
        let address = ListView.address(FindPage.path, given + [("after", String(next))])
        return .paragraph(
            first.map {
                tr(
                    "This page searched the devices after {first} up to {last}.",
                    ["first": $0, "last": last])
            } ?? tr("This page searched the devices up to {last}.", ["last": last]),
            "<a href=\"\(address)\" rel=\"next\">\(tr("Search further"))</a>")
    }
}
