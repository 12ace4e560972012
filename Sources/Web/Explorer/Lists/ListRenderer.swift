import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// A record as a list shows it: a line that says what it is, and details below.
protocol ListItem: Listed {
    /// An item of a list in HTML.
    func html(by renderer: inout ListRenderer) async throws -> HTML
}

/// Renders lists of items, and asks once for each account, project and programme that they name.
struct ListRenderer {
    private let gateway: any LedgerGateway
    /// The account whose page it is, which is not named in each item.
    private let host: AccountID?
    var feed: ActivityFeed
    private var projects: [PoolID: ProtoProjectValue] = [:]
    private var programmes: [UInt64: ProtoProgramme]?

    init(_ gateway: any LedgerGateway, for host: AccountID? = nil) {
        self.gateway = gateway
        self.host = host
        feed = ActivityFeed(gateway)
    }

    mutating func list(_ items: [some ListItem]) async throws -> HTML {
        feed.names.know(items)
        var rows: [HTML] = []
        for item in items { rows.append(try await item.html(by: &self)) }
        return HTML.feed(rows)
    }

    /// Items under a heading, and what stands below them; nothing where there are none.
    mutating func section(
        _ heading: HTML, _ items: [some ListItem], _ below: HTML = .empty
    ) async throws -> HTML {
        items.isEmpty ? .empty : HTML.section(heading, try await list(items) + below)
    }

    /// The name alone, or the number of who has none.
    mutating func name(_ account: UInt64) async throws -> HTML {
        try await feed.names.plain(AccountID(account))
    }

    /// The name, linked; nothing where it is the page's own.
    mutating func other(_ account: UInt64) async throws -> HTML {
        let id = AccountID(account)
        guard id != host else { return .empty }
        return HTML.link("/accounts/\(id)", try await feed.names.plain(id))
    }

    func standing(of readings: AttestedSubmission) async throws -> [Standing.Part] {
        try await gateway.standing(of: readings)
    }

    private mutating func project(_ id: PoolID) async throws -> ProtoProjectValue {
        if let known = projects[id] { return known }
        let value = try await gateway.project(id)?.value ?? ProtoProjectValue()
        projects[id] = value
        return value
    }

    /// `Kenya, 2025`
    mutating func origin(of series: SeriesID) async throws -> HTML {
        let country = try await project(series.project).country
        return "\(Words.country(country)), \(String(series.vintage))"
    }

    mutating func programme(_ number: UInt64) async throws -> HTML {
        if programmes == nil {
            programmes = Dictionary(
                try await gateway.programmes().map { ($0.number, $0.value) },
                uniquingKeysWith: { $1 })
        }
        return programmes?[number].map { HTML(user: $0.title) }
            ?? tr("programme {number}", ["number": String(number)])
    }
}
