import Foundation
import GRDB
package import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The hashes of an owner's names for its devices, and who may know their secrets.
extension ChainAccess {
    /// In the order of registration.
    package func nameHashes(of owner: AccountID, after last: DeviceID, limit: Int) throws
        -> [(device: DeviceID, hash: Digest)]
    {
        let numbers: [Int64] = try Int64.fetchAll(
            db,
            sql: """
                SELECT device FROM account_device WHERE account = ? AND device > ?
                ORDER BY device LIMIT ?
                """, arguments: [owner.sql, last.sql, limit])
        return try numbers.map { DeviceID(unsigned($0)) }.map { device in
            guard let value = try lastRevision(of: device)?.value,
                let hash = Digest(bytes: value.externalIDHash)
            else { throw StoreError.damaged("hash of a device's name") }
            return (device, hash)
        }
    }

    package func firstActive(among devices: [DeviceID]) throws -> DeviceID? {
        try devices.first { try lastRevision(of: $0)?.value.status == .active }
    }

    /// Nil for a key of the owner, of its delegate, or of an attestor who compares files with its
    /// readings. The initiative's keys count if they may read profiles, which hold the names.
    package func refusal(ofNamesOf owner: AccountID, to key: PublicKey) throws -> RefusalCode? {
        guard try account(owner) != nil else { return .accountUnknown }
        guard let value = try message(ProtoKeyValue.self, for: .key(key)) else {
            return .unknownKey
        }
        guard value.removedAt == 0 else { return .keyRemoved }
        let holder: AccountID = .init(value.account)
        if holder == owner { return nil }
        guard let account = try account(holder), account.status == .active else {
            return .notAuthorised
        }
        let roles: KeyRoles = .init(rawValue: value.roles)
        if holder == .initiative, !roles.isDisjoint(with: [.admin, .devices]) { return nil }
        let delegation: ProtoDelegationValue? = try message(
            ProtoDelegationValue.self, for: .delegation(from: owner, to: holder))
        if delegation?.removedAt == 0 { return nil }
        guard roles.contains(.attesting), try hasEvidenceForAttestors(owner) else {
            return .notAuthorised
        }
        let listing: ProtoAttestorValue? = try message(
            ProtoAttestorValue.self, for: .attestor(holder))
        return account.kind.attests != nil && listing?.bannedAt == 0 ? nil : .notAttestor
    }

    private func hasEvidenceForAttestors(_ owner: AccountID) throws -> Bool {
        try Bool.fetchOne(
            db, sql: "SELECT EXISTS (SELECT 1 FROM posting WHERE facet = ? AND value = ?)",
            arguments: [Int64(Facet.verificationOwner.rawValue), owner.sql]) == true
    }
}
