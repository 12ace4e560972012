import Gateway
import LedgerSchema
import Localization
import Markup

/// Lists that somebody on one of them may look for: they share an entry of the menu.
enum ListNeighbours {
    /// Every list that has a page.
    static let groups: [[any ListItem.Type]] = [
        [LotRecord.self, OfferRecord.self, CertificateRecord.self],
        [RedemptionRecord.self, RetirementRecord.self, ReservationRecord.self],
        [DeviceRecord.self, PoolRecord.self, ReviewRecord.self, AttestedSubmission.self],
        [AccountRecord.self, AttestorRecord.self], [TransactionRecord.self],
        [RecallRecord.self, InspectionRecord.self],
    ]

    /// Links to the others; nothing for a list that stands alone.
    static func links(of name: String, _ gateway: any LedgerGateway) async throws -> HTML {
        let hidden: [String] = try await unusedLists(gateway) + [name]
        let group = groups.first { $0.contains { address($0).name == name } } ?? []
        var links = group.map { address($0) }.filter { !hidden.contains($0.name) }
            .map { HTML.link("/" + $0.name, HTML($0.title)) }
        if [DeviceRecord.list.name, ReservationRecord.list.name].contains(name) {
            links.insert(HTML.link(FindPage.path, tr("Find energy to reserve")), at: 0)
        }
        let line = tr("See also: {links}", ["links": links.joined(by: ", ")])
        return links.isEmpty ? .empty : "<p class=\"screen\">\(line)</p>\n"
    }

    private static func unusedLists(_ gateway: any LedgerGateway) async throws -> [String] {
        var names: [String] = []
        if try await !gateway.usesEDM() { names.append(OfferRecord.list.name) }
        if try await !gateway.usesRegistries() {
            names += [CertificateRecord.list.name, AttestedSubmission.list.name]
        }
        return names
    }

    private static func address<Item: Listed>(
        _ type: Item.Type
    ) -> (name: String, title: String) {
        (Item.list.name, Item.list.title.localized)
    }
}
