import Catalogue
import Foundation
import Gateway
import HTTPTypes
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
                value: asked.parameter($0.name) ?? "", problem: wish.problems[$0.name],
                isRequired: false)
        }
        let given = names.compactMap { name in asked.parameter(name).map { (name, $0) } }
        var criteria = wish.criteria
        criteria.after = try asked.parameter("after").map { text in
            guard let number = UInt64(decimal: text) else {
                throw BadParameter(text: text, wanted: "a device’s number")
            }
            return number
        }
        let found = wish.problems.isEmpty ? try await gateway.selection(criteria) : nil
        let told = found.map { answer($0, wish, given, after: criteria.after) } ?? .empty
        var devices: [DeviceRecord] = []
        for id in found?.devices.prefix(FindPage.shownDevices) ?? [] {
            if let device = try await gateway.device(id) { devices.append(device) }
        }
        var renderer = ListRenderer(gateway)
        let list = try await renderer.section(
            devices.count == found?.devices.count ? "The devices" : "The first of them", devices)
        let form = HTML.form(FindPage.path, "Find devices", isQuestion: true, HTML.fields(fields))
        return Page(
            title: "Find energy", heading: "Find energy to reserve",
            body: """
                \(told)<section>\(form)</section>
                \(list)<p>Energy that was generated already: <a href="/lots">certificates</a>.</p>

                """, path: ListView.address(FindPage.path, given))
    }

    private func answer(
        _ found: DeviceSelection, _ wish: DeviceWish, _ given: [(name: String, value: String)],
        after: UInt64?
    ) -> HTML {
        let part = part(after: after, found.next, given)
        guard !found.devices.isEmpty else {
            guard part.isEmpty else {
                return "<p class=\"lead\">No match in this part.</p>\n" + part
            }
            let near = found.nearest.map(\.words).joined(separator: ", ")
            return "<p class=\"lead\">No devices match\(near.isEmpty ? "" : ", but " + near).</p>\n"
        }
        let energy = wish.criteria.expected(
            of: found.yearWattHours / WattHours.perDREC,
            without: found.recordedWattHours / WattHours.perDREC)
        var answer: HTML = """
            <p class="lead">\(part.isEmpty ? "" : "At least ")\
            <strong>\(count: UInt64(found.devices.count), "device", "devices")</strong> of \
            \(count: UInt64(found.owners.count), "owner", "owners") can generate about \
            <strong>\(grouped: energy) kWh</strong> \
            \(wish.criteria.freeFrom == nil ? "a year" : "in that period").</p>
            \(part)
            """
        if found.promised > 0 {
            answer += "<p>Promised to others in that time: \(grouped: found.promised) more.</p>\n"
        }
        if found.isFull {
            return answer + "<p>One reservation cannot ask for so many: narrow the search.</p>\n"
        }
        guard let portal = site.isInPortal ? "" : site.portal else {
            return answer + "<p>Buyers reserve them through a member of the network.</p>\n"
        }
        let address = ListView.address(portal + "/my/reservations", given)
        let text: HTML = part.isEmpty ? "Reserve the selection" : "Reserve all that match"
        return answer + "<p><a class=\"button\" href=\"\(address)\">\(text)</a></p>\n"
    }

    /// Which devices were looked at, and the way to the others; empty where it was all of them.
    private func part(
        after: UInt64?, _ next: UInt64?, _ given: [(name: String, value: String)]
    ) -> HTML {
        let begin = after.map { " after D\($0)" } ?? ""
        guard let next else {
            return after == nil ? .empty : "<p>This page searched the devices\(begin).</p>\n"
        }
        let address = ListView.address(FindPage.path, given + [("after", String(next))])
        return """
            <p>This page searched the devices\(begin) up to \(DeviceID(next).description). \
            <a href="\(address)" rel="next">Search further</a></p>

            """
    }
}
