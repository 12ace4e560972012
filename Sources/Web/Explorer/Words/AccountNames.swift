import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Names of the accounts that a page mentions, each asked for once.
struct AccountNames {
    private let gateway: any LedgerGateway
    private var names: [AccountID: String] = [:]

    init(_ gateway: any LedgerGateway) { self.gateway = gateway }

    /// Takes the names of accounts that are at hand.
    mutating func know(_ records: [some Listed]) {
        for case let record as AccountRecord in records {
            names[record.id] = record.value.legalName
        }
    }

    /// The legal name; empty for individuals, whose names are not on the ledger.
    mutating func name(_ id: AccountID) async throws -> String {
        if let known = names[id] { return known }
        let name = try await gateway.account(id)?.value.legalName ?? ""
        names[id] = name
        return name
    }

    /// The name alone, or the number of who has none.
    mutating func plain(_ id: AccountID) async throws -> HTML {
        let name = try await name(id)
        return name.isEmpty ? HTML(id.description) : HTML(user: name)
    }

    /// The name, linked, with the number.
    mutating func link(_ id: AccountID) async throws -> HTML {
        HTML.link(id, named: try await name(id))
    }

    /// The one who has all of some lots, or how many they are.
    mutating func owner(of lots: [LotRecord]) async throws -> HTML {
        let owners = Set(lots.map(\.owner))
        guard let one = owners.first, owners.count == 1 else {
            return tr("{count} owner", plural: "{count} owners", count: owners.count)
        }
        return try await link(one)
    }
}
