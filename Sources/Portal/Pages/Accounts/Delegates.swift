import Client
import Foundation
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Other accounts that act for one: who they are, letting one in, and ending it.
struct Delegates: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    private static let roles: [(value: String, name: String, roles: KeyRoles)] = [
        ("site", "Devices and readings", [.devices, .metering]),
        ("trading", "Certificates: sell and use", .trading),
        ("most", "Devices, readings and certificates", [.devices, .metering, .trading]),
    ]

    func section(_ values: FormValues, _ problems: [String: String]) async throws -> HTML {
        let all = try await routes.client.all("/v1/accounts/\(visitor.account)/delegations")
        let isAdmin = visitor.roles.contains(.admin)
        var agents: [HTML] = []
        for delegation in all where delegation["validUntilEntry"] == .null {
            let id = delegation.text("delegate")
            let name = try await routes.client.json("/v1/accounts/\(id)").text("legalName")
            agents.append(
                HTML.item(
                    .people,
                    HTML.link("/accounts/\(id)", name.isEmpty ? HTML(id) : HTML(user: name)),
                    [HTML(PeoplePage.words(delegation.texts("roles"))), HTML(id)],
                    isAdmin
                        ? HTML.button("End it", "/my/people", ["delegate": id], isGrave: true)
                        : .empty))
        }
        let list: HTML =
            agents.isEmpty
            ? .empty
            : HTML.section(
                "Other accounts that act for \(visitor.account.description)", HTML.feed(agents))
        guard isAdmin else { return list }
        let fields: [HTML.FormField] = [
            .account("delegate"),
            .init("lent", "In", .choice(Delegates.roles.map { ($0.value, $0.name) })),
        ]
        let form = HTML.form("/my/people", "Let it act", values.html(fields, problems))
        let isOpen = problems["delegate"] != nil
        return list + HTML.folded("Let another account act", isOpen: isOpen, form)
    }

    /// Lets an account act, or ends that where no role is named.
    ///
    /// - Returns: what is wrong with which field; nothing where it is done.
    func change(_ values: FormValues) async throws -> [String: String] {
        var problems: [String: String] = [:]
        guard let id = try await values.account("delegate", routes.client, &problems) else {
            return problems
        }
        let roles = Delegates.roles.first { $0.value == values["lent"] }?.roles ?? []
        let action = ProtoChangeDelegation.with {
            $0.delegate = id.rawValue
            $0.roles = roles.rawValue
        }
        do {
            try await signed(.changeDelegation(action))
            return [:]
        } catch ClientFailure.refused(let reason) {
            return ["delegate": reason.localized]
        }
    }
}
