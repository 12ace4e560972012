import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Lists of everything with their filters, a page at a time.
struct ListPages: Sendable {
    static let size = 50
    /// How far items are counted: a list says what it knows, and looks no further.
    static let countLimit = 1_000

    let gateway: any LedgerGateway

    /// A list as the catalogue describes it.
    func page<Item: ListItem>(of type: Item.Type, _ asked: PageRequest) async throws -> Page {
        let description = Item.list
        let asked = try await withNumbers(asked, of: Item.self)
        var list = ListView(
            asked, "/" + description.name, description.title)
        list.verb = "drec \(description.verb)"
        list.note = description.note.map { HTML($0) } ?? .empty
        if Item.self == RecallRecord.self {
            list.note = .sentences([list.note, try await BadNews(gateway: gateway).totals()])
        }
        list.neighbours = try await ListNeighbours.links(of: description.name, gateway)
        let query = list.query(Item.self)
        let place = Item.isDescending ? "before" : "after"
        let position = try list.position(place) { Item.position($0) }
        let found = try await gateway.list(query, behind: position, limit: ListPages.size)
        var renderer = ListRenderer(gateway)
        if description.isHistory { list.end = try await end(found.next == nil) }
        // Counted for the first page alone.
        let count =
            list.isLater
            ? nil : try await gateway.count(query, upTo: ListPages.countLimit)
        return list.page(
            try await renderer.list(found.items), found,
            count: count.map { ($0, description.count($0.number)) }, next: (place, \.description))
    }

    /// Participants that are asked for by a name which one alone has, by their numbers.
    private func withNumbers<Item: Listed>(
        _ asked: PageRequest, of type: Item.Type
    ) async throws -> PageRequest {
        var asked = asked
        for filter in Item.list.filters {
            guard case .account = filter.domain, let text = asked.parameter(filter.name),
                filter.domain.read(filter.domain.written(text)) == nil
            else { continue }
            let found = try await gateway.named(text, limit: 20).accounts
            let exact = found.filter {
                $0.value.legalName.compare(text, options: .caseInsensitive) == .orderedSame
            }
            let one = found.count == 1 ? found : exact
            if one.count == 1 { asked.set(filter.name, to: one[0].id.description) }
        }
        return asked
    }

    func blocks(_ asked: PageRequest) async throws -> Page {
        var list = ListView(asked, "/blocks", Phrase("Blocks"))
        list.verb = "drec block list"
        let before = try list.number("before").map { Height($0) }
        let records = try await gateway.blocks(before: before, limit: ListPages.size + 1)
        let found = ListPage(records, limit: ListPages.size) { $0.height }
        list.end = try await end(found.next == nil)
        return list.page(
            Rows.blocks(found.items), found, count: nil,
            next: ("before", \.rawValue))
    }

    /// Reads of a device.
    func reads(_ asked: PageRequest) async throws -> Page {
        let id = try asked.device()
        guard let device = try await gateway.device(id) else {
            return Notices.notFound(Phrase("Device {id}", ["id": id.description]))
        }
        var list = ListView(
            asked, "/devices/\(id)/reads",
            Phrase("Readings of {device}", ["device": id.description]))
        list.heading =
            device.value.details.source == .paymentEvent
            ? tr("Readings of {device}, derived from payments", ["device": HTML.link(id)])
            : tr("Readings of {device}", ["device": HTML.link(id)])
        list.verb = "drec device readings \(id)"
        let month = list.month("month", Phrase("Month (UTC)").localized)
        let before = try list.number("before").map { Timestamp($0) }
        let records = try await gateway.reads(
            of: id, in: month, before: before, limit: ListPages.size + 1)
        let found = ListPage(records, limit: ListPages.size) { $0.window.start }
        list.end = try await end(found.next == nil)
        return list.page(
            Rows.reads(found.items), found, count: nil,
            next: ("before", \.rawValue))
    }

    /// What the end of a list of history says on a node that does not hold all of it.
    private func end(_ isLast: Bool) async throws -> HTML {
        isLast ? HTML.history(after: try await gateway.status().base) : .empty
    }
}
