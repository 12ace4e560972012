import Client
import Foundation
import Ledger
import Markup
import Primitives

/// Letting programs act for an account.
struct Programs: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    private static let roles: [(value: String, name: String, roles: KeyRoles)] = [
        ("site", "Register devices, send readings", [.devices, .metering]),
        ("metering", "Send readings", .metering),
        ("trading", "Transfer and use certificates", .trading),
        ("most", "All of that", [.devices, .metering, .trading]),
    ]
    private static let days: [(value: String, name: String)] = [
        ("365", "A year"), ("90", "90 days"), ("0", "Until it is ended"),
    ]

    func section(_ values: FormValues, _ problems: [String: String]) -> HTML {
        guard visitor.roles.contains(.admin), visitor.account == visitor.own else { return .empty }
        return HTML.folded(
            "Let a program act", isOpen: problems["program"] != nil,
            """
            <p class="note">It sends a token with each request: files of readings as your system
            writes them, for instance.</p>
            \(HTML.form(
                "/my/people", "Make a token",
                PortalRoutes.number + HTML.hidden("do", "program")
                    + values.html(Programs.fields, problems, of: "program")))
            """)
    }

    private static let fields: [HTML.FormField] = [
        .init("program", "What it is", hint: "Such as: our monitoring."),
        .init("lent", "May", .choice(roles.map { ($0.value, $0.name) })),
        .init("days", "How long", .choice(days)),
    ]

    /// What the page says once the token is there.
    func make(_ values: FormValues) async throws -> HTML {
        let roles = Programs.roles.first { $0.value == values["lent"] }?.roles ?? .metering
        let choice = Programs.days.first { $0.value == values["days"] } ?? Programs.days[1]
        let days = UInt64(decimal: choice.value).flatMap { $0 == 0 ? nil : $0 }
        let granted = try await routes.entrance.makeToken(
            String(values["program"].prefix(100)), roles, seconds: days.map { $0 * 86_400 },
            by: ownSigner)
        let example =
            "curl -H 'Authorization: Bearer \(granted.secret)' -H 'Content-Type: text/csv' "
            + "--data-binary @june.csv \(routes.address)/v1/acting/\(visitor.own)/reads"
        return """
            <div class="notice" role="status"><p>The token, shown only now:</p>
            <p><code>\(granted.secret)</code></p>\(PortalRoutes.late(granted))\
            <p>A file of readings is sent like this:</p>
            <pre><code>\(example)</code></pre></div>

            """
    }
}
