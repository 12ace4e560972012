package import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// Suspensions of devices, and changes of takeover keys.
package struct OversightSteps: Planner {
    package let business: Business
    package let plan: Plan

    package init(business: Business, plan: Plan) {
        self.business = business
        self.plan = plan
    }

    /// Free text could never be erased from the chain, so the explanation is a case.
    package func explainSuspension(of id: String, _ note: String, to owner: AccountID) throws {
        let subject: String = Phrase("Suspension of {id}", ["id": id]).localized
        try plan.add(
            DocumentDraft(.case, ["subject": subject, "note": note, "about": id], readers: [owner]))
    }

    func suspend(_ input: inout RequestReader, lifts: Bool) async throws -> Summary {
        let id: DeviceID? = input.required(.device, Phrase("Enter a device’s id, such as D5.")) {
            DeviceID(argument: $0.uppercased())
        }
        let reason: ProtoSuspensionReason? =
            lifts
            ? .unspecified
            : input.required(.reason, Phrase("Choose one.")) { ProtoSuspensionReason(typed: $0) }
        let note: String = input.words(.note)
        guard let id, let reason, input.invalid.problems.isEmpty else { throw input.invalid }
        let device: V1.Device? = note.isEmpty ? nil : try await client.find(.device(id))
        if let device, device.owner != account,
            let entry = try await unexplainedChange(of: device, to: reason)
        {
            plan.require(unchanged: .documents(of: account))
            plan.result = .entry(entry)
        } else {
            plan.result = .step(
                plan.add(.suspendDevice(.with { ($0.device, $0.reason) = (id.rawValue, reason) })))
        }
        if let owner = device?.owner, owner != account {
            try explainSuspension(of: "\(id)", note, to: owner)
        }
        return Summary(
            lifts ? Phrase("The suspension is lifted.") : Phrase("The device is suspended."))
    }

    /// This account's entry that gave a device this state, if no explanation has followed it.
    private func unexplainedChange(of device: V1.Device, to reason: ProtoSuspensionReason)
        async throws -> LogIndex?
    {
        guard device.suspension?.reason ?? .unspecified == reason else { return nil }
        var latest: V1.Transaction?
        try await client.forEach(.transactions(account: device.owner, action: .suspendDevice)) {
            if $0.events.first(V1.SuspensionChanged.self)?.device == device.id { latest = $0 }
            return latest == nil
        }
        guard let latest, latest.account == account,
            latest.events.first(V1.SuspensionChanged.self)?.reason ?? .unspecified == reason
        else { return nil }
        var cases: [V1.DocumentHeader] = []
        try await client.forEach(.documents(author: account, starts: .case)) {
            if $0.number > latest.entry, $0.readers == [device.owner] { cases.append($0) }
            return $0.number > latest.entry
        }
        let isExplained: Bool = try await business.documents.open(cases).contains {
            $0.fields["about"] == device.id.description
        }
        return isExplained ? nil : latest.entry
    }

    func recover(_ input: inout RequestReader, cancels: Bool) async throws -> Summary {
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
        plan.add(.replaceTakeoverKey(action))
        return Summary { receipts in
            if let due = receipts.last?.events.first(V1.RecoveryChanged.self)?.due {
                Phrase("The new recovery sheet applies from {time} (UTC).", ["time": due])
            } else if before?.pendingKey != nil {
                Phrase("The pending change of the recovery sheet is cancelled.")
            } else {
                Phrase("The setting is saved.")
            }
        }
    }
}
