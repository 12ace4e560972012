import Foundation
import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// A participant: who it is, what it has used, its certificates and devices, what it did, its keys.
struct AccountPage: Sendable {
    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let id = try asked.identified(Phrase("Enter an account’s id, such as A17.")) {
            if case .account(let id) = $0 { id } else { nil }
        }
        guard let record = try await gateway.account(id) else {
            return Notices.notFound(Phrase("Account {id}", ["id": id.description]))
        }
        var renderer = ListRenderer(gateway, for: id)
        let uses: [RedemptionRecord] = try await items(of: id, .redemptionAccount, limit: 5)
        let lots: [LotRecord] = try await items(of: id, .lotOwner)
        let devices: [DeviceRecord] = try await items(of: id, .deviceOwner)
        let entries: [TransactionRecord] = try await items(of: id, .transactionAccount)
        let sections = [
            try await renderer.section(
                tr("Latest redemption statements"), uses,
                all("/redemptions?account=\(id)", tr("All its statements")) + sheet(uses)),
            try await renderer.section(
                tr("Certificates"), lots, all("/lots?owner=\(id)", tr("All its certificates"))),
            try await renderer.section(
                tr("Solar devices"), devices, all("/devices?owner=\(id)", tr("All its devices"))),
            try await renderer.section(
                tr("Latest activity"), entries,
                all("/transactions?account=\(id)", tr("All its entries in the ledger"))),
        ]
        let status: [HTML] = [
            try await renderer.feed.names.suspension(of: record),
            try await BadNews(gateway: gateway).recalls(of: id.rawValue, &renderer.feed.names),
            try await renderer.feed.names.pendingRecovery(of: record),
            try await renderer.feed.names.verification(of: record), try await projects(of: id),
        ]
        let value = record.value
        let unnamed = Phrase("Account {id}", ["id": id.description])
        let heading = value.legalName.isEmpty ? HTML(unnamed) : HTML(user: value.legalName)
        return Page(
            title: value.legalName.isEmpty
                ? unnamed : Phrase(verbatim: "\(value.legalName), \(id)"),
            heading: value.status == .active
                ? heading : "\(heading) \(HTML.badge(value.status))",
            body: """
                <p class="lead">\(record.inWords) · \(id.description)</p>
                \(status)\(sections)\
                \(HTML.folded(
                    tr("Who may act for it, keys and proof"),
                    try await facts(record, &renderer.feed.names)))
                """,
            json: "/v1/accounts/\(id)", path: "/accounts/\(id)", commands: ["drec show \(id)"])
    }

    private func projects(of id: AccountID) async throws -> HTML {
        var query: MarketQuery = MarketQuery()
        query.sellers = [id]
        guard let count = try await gateway.market?.search(query).matches, count > 0 else {
            return .empty
        }
        return all(
            "/pages?seller=\(id)", tr("{count} project", plural: "{count} projects", count: count))
    }

    /// The first of an account's items in a list.
    private func items<Item: Listed>(
        of id: AccountID, _ facet: Facet, limit: Int = 6
    ) async throws -> [Item] {
        let query = ListQuery<Item>([facet: .number(id.rawValue)])
        return try await gateway.list(query, behind: nil, limit: limit).items
    }

    /// Several statements to print as one.
    private func sheet(_ uses: [RedemptionRecord]) -> HTML {
        guard uses.count > 1 else { return .empty }
        let numbers = uses.map { String($0.entry.rawValue) }.joined(separator: ",")
        return all("/redemptions/\(numbers)", tr("Print these on one sheet"))
    }

    private func all(_ path: String, _ text: HTML) -> HTML {
        "<p>\(HTML.link(path, text))</p>\n"
    }

    private func facts(
        _ record: AccountRecord, _ names: inout AccountNames
    ) async throws -> HTML {
        let value = record.value
        var sponsor = HTML.empty
        if value.sponsor > 0 { sponsor = try await names.link(AccountID(value.sponsor)) }
        var delegates: [HTML] = []
        for delegate in value.delegates {
            delegates.append(try await names.link(AccountID(delegate)))
        }
        var keys: [HTML] = []
        for bytes in value.keys {
            let text = HTML.hex(bytes)
            guard let key = PublicKey(bytes: bytes), let found = try await gateway.key(key) else {
                keys.append(text)
                continue
            }
            keys.append("\(text) (\(Words.roles(found.value.roles)))")
        }
        let registered: HTML =
            value.registeredAt == 0
            ? tr("In the genesis file") : HTML.link(entry: LogIndex(value.registeredAt - 1))
        return HTML.facts([
            (tr("Registered by"), registered),
            (
                tr("Submitted with"),
                value.channel == .unspecified ? .empty : HTML(value.channel.label)
            ),
            (tr("Sponsor"), sponsor),
            (tr("May act for this account"), delegates.joined(by: ", ")),
            (tr("Keys"), keys.joined(by: "<br>\n")),
            (tr("Takeover key"), value.takeoverKey.isEmpty ? tr("None") : .hex(value.takeoverKey)),
            (tr("Profile"), value.profileRoot.isEmpty ? .empty : .hex(value.profileRoot)),
            (
                tr("Proof"),
                HTML.proof(of: record.id.description, at: "/v1/accounts/\(record.id)/proof")
            ),
        ])
    }
}
