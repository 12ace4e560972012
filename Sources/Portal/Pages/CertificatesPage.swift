import Catalogue
import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// What an account holds, and passing it on, using it or taking it out of circulation: a form, a
/// look at exactly what will happen, and then the signature.
struct CertificatesPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:]
    ) async throws -> PortalAnswer {
        let holdings = try await Holdings(of: visitor.account, routes.client)
        let held = try await held(holdings)
        let rows = held.map { part -> [HTML] in
            [
                HTML("\(part.vintage)"), HTML(part.country.name),
                "\(grouped: part.kilowattHours)",
                HTML.link(
                    """
                    /lots?owner=\(visitor.account)&status=active&vintage=\(part.vintage)\
                    &country=\(part.country.code)
                    """, "their numbers"),
            ]
        }
        let table = HTML.table(
            "Not used yet, by year and country of generation",
            [.text("Year"), .text("Made in"), .number("kWh"), .text("Certificates")], rows)
        let forms: HTML =
            rows.isEmpty
            ? """
            <p>Certificates come from <a href="/my/readings">readings</a> of your devices, or from
            others who transfer them to \(visitor.account.description).</p>

            """
            : self.forms(values, problems, held, home: try await home())
        let bound = try await TodayPage(routes, visitor).bound(holdings)
        let more: HTML = """
            <p>More come from sellers on the <a href="/my/market">market</a> and from
            <a href="/my/reservations">reservations</a>.</p>

            """
        return .page(
            title: "Certificates", place: "/my/certificates", problems: problems,
            body: """
                \(problems["drecs"].map { PortalPage.refusal($0) } ?? .empty)\
                \(bound.isEmpty ? .empty : "<div class=\"grid\">\(bound)</div>\n")\
                \(rows.isEmpty ? .empty : HTML.section("What you hold", table + more))\
                \(isTrader ? forms : CertificatesPage.readOnly)\
                <p><a href="/my/statements">Statements of use</a> ·
                <a href="/my/orders">Monthly orders</a> ·
                <a href="\(OfficialPage.place)">Official certificates</a></p>

                """)
    }

    private static let readOnly: HTML = """
        <p>You may not use or transfer them. An administrator of the account can change that.</p>

        """

    /// The account's own country.
    private func home() async throws -> String {
        try await routes.client.json("/v1/accounts/\(visitor.account)").countryName
    }

    /// Certificates of one year and country.
    private struct Held {
        let vintage: UInt32
        let country: Country
        var kilowattHours: UInt64
    }

    /// The latest first.
    private func held(_ holdings: Holdings) async throws -> [Held] {
        var held: [String: Held] = [:]
        for range in holdings.ranges {
            guard let country = try await routes.origins.country(of: range.series.project) else {
                continue
            }
            let vintage = range.series.vintage
            held[
                "\(vintage)\(country.code)",
                default: Held(vintage: vintage, country: country, kilowattHours: 0)
            ].kilowattHours += range.count
        }
        return held.values.sorted { ($1.vintage, $0.country.name) < ($0.vintage, $1.country.name) }
    }

    /// How many of which energy.
    private static func amount(of held: [Held]) -> [HTML.FormField] {
        let years = Set(held.map(\.vintage)).sorted(by: >).map { ("\($0)", "\($0)") }
        return [
            .init("amount", "How many kWh", .input("number")),
            .init(
                "year", "Generated in", .choice([("", "any year, the oldest first")] + years),
                isRequired: false),
        ]
    }

    /// Whose energy it is to be, for who minds.
    static func origin(of countries: [Country]) -> [HTML.FormField] {
        let names = Set(countries.map(\.name)).sorted()
        return [
            .init(
                "made", "Made in", .choice([("", "any country")] + names.map { ($0, $0) }),
                isRequired: false),
            .init(
                "madeFor", "Made for", .choice(of: ProtoOffTaker.self, or: "anybody"),
                isRequired: false),
            .init(
                "madeBy", "Made by", .choice(of: ProtoDeviceKind.self, or: "any device"),
                isRequired: false),
        ]
    }

    private func forms(
        _ values: FormValues, _ problems: [String: String], _ held: [Held], home: String
    ) -> HTML {
        // Mostly a company uses them for itself.
        let use = CertificateDeed.fieldsOfUse.map { field in
            var field = field
            if field.name == "beneficiary", visitor.accountName != "\(visitor.account)" {
                field.value = visitor.accountName
            }
            if field.name == "location" { field.value = home }
            return field
        }
        let amount = CertificatesPage.amount(of: held)
        let asked = CertificateDeed.Kind(rawValue: values["deed"])
        func form(_ deed: CertificateDeed.Kind, _ button: HTML, _ fields: [HTML.FormField]) -> HTML
        {
            let own = deed == asked ? values : FormValues()
            let known = deed == asked ? problems : [:]
            let all = own.html(amount + fields, known, of: deed.rawValue)
            let origin = own.filling(CertificatesPage.origin(of: held.map(\.country)), known)
            let isChosen = origin.contains { !$0.value.isEmpty || $0.problem != nil }
            let folded = HTML.folded(
                "Only from certain places", isOpen: isChosen,
                HTML.fields(origin, of: deed.rawValue))
            return HTML.form(
                "/my/certificates/review", button, isQuestion: true,
                PortalRoutes.number + HTML.hidden("deed", deed.rawValue) + all + folded)
        }
        return """
            <div class="grid">
            <section class="w6"><h2>Use them</h2>
            <p class="note">For a company’s own electricity: a public, permanent statement.</p>
            \(form(.use, "Preview the statement", use))</section>
            <section class="w6"><h2>Transfer them</h2>
            <p class="note">To the buyer's account.</p>
            \(form(.transfer, "Preview the transfer", CertificateDeed.fieldsOfTransfer))
            \(HTML.folded(
                "Take them out of circulation", isOpen: asked == .retire,
                form(.retire, "Preview", [])))</section></div>

            """
    }

    // MARK: Review

    private static let names = [
        "deed", "amount", "year", "made", "madeFor", "madeBy", "to", "beneficiary", "location",
        "purpose", "period",
    ]

    func review(_ values: FormValues) async throws -> PortalAnswer {
        guard isTrader else { return try await page() }
        let deed = try await routes.deed(values, of: visitor.account)
        // Official ones are chosen by their names, on a page of their own.
        let isOfficial = values.filled("drecs") != nil
        guard deed.action != nil, deed.problems.isEmpty else {
            return isOfficial
                ? try await OfficialPage(routes, visitor).page(values, problems: deed.problems)
                : try await page(values, problems: deed.problems)
        }
        let drecs = HTML.hidden("drecs", deed.ranges.map(\.description).joined(separator: " "))
        let fields = [drecs] + CertificatesPage.names.map { HTML.hidden($0, values[$0]) }
        let again =
            isOfficial
            ? values.address(OfficialPage.place, OfficialPage.names)
            : values.address("/my/certificates", CertificatesPage.names)
        return ConfirmationPage.review(
            """
            <p class="lead">\(deed.sentence)</p>
            <p>The certificates belong to \(user: visitor.accountName).</p>
            <p>This is permanent and cannot be undone.</p>
            """, values, sending: fields, to: "/my/certificates/sign", "Yes, sign it",
            place: "/my/certificates", back: again)
    }

    /// Signs what was looked at; the same form sent again does it once.
    func sign(_ values: FormValues) async throws -> PortalAnswer {
        guard let number = [UInt8](hex: values["number"]), number.count == 16 else {
            return try await page()
        }
        // Who comes back to the question may be asked about other certificates than before.
        let asked = String(Digest.sha256(Array(values["drecs"].utf8)).hex.prefix(16))
        func submit() async throws -> String {
            let deed = try await routes.deed(values, of: visitor.account)
            return "/my/receipts/\(try await signed(try deed.checked()).index.rawValue) \(asked)"
        }
        do {
            let answer = try await routes.entrance.outbox.once(
                Outbox.Operation(number: number, request: asked),
                recovered: { "/my/receipts/\($0.entry.rawValue) \($0.request)" }, work: submit)
            if let parts = answer?.split(separator: " "), let path = parts.first {
                return .redirect(parts.last == asked[...] ? "\(path)" : "\(path)?before=yes")
            }
            return .problem(
                "It was already sent",
                """
                <p>The outcome is not known yet. Look at
                <a href="/my/certificates">what you hold</a> before you do it again.</p>
                """, .conflict)
        } catch let wrong as CertificateDeed.Wrong {
            return try await page(values, problems: wrong.problems)
        }
    }
}
