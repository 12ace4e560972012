package import Client
package import Ledger
import LedgerSchema
package import Primitives

/// The delegations that are in force.
extension NodeClient {
    /// The roles that `owner` has delegated to `delegate`; nil if none are in force.
    package func roles(of delegate: AccountID, for owner: AccountID) async throws -> KeyRoles? {
        guard let account = try await find(.account(delegate)) else { return nil }
        return try await roles(of: account, for: owner)
    }

    func roles(of delegate: V1.Account, for owner: AccountID) async throws -> KeyRoles? {
        guard delegate.id != owner, delegate.mayActForClients else { return nil }
        return try await all(.delegations(of: owner)).first {
            $0.delegate == delegate.id && $0.validUntilEntry == nil
        }?.roles
    }

    /// The roles that are in force for each client of an account.
    package func clientRoles(of delegate: AccountID) async throws -> [AccountID: KeyRoles] {
        let delegating: [V1.ClientAccount] = try await clients(TotalsQuery(delegate))
            .filter { !$0.roles.isEmpty }
        guard !delegating.isEmpty, try await get(.account(delegate)).mayActForClients else {
            return [:]
        }
        return delegating.reduce(into: [:]) { $0[$1.account.id] = $1.roles }
    }
}
