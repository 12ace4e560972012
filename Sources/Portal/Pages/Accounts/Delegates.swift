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

    func section(_ values: FormValues, problem: String?) async throws -> HTML {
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
                    [
                        HTML(
                            PeoplePage.words(
                                delegation["roles"]?.array?.compactMap(\.string) ?? [])), HTML(id),
                    ],
                    isAdmin
                        ? HTML.button("End it", "/my/people", ["delegate": id], isGrave: true)
                        : .empty))
        }
        let form: HTML =
            isAdmin
            ? HTML.form(
                "/my/people", "Let it act",
                HTML.field(
                    .account(values, named: "delegate", problem: problem))
                    + HTML.field(
                        .init(
                            "lent", "In",
                            .choice(Delegates.roles.map { ($0.value, $0.name) }),
                            value: values["lent"]))) : .empty
        let list: HTML =
            agents.isEmpty
            ? .empty
            : HTML.section(
                "Other accounts that act for \(visitor.account.description)", HTML.feed(agents))
        guard isAdmin else { return list }
        return list + HTML.folded("Let another account act", isOpen: problem != nil, form)
    }

    /// Lets an account act, or ends that where no role is named.
    ///
    /// - Returns: what is wrong, nil where it is done.
    func change(_ values: FormValues) async throws -> String? {
        let id: AccountID
        do {
            id = try await routes.client.account(called: values["delegate"])
        } catch let unclear as UnclearName {
            return unclear.description
        }
        let roles = Delegates.roles.first { $0.value == values["lent"] }?.roles ?? []
        let action = ProtoChangeDelegation.with {
            $0.delegate = id.rawValue
            $0.roles = roles.rawValue
        }
        do {
            try await signed(.changeDelegation(action))
            return nil
        } catch ClientFailure.refused(let reason) {
            return reason
        }
    }
}
