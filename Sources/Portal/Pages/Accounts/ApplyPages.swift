import Catalogue
import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives
import Wire

/// Asking for an account, and what an applicant sees until it is there.
struct ApplyPages: Sendable {
    let routes: PortalRoutes

    /// What the ledger calls people, what they say of themselves, and others of them.
    private static let kinds: [(value: String, own: String, name: String)] = [
        ("developer", "I have solar devices", "Has solar devices"),
        ("buyer", "I buy or use certificates", "Buys or uses certificates"),
        (
            "aggregator", "I register and meter devices of others",
            "Registers and meters devices of others"
        ),
        ("onSiteGenerator", "I use my own solar energy", "Uses its own solar energy"),
        ("auditor", "I check others’ energy", "Checks others’ energy"),
    ]

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:]
    ) async throws -> PortalAnswer {
        guard let sponsor = routes.sponsor else {
            return .problem(
                "Ask the member who runs this portal",
                "<p>This portal does not accept account applications.</p>", .notFound)
        }
        let name = try await routes.client.name(of: "\(sponsor)")
        return .page(
            title: "Open an account", problems: problems,
            body: """
                <section class="narrow"><p>\(user: name) reviews your application and approves it, \
                or tells you why not. The name of a company is public, yours
                is not.</p>
                \(HTML.form(
                    "/my/register", "Apply",
                    ApplyPages.wish(values, problems)
                        + CredentialFields.html(values, problems)))</section>

                """)
    }

    /// Which account it is to be.
    ///
    /// - Parameter isOwn: whether people ask for themselves.
    static func wish(
        _ values: FormValues, _ problems: [String: String], isOwn: Bool = true
    ) -> HTML {
        let fields: [HTML.FormField] = [
            .init("kind", "What for", .choice(kinds.map { ($0.value, isOwn ? $0.own : $0.name) })),
            .init(
                "legalName", "Company or organisation",
                hint: "Its legal name; a private person leaves it empty.", isRequired: false,
                completion: "organization"),
            .init("country", "Country", hint: "Its code or name.", completion: "country-name"),
        ]
        return values.html(fields, problems)
    }

    /// Nil where something is wrong with it.
    static func wish(
        from values: FormValues, _ problems: inout [String: String]
    ) -> Entrance.Wish? {
        let country = values.country("country", &problems)
        let name = values["legalName"]
        if let problem = LedgerName.problem(name) { problems["legalName"] = problem }
        let known = kinds.contains { $0.value == values["kind"] }
        let kind = known ? ProtoAccountKind(word: values["kind"]) : nil
        if !known { problems["kind"] = "Choose one, please." }
        if name.isEmpty, kind == .aggregator || kind == .auditor {
            problems["legalName"] = "Only companies and organisations can do that."
        }
        guard problems.isEmpty, let country, let kind else { return nil }
        return Entrance.Wish(kind: kind, legalName: name, country: country.code)
    }

    func apply(_ values: FormValues) async throws -> PortalAnswer {
        guard routes.sponsor != nil else { return try await page() }
        let form = CredentialFields(values)
        var problems = form.problems
        guard let wish = ApplyPages.wish(from: values, &problems) else {
            return try await page(values, problems: problems)
        }
        do {
            let cookie = try await routes.entrance.apply(wish, as: form.credentials)
            let mark = routes.entrance.mark(of: form.credentials.login)
            return .redirect("/my", cookie: cookie, seen: mark)
        } catch let refusal as Entrance.Refusal {
            return try await page(values, problems: CredentialFields.problem(refusal))
        }
    }

    /// What an applicant sees instead of all other pages.
    static func waiting(_ application: Application) -> PortalAnswer {
        let day = HTML.date(Timestamp(application.made))
        let name = application.name
        if let reason = application.declined {
            return .problem(
                "Your account was declined",
                """
                <p>\(user: name), requested on \(day): \(user: reason)</p>
                \(HTML.button("Reapply", "/my/leave", ["again": "yes"], isMain: true))\
                \(HTML.button("Log out", "/my/leave"))
                """, .ok)
        }
        return .page(
            title: "Waiting", heading: "Your account is awaiting approval",
            body: """
                <section class="narrow"><p class="lead">\(user: name), requested on \(day).</p>
                <p>The member who runs this portal is reviewing it. Log in again later to see your \
                next steps.</p>
                \(HTML.button("Log out", "/my/leave"))</section>

                """)
    }
}
