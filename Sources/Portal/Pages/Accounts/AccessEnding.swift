import Client
import Foundation
import Ledger
import Localization
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Ends the access of a key, together with the tokens, invitations and orders that it has made.
struct AccessEnding {
    private let key: PublicKey
    private let routes: PortalRoutes
    private let visitor: Visitor
    private let keys: AccountKeys
    private let isAdministrator: Bool
    /// Its tokens, unused invitations and orders.
    private let made: [PublicKey]
    /// The people who have accepted its invitations. They keep their access.
    private let invited: [PublicKey]

    init(of key: PublicKey, _ routes: PortalRoutes, _ visitor: Visitor) async throws {
        self.key = key
        self.routes = routes
        self.visitor = visitor
        let keys = try await AccountKeys(of: visitor.account, routes.store, routes.client)
        self.keys = keys
        let record = try await routes.client.validKey(key.hex)
        isAdministrator = record.map { KeyRoles($0).contains(.admin) } ?? false
        let added = try await keys.added(by: key)
        made = added.filter { keys.holders[$0]?.kind != .person }
        invited = added.filter { keys.holders[$0]?.kind == .person }
    }

    private func titles(_ list: [PublicKey]) -> HTML {
        list.compactMap { keys.holders[$0] }.map { HTML(user: $0.title.localized) }.joined(by: ", ")
    }

    var question: PortalAnswer {
        let lead: HTML =
            keys.holders[key].map {
                "\(user: $0.title.localized) will no longer be able to act for this account."
            } ?? "This key file will stop working for everyone, including programs."
        var fields = HTML.hidden("remove", key.hex) + HTML.hidden("sure", "yes")
        var notes = HTML.empty
        if !made.isEmpty {
            notes += "<p>They have also created: \(titles(made)).</p>\n"
            fields += HTML.field(
                .init(
                    "made", "What they have created",
                    .choice([
                        ("end", "End it too"), ("keep", "Keep it: they may still know its secrets"),
                    ])))
        }
        if !invited.isEmpty {
            notes += "<p>They invited \(titles(invited)), whose access continues.</p>\n"
        }
        if isAdministrator, keys.hasRecoverySheet { notes += AccessEnding.sheetWarning }
        return .page(
            title: "End this access?", place: "/my/people",
            body: """
                <section class="narrow"><p class="lead">\(lead)</p>
                \(notes)\(HTML.form("/my/people", "Yes, end it", isGrave: true, fields))
                <p><a href="/my/people">No, back</a></p></section>

                """)
    }

    private static let sheetWarning: HTML = """
        <p class="notice bad">Whoever has the account’s recovery sheet can still take the account \
        over. If they may have a copy, use the sheet yourself under \
        <a href="/my/recover">Password lost</a>. That replaces it, and ends everybody else’s \
        access.</p>

        """

    /// - Parameter keeping: whether the tokens, invitations and orders stay.
    /// - Returns: the notice for the page.
    func end(keeping: Bool) async throws -> HTML {
        let others = keeping ? [] : made
        try await remove([key] + others)
        guard !keeping else { return .done("The access has ended.") }
        // The user may have created more while the first transaction was on its way.
        let late = try await AccessEnding(of: key, routes, visitor).made
        if !late.isEmpty { try await remove(late) }
        return .done(
            others.isEmpty
                ? "The access has ended." : "The access has ended, and so has: \(titles(others)).")
    }

    private func remove(_ owners: [PublicKey]) async throws {
        let current = try await AccountKeys(of: visitor.account, routes.store, routes.client)
        let removed = current.withUploadKeys(owners)
        let action = ProtoChangeKeys.with { $0.remove = removed.map { Data($0.bytes) } }
        do {
            _ = try await routes.jobs.signer(visitor.account, visitor.key)
                .submit(.changeKeys(action), channel: .web)
        } catch let failure as ClientFailure {
            // While the network is stalled, the portal at least stops signing for them.
            if case .unsettled = failure {
                try await routes.store.retire(removed, of: visitor.account)
            }
            throw failure
        }
        try await routes.store.retire(removed, of: visitor.account)
    }
}
