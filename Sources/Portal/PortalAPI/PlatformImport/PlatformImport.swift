package import Client
package import Intake
import Ledger
import LedgerSchema
package import PortalCore
import PortalImports
package import Primitives
import Wire

/// Moves accounts, devices and readings from the D-REC platform. Every step skips what an earlier
/// run has done.
package struct PlatformImport {
    /// One result, which the caller shows.
    package enum Event: Sendable {
        /// The account is nil in a preview if it does not exist yet.
        case organization(id: UInt64, name: String, email: String?, AccountID?, invitation: String?)
        case refusedReading(line: Int, device: String, reason: String)
    }

    /// The result for one device. Energy is in 10⁻⁹ Wh.
    package struct Report: Sendable {
        var named: NamedDevice?
        /// The reason why the device cannot move.
        package var problem: ImportProblem?
        package var certified: UInt128 = 0
        /// Includes the energy that is held for a reviewer or attestors.
        package var imported: UInt128 = 0
        package var held: UInt128 = 0
        package var refused: UInt128 = 0
        package var forfeited: UInt128 = 0

        package var device: DeviceID? { named?.id }
    }

    let export: PlatformExport
    let signer: Signer
    let authenticator: Authenticator

    package var acceptsDoubts: Bool = false
    package var isPreview: Bool = true
    package var notify: (Event) -> Void = { _ in }

    package var client: NodeClient { signer.client }
    var store: PortalStore { authenticator.store }

    /// - Parameter folder: the portal's.
    package init(
        _ export: PlatformExport, _ signer: Signer, _ authenticator: Authenticator
    ) {
        self.export = export
        self.signer = signer
        self.authenticator = authenticator
    }

    /// - Returns: a report for each exported device.
    package func run() async throws -> [Report] {
        var reports: [Report] = export.devices.map { Report(certified: $0.certified) }
        func move() async throws {
            let accounts: [UInt64: AccountID] = try await moveAccounts()
            let directory: PlatformDirectory = PlatformDirectory(
                client: client, store: store, network: try await client.network())
            let owned: [UInt64: [Int]] = Dictionary(grouping: reports.indices) {
                export.devices[$0].organization
            }
            for (organization, indices) in owned.sorted(by: { $0.key < $1.key }) {
                try await moveDevices(indices, to: accounts[organization], directory, &reports)
            }
            try await moveReadings(&reports)
        }
        if isPreview {
            try await move()
        } else {
            // A killed run's last transaction may still become final, so it is settled first.
            let number: Digest = Digest.sha256(Array("platform import \(signer.account)".utf8))
            try await authenticator.context.outbox.resuming(
                JournalKey(number: number.bytes), move)
        }
        return reports
    }

    func signer(for account: AccountID) -> Signer {
        Signer(
            client: client, account: account, keys: signer.keys,
            path: authenticator.context.signer(account).path)
    }

    private func moveAccounts() async throws -> [UInt64: AccountID] {
        var accounts: [UInt64: AccountID] = try await store.importedAccounts()
        let own: V1.Account = try await client.get(.account(signer.account))
        let clients: [V1.Account] = try await client.clients(TotalsQuery(own.id)).filter {
            own.mayActForClients && !$0.roles.isEmpty
        }.map(\.account)
        let permitted: Set<AccountID> = Set(clients.map(\.id) + [own.id])
        let aggregators: Int = export.organizations.count { $0.request.kind == .aggregator }
        for organization in export.organizations {
            let id: UInt64 = organization.id
            let request: AccountRequest = organization.request
            var account: AccountID? = accounts[id] ?? organization.account
            var code: String?
            if account == nil {
                // Finds the account of a killed run, or one that a restored portal lacks.
                let match: V1.Account? = ([own] + clients.filter { $0.sponsor == own.id }).first {
                    $0.kind == request.kind
                        && (request.hasName(of: $0)
                            || $0.id == own.id && own.kind == .aggregator && aggregators == 1)
                        && !accounts.values.contains($0.id)
                }
                account = match?.id
                for key in match?.keys ?? [] where !isPreview && code == nil {
                    code = try await authenticator.newLink(key, by: signer)?.code
                }
            } else if let account, accounts[id] == nil,
                !permitted.contains(account) || accounts.values.contains(account)
            {
                throw ClientFailure.refused(
                    "organization \(id): \(account) has not delegated to \(own.id), "
                        + "or stands for another organization")
            }
            if account == nil, !own.kind.maySponsor {
                throw ClientFailure.refused(FailureReason(.sponsorNotPermitted))
            }
            if account == nil, !isPreview {
                (account, code) = try await authenticator.register(
                    request, for: request.legalName,
                    lending: OrganizationType(request.kind).lentRoles, by: signer)
            }
            // Before the id is stored, so that a kill cannot swallow the invitation.
            notify(
                .organization(
                    id: id, name: request.legalName, email: organization.email, account,
                    invitation: code))
            if let account, accounts.updateValue(account, forKey: id) == nil, !isPreview {
                try await store.remember(platformID: id, of: account)
            }
        }
        return accounts
    }
}
