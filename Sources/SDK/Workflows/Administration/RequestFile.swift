package import Client
import Foundation
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// A request for an account or for access to one, signed by its new key. It holds no secret.
///
/// The file is a `TransactionBody` in Protobuf's JSON, with only network, account and action.
package struct RequestFile: Sendable {
    package static let byteLimit: Int = 16 * 1_024

    private var body: ProtoTransactionBody = ProtoTransactionBody()
    package let action: AnyAction

    /// - Parameter account: the sponsor of a new account, or the account that gets the key.
    package init(
        _ action: AnyAction, signedBy key: any AccountKey, for account: AccountID,
        network: Digest, at now: Timestamp
    ) throws {
        self.action = try action.consented(
            by: [key], network: network, account: account,
            notAfter: Timestamp(now.rawValue + LedgerLimits.consentSeconds))
        (body.network, body.account, body.action) = (
            Data(network.bytes), account.rawValue, self.action
        )
    }

    /// - Throws: a refusal unless it is such a file, in UTF-8 or UTF-16.
    package init(parsing bytes: [UInt8]) throws {
        let isWide: Bool = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
        guard bytes.count <= Self.byteLimit,
            let text = String(bytes: bytes, encoding: isWide ? .utf16 : .utf8),
            let body = try? ProtoTransactionBody(
                jsonString: String(text.trimmingPrefix("\u{FEFF}"))),
            let action = body.action, action.consent != nil,
            // The recipient would not see these.
            body.changeKeys.remove.isEmpty, body.registerAccount.delegate == 0,
            body.registerAccount.profileRoot.isEmpty
        else { throw ClientFailure.refused(Phrase("This is not a request file.")) }
        (self.body, self.action) = (body, action)
    }

    package var text: String { ((try? body.jsonString()) ?? "") + "\n" }
    package var account: AccountID { AccountID(body.account) }
    package var expiry: Timestamp { min(Timestamp(action.consent?.notAfter ?? 0), .maximum) }

    package var registration: ProtoRegisterAccount? {
        if case .registerAccount(let action) = action { action } else { nil }
    }

    /// 96 bits in groups of four digits, to compare by phone.
    package var fingerprint: String {
        Array(Digest.sha256(Array(body.canonicalBytes)).bytes.prefix(12)).batched(upTo: 2).map(
            \.hex
        ).joined(separator: " ")
    }

    /// Everything that the recipient would sign, in the current language.
    package var facts: [(label: Phrase, value: String)] {
        var facts: [(Phrase, String)] = [
            (registration == nil ? Phrase("Account") : Phrase("Sponsor"), "\(account)")
        ]
        if let new = registration {
            facts += [
                (Phrase("Legal name"), new.legalName), (Phrase("Kind"), new.kind.label),
                (Phrase("Country"), Language.current.country(new.country)),
                (Phrase("Takeover key"), Array(new.takeoverKey).hex),
                (
                    Phrase("Allows recovery"),
                    (new.allowsRecovery ? Phrase("Yes") : Phrase("No")).localized
                ),
            ]
        }
        for grant in action.consentingKeys {
            let roles: String = KeyRoles(rawValue: grant.roles).names.joined(separator: ", ")
            facts += [(Phrase("Key"), Array(grant.publicKey).hex), (Phrase("Roles"), roles)]
        }
        facts += [
            (Phrase("Application valid until"), Language.current.day(CivilDay(expiry))),
            (Phrase("Fingerprint"), fingerprint),
        ]
        return facts.filter { !$0.1.isEmpty }
    }

    /// - Throws: the ledger's refusal, before the contents are shown as genuine.
    package func check(for signer: Signer) async throws {
        guard signer.account == account else {
            throw ClientFailure.refused(
                Phrase("This request is addressed to {account}.", ["account": "\(account)"]))
        }
        let network: Digest = try await signer.client.network()
        do {
            try action.checkConsent(network: network, account: account, at: signer.client.clock.now)
        } catch {
            throw ClientFailure.refused(
                FailureReason(error.code, Phrase(english: error.detail, or: nil)))
        }
    }
}
