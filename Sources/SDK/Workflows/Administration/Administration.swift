import Foundation
package import Ledger
package import Primitives
import SwiftProtobuf
package import Wire

/// A decision about access or trust, which only the ledger's rules validate.
package enum Administration: Equatable, Sendable {
    case approve(AccountID)
    case suspend(AccountID, ProtoSuspensionReason = .unspecified)
    /// No roles end the delegation.
    case delegate(AccountID, KeyRoles)
    case cancelYield(CountryCode, effective: Timestamp)
    case revokeAttestation(LogIndex, attestor: AccountID, ProtoRevocationReason)

    package var action: ProtoTransactionBody.OneOf_Action {
        switch self {
        case .approve(let id): .approveAccount(.with { $0.account = id.rawValue })
        case .suspend(let id, let reason):
            .suspendAccount(.with { ($0.account, $0.reason) = (id.rawValue, reason) })
        case .delegate(let id, let roles):
            .changeDelegation(
                .with {
                    $0.delegate = id.rawValue
                    $0.roles = roles.rawValue
                })
        case .cancelYield(let country, let effective):
            .cancelPending(
                .with {
                    $0.country = country.description
                    $0.effective = effective.rawValue
                })
        case .revokeAttestation(let entry, let attestor, let reason):
            .revokeAttestation(
                .with {
                    $0.attestor = attestor.rawValue
                    $0.verifications = [entry.rawValue]
                    $0.reason = reason
                })
        }
    }
}
