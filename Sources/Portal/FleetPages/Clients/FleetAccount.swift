package import Client
package import FormData
package import Ledger
package import LedgerSchema
package import Markup
package import PortalCore
import PortalImports
package import PortalKit
package import Primitives
package import Wire

/// The user's account or one of its clients, with its figures and the state of its uploads.
package struct FleetAccount: Sendable {
    /// A connection to a partner's database that needs attention.
    struct SourceProblem: Sendable {
        let name: String
        let hasFailed: Bool
        let jobWithRefusals: Int64?
    }

    package let id: AccountID
    package var name: String
    let country: CountryCode
    package let kind: ProtoAccountKind
    package var status = ProtoAccountStatus.active
    var suspension: V1.Suspension?
    /// The name of whoever has suspended it, if that was looked up.
    package var suspendedBy: String?
    /// The user's roles in this account; nil if the user may not act for it.
    package var roles: KeyRoles?
    package var totals: AccountTotals
    /// The energy that it may still have issued without an approval; nil for none.
    package var allowanceWattHours: UInt64?
    /// The latest sale with each kind of open work, if it is known.
    package var sales: [OpenWork: LogIndex] = [:]
    var latestFile: FileSummary?
    /// Its refused rows in the latest file, whether that was its own or served several clients.
    var refusedRows = 0
    var sources: [SourceProblem] = []
    /// The key of its first user, until that user has joined.
    package var invitation: PublicKey?
}

extension FleetAccount {
    package init(_ account: V1.Account, roles: KeyRoles?, totals: AccountTotals) {
        self.init(
            id: account.id, name: account.name, country: account.country, kind: account.kind,
            status: account.status, suspension: account.suspension, roles: roles, totals: totals,
            allowanceWattHours: account.allowanceWattHours)
    }

    /// A button that switches to this account and opens one of its pages.
    package func switchButton(_ label: HTML, to path: PortalURL = .overview) -> HTML {
        .button(label, .switchAccount, ["account": id.description, "to": path.text])
    }
}

/// Loads the accounts that a user works with.
package struct FleetLoader: VisitorPage {
    /// Older problems with a file no longer ask for attention.
    private static let recentSeconds = 30 * Timestamp.secondsPerDay

    package let visit: Visit

    package init(visit: Visit) { self.visit = visit }

    /// A user who acts for a client does not see that client's own clients.
    package var scope: TotalsQuery {
        TotalsQuery(visitor.account, withClients: !visitor.isClient && visitor.mayActForClients)
    }

    /// The accounts that the user's own account has registered or may act for.
    package func clients(year: UInt32? = nil) async throws -> [FleetAccount] {
        let invited = try await store.firstPersonKeys(sponsoredBy: visitor.own)
        var clients: [FleetAccount] = []
        for record in try await client.clients(TotalsQuery(visitor.own, year: year)) {
            let mayAct: Bool = visitor.mayActForClients && !record.roles.isEmpty
            let roles: KeyRoles? = mayAct ? record.roles.intersection(visitor.roles) : nil
            var client = FleetAccount(record.account, roles: roles, totals: record.totals)
            if visitor.maySponsor {
                client.invitation = record.account.keys.first(where: invited.contains)
            }
            if record.account.legalName == nil {
                // The ledger has no names of individuals.
                let people = try await store.keyHolders(in: client.id)
                client.name =
                    record.account.keys.compactMap { people[$0]?.name }.first ?? client.name
            }
            clients.append(client)
        }
        return clients
    }

    /// The clients within ``scope``.
    package func managedClients(year: UInt32? = nil) async throws -> [FleetAccount] {
        visitor.isClient ? [] : try await clients(year: year).filter { $0.roles != nil }
    }

    /// Adds the latest file and the failing connections of the accounts that the user may act for.
    package func withUploads(_ accounts: [FleetAccount], at now: Timestamp) async throws
        -> [FleetAccount]
    {
        let roles = accounts.rolesByAccount
        let start = now.rawValue - Self.recentSeconds
        let files = try await store.latestFiles(of: roles, since: start)
        // The list of clients does not include the account that sent their shared files.
        let shared = try await store.sharedFiles(
            of: [visitor.account: visitor.roles], since: start)
        // An unreadable file is in the operator's log, and no reason to fail a page.
        let sources = (try? PartnerSourceFile(folder: context.folder).load()) ?? []
        var accounts = accounts
        for (index, account) in accounts.enumerated() where account.roles != nil {
            accounts[index].latestFile = files[account.id]
            let own = files[account.id].map { (job: $0.id, refused: $0.refused) }
            accounts[index].refusedRows =
                [own, shared[account.id]].compactMap(\.self).max { $0.job < $1.job }?.refused ?? 0
            for source in sources where source.account == account.id {
                let state = try await store.state(ofSource: source.name)
                accounts[index].sources.append(
                    .init(
                        name: source.name, hasFailed: state.hasFailed,
                        jobWithRefusals: state.jobWithRefusals))
            }
        }
        return accounts
    }
}

extension [FleetAccount] {
    package var rolesByAccount: [AccountID: KeyRoles] { reduce(into: [:]) { $0[$1.id] = $1.roles } }
}

extension FormValues {
    /// The year that a URL selects; nil for the latest year with readings.
    package var totalsYear: UInt32? {
        UInt32(self["year"]).flatMap { (1_970...9_999).contains($0) ? $0 : nil }
    }
}
