import Client
import Foundation
import HTTPTypes
import Ledger
import Localization
import Markup
import Primitives
import Wire

/// Who can act for an account, inviting others, and ending somebody's access.
struct PeoplePage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    private static let roles: [(value: String, name: String, roles: KeyRoles)] = [
        ("site", "Devices and readings", [.devices, .metering]),
        ("metering", "Readings", .metering), ("trading", "Certificates: sell and use", .trading),
        ("all", "Administrator: everything", .all),
    ]

    /// What a key may do, as the form calls it where it can.
    static func words(_ names: [String]) -> String {
        if names.contains("admin") { return "Administrator" }
        let known = [
            "devices": "devices", "metering": "readings", "trading": "certificates",
            "attesting": "reviews",
        ]
        let words = names.compactMap { known[$0] }.joined(separator: ", ")
        return words.beginningSentence
    }

    private var isAdmin: Bool { visitor.roles.contains(.admin) }

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let keys = try await AccountKeys(of: visitor.account, routes.store, routes.client)
        var people: [HTML] = []
        for publicKey in keys.shown {
            let (key, holder) = (publicKey.hex, keys.holders[publicKey])
            let record = try await routes.client.json("/v1/keys/\(key)")
            let isOwn = publicKey == visitor.key.publicKey
            let remove: HTML =
                isAdmin && !isOwn
                ? HTML.button("End access", "/my/people", ["remove": key], isGrave: true)
                : isOwn ? "You" : .empty
            people.append(
                HTML.item(
                    .people, holder.map { HTML(user: $0.title.localized) } ?? "A key file",
                    [
                        HTML(PeoplePage.words(record.texts("roles"))),
                        "key \(HTML.code("\(key.prefix(12))…"))",
                    ] + (holder?.isExpired(at: Timestamp(Entrance.now)) == true ? ["expired"] : []),
                    remove))
        }
        let room: HTML = """
            <p class="note">The account uses \(keys.all.count) of its \
            \(LedgerLimits.keysPerAccount) keys. Each row has one, or two if it uploads files and \
            may also do more.</p>

            """
        let invite: HTML =
            isAdmin
            ? """
            <section><h2>Invite somebody</h2>
            \(HTML.form(
                "/my/people", "Make an invitation",
                PortalRoutes.number + HTML.field(.init("name", "Name", problem: problems["name"]))
                    + HTML.field(
                        .init(
                            "role", "May do",
                            .choice(PeoplePage.roles.map { ($0.value, $0.name) })))))</section>

            """ : .empty
        return .page(
            title: "People", place: "/my/people", problems: problems,
            body: """
                \(notice)\
                \(HTML.section(
                    "Who can act for \(visitor.account.description)",
                    HTML.feed(people) + room))\
                \(invite)\(try await Delegates(routes, visitor).section(values, problems))\
                \(Programs(routes, visitor).section(values, problems))\(codeRule)
                """)
    }

    private var codeRule: HTML {
        guard isAdmin, !visitor.isClient else { return .empty }
        let body: HTML
        if visitor.needsSecond {
            body = """
                <p>Everybody in this account must log in with a code from an app.</p>
                \(HTML.button("Stop requiring codes", "/my/people", ["codes": "optional"]))
                """
        } else if visitor.hasSecond {
            body = """
                <p>People without an app must then set one up before they can go on.</p>
                \(HTML.button("Require codes", "/my/people", ["codes": "required"]))
                """
        } else {
            body = "<p>Set it up for <a href=\"/my/you\">your own login</a> first.</p>\n"
        }
        return HTML.folded("Require two-factor login", body)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard isAdmin else {
            return .problem(
                "Only administrators do that", "<p>Ask an administrator of your account.</p>",
                .forbidden)
        }
        if let key = PublicKey(hex: values["remove"]) {
            let ending = try await AccessEnding(of: key, routes, visitor)
            guard ConfirmationPage.isConfirmed(values) else { return ending.question }
            return try await page(notice: try await ending.end(keeping: values["made"] == "keep"))
        }
        if let choice = values.filled("codes"), visitor.hasSecond, !visitor.isClient {
            try await routes.store.requireCodes(choice == "required", of: visitor.own)
            return .redirect("/my/people")
        }
        if values["do"] == "program" {
            let programs = Programs(routes: routes, visitor: visitor)
            guard values.filled("program") != nil else {
                return try await page(values, problems: ["program": "What is it?"])
            }
            return try await page(
                notice: try await routes.once(values) { try await programs.make(values) })
        }
        if values.filled("delegate") != nil {
            let problems = try await Delegates(routes, visitor).change(values)
            guard problems.isEmpty else { return try await page(values, problems: problems) }
            return try await page(notice: .done("The change is saved."))
        }
        let name = values["name"]
        guard !name.isEmpty, name.count <= 100,
            let role = PeoplePage.roles.first(where: { $0.value == values["role"] })
        else { return try await page(problems: ["name": "Who are you inviting?"]) }
        let notice = try await routes.once(values) {
            let granted = try await routes.entrance.invite(
                name, role.roles, by: signer, channel: .web)
            return """
                <div class="notice" role="status"><p>Give \(user: name) this link. It works once, \
                within a week, and is shown only now:</p>
                \(routes.link(toJoin: granted.secret))\(PortalRoutes.late(granted))</div>

                """
        }
        return try await page(notice: notice)
    }
}
