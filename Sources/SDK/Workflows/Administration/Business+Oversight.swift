import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// Suspensions of devices, and changes of takeover keys.
extension Business {
    /// Free text could never be erased from the chain, so the explanation is a case.
    package func explainSuspension(of id: String, _ note: String, to owner: AccountID) async throws
    {
        let subject: String = Phrase("Suspension of {id}", ["id": id]).localized
        _ = try await openCase(["subject": subject, "note": note, "about": id], to: [owner])
    }

    func suspend(_ input: inout RequestReader, lifts: Bool) async throws -> Outcome {
        let id: DeviceID? = input.required(.device, Phrase("Enter a device’s id, such as D5.")) {
            DeviceID(argument: $0.uppercased())
        }
        let reason: ProtoSuspensionReason? =
            lifts
            ? .unspecified
            : input.required(.reason, Phrase("Choose one.")) { ProtoSuspensionReason(typed: $0) }
        let note: String = input.words(.note)
        guard let id, let reason, input.invalid.problems.isEmpty else { throw input.invalid }
        let receipt: FinalReceipt = try await signer.submit(
            .suspendDevice(.with { ($0.device, $0.reason) = (id.rawValue, reason) }),
            channel: channel)
        if !note.isEmpty, let owner = receipt.events.first(V1.SuspensionChanged.self)?.account,
            owner != account
        {
            try await explainSuspension(of: "\(id)", note, to: owner)
        }
        return Outcome(
            number: receipt.index,
            message: lifts
                ? Phrase("The suspension is lifted.") : Phrase("The device is suspended."))
    }

    func recover(_ input: inout RequestReader, cancels: Bool) async throws -> Outcome {
        let key: PublicKey? = input.optional(.takeoverKey, Phrase("Enter 64 hexadecimal digits.")) {
            PublicKey(hex: $0.lowercased().filter { !$0.isWhitespace })
        }
        let allows: Bool? = input.flag(.allowRecovery)
        if !cancels, allows == nil { input.require(.takeoverKey) }
        let name: String = input.text(.owner) ?? account.description
        let owner: AccountID? = try await input.invalid.attempt(.owner) {
            try await client.account(called: name)
        }
        guard let owner, input.invalid.problems.isEmpty else { throw input.invalid }
        let before: V1.Recovery? = try await client.get(.account(owner)).recovery
        var action: ProtoReplaceTakeoverKey = ProtoReplaceTakeoverKey()
        (action.account, action.key) = (owner.rawValue, Data(key?.bytes ?? []))
        action.allowsRecovery = allows ?? (owner == account && before?.allowed == true)
        action.legalName = input.text(.name) ?? ""
        let receipt: FinalReceipt = try await signer.submit(
            .replaceTakeoverKey(action), channel: channel)
        let message: Phrase =
            if let due = receipt.events.first(V1.RecoveryChanged.self)?.due {
                Phrase("The new recovery sheet applies from {time} (UTC).", ["time": due])
            } else if before?.pendingKey != nil {
                Phrase("The pending change of the recovery sheet is cancelled.")
            } else {
                Phrase("The setting is saved.")
            }
        return Outcome(number: receipt.index, message: message)
    }
}
