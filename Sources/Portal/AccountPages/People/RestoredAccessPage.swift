import Client
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import SwiftProtobuf
import Wire

/// Lets an administrator confirm the access that a restore has paused.
struct RestoredAccessPage: VisitorPage {
    let visit: Visit
    let scheduler: Scheduler

    func page() async throws -> PortalAnswer {
        try require(visitor.isClient ? [] : .admin)
        let people: PeopleModel = try await .load(visitor, store, client, at: context.clock.now)
        let isFirst: Bool = try await store.awaitsAccessReview(visitor.own)
        guard isFirst || !people.paused.isEmpty else { return .redirect(.people) }
        let recovery: V1.Recovery? = try await client.get(.account(visitor.own)).recovery
        return .page(
            RestoredAccessView(
                people: people, pendingSheet: isFirst ? recovery?.due : nil,
                asksForCodes: isFirst && !visitor.needsSecond
            ).page)
    }

    func confirm(_ values: FormValues) async throws -> PortalAnswer {
        try require(visitor.isClient ? [] : .admin)
        let account: V1.Account = try await client.get(.account(visitor.own))
        if try await store.awaitsAccessReview(visitor.own) {
            // Both may have been decided in the lost blocks, so the safe choice is the default.
            if account.recovery?.pendingKey != nil, values["sheet"] != "yes" {
                var veto: ProtoReplaceTakeoverKey = ProtoReplaceTakeoverKey()
                veto.account = account.id.rawValue
                veto.allowsRecovery = account.recovery?.allowed == true
                try await record(values, .admin) { .replaceTakeoverKey(veto) }
            }
            if values["codes"] != "optional", !visitor.needsSecond {
                try await pages.authenticator.requireCodes(by: ownSigner)
            }
        }
        let ticked: [String] = values.ticked(withPrefix: "confirm-")
        try await store.confirm(account.keys.filter { ticked.contains($0.hex) }, of: visitor.own)
        scheduler.resumePausedWork()
        return .redirect(.people)
    }
}
