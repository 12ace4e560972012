import Catalogue
import Client
import Foundation
import HTTPTypes
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// What the initiative decides: who may act, and how much energy a country's sun can give.
struct GovernancePage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard visitor.isInitiative else {
            return .problem(
                "The initiative decides that", "<p>Your account is not the initiative.</p>",
                .forbidden)
        }
        return .page(
            title: "Network", place: "/my/network", problems: problems,
            body: """
                \(notice)\(try await waiting())\(try await yields())<div class="grid">
                \(yield(values, problems))\(suspend(values, problems))</div>

                """)
    }

    /// Accounts that others rely on, and that nobody has looked at yet.
    private func waiting() async throws -> HTML {
        let accounts = try await routes.client.all("/v1/accounts?status=pending", limit: 500)
        guard !accounts.isEmpty else { return .empty }
        let rows = accounts.map { account -> [HTML] in
            let id = account.text("id")
            return [
                HTML.link("/accounts/\(id)", HTML(id)), HTML(user: account.text("legalName")),
                HTML(ProtoAccountKind(word: account.text("kind"))?.label ?? ""),
                HTML(account.countryName),
                HTML.link("/accounts/\(account.text("sponsor"))", HTML(account.text("sponsor"))),
                HTML.button("Approve", "/my/network", ["do": "approve", "account": id]),
            ]
        }
        return HTML.section(
            "Accounts awaiting your approval",
            HTML.table(
                "They can do nothing until you approve them",
                [
                    .text("Account"), .text("Name"), .text("Kind"), .text("Country"),
                    .text("Submitted by"), .text("Answer"),
                ], rows))
    }

    /// Countries' yields: what holds, and what will.
    private func yields() async throws -> HTML {
        let yields = try await routes.client.all("/v1/yields")
        guard !yields.isEmpty else { return .empty }
        let sorted = yields.sorted {
            ($0.countryName, $1.text("effective")) < ($1.countryName, $0.text("effective"))
        }
        let rows = sorted.map { item -> [HTML] in
            let (country, effective) = (item.text("country"), item.text("effective"))
            let cancel = HTML.button(
                "Cancel", "/my/network",
                ["do": "cancel", "country": country, "effective": effective])
            let state: HTML =
                switch GovernanceStatus(rawValue: item.text("status")) {
                case .inForce: "<strong>In force</strong>"
                case .pending: "Pending \(cancel)"
                case .past, nil: "Replaced"
                }
            return [
                HTML(Country.named(country)?.name ?? country),
                HTML(item.text("kilowattHoursPerKilowattPeak")), HTML(user: item.text("source")),
                HTML.time(item.time("effective")), state,
            ]
        }
        return HTML.section(
            "Yields",
            HTML.table(
                "By their country, the latest first",
                [
                    .text("Country"), .number("kWh per kWp per year"), .text("Source"),
                    .text("From"), .text("State"),
                ], rows))
    }

    private func yield(_ values: FormValues, _ problems: [String: String]) -> HTML {
        let fields: [HTML.FormField] = [
            .init("country", "Country", hint: "Its code or name."),
            .init(
                "yield", "kWh of 1 kWp in a year", .input("number"),
                hint: "Such as 1600. Devices of the country can’t have generated much more."),
            .init(
                "source", "Where it is from",
                hint: "Such as Global Solar Atlas 2.0; everybody can read it."),
            .init(
                "effective", "From", .input("date"), hint: "Empty: as soon as the network permits.",
                isRequired: false),
        ]
        return """
            <section class="w6"><h2>Set a country’s yield</h2>
            \(HTML.form(
                "/my/network", "Set it",
                HTML.hidden("do", "yield") + values.html(fields, problems)))
            <p><a href="/network">The default yield and all other limits</a></p>
            </section>

            """
    }

    private func suspend(_ values: FormValues, _ problems: [String: String]) -> HTML {
        let what = HTML.FormField(
            "do", "What",
            .choice([
                ("suspend", "Suspend it immediately"),
                ("approve", "Let it act again"),
            ]))
        let fields = values.html([.account()], problems) + HTML.field(what)
        return """
            <section class="w6"><h2>Suspend an account, or let it act again</h2>
            \(HTML.form("/my/network", "Do it", fields))</section>

            """
    }

    // MARK: Changes

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.isInitiative else { return try await page() }
        var problems: [String: String] = [:]
        var action: ProtoTransactionBody.OneOf_Action?
        let done: String
        switch values["do"] {
        case "approve", "suspend":
            let id = try await values.account("account", routes.client, &problems)
            let isApproval = values["do"] == "approve"
            if let id, !isApproval, !ConfirmationPage.isConfirmed(values) {
                let name = try await routes.client.name(of: "\(id)")
                return ConfirmationPage.page(
                    "\(user: name) (\(id.description)) can do nothing until you let it act again.",
                    values, to: "/my/network", "Yes, suspend it", place: "/my/network",
                    isGrave: true)
            }
            action = id.map { id in
                isApproval
                    ? .approveAccount(.with { $0.account = id.rawValue })
                    : .suspendAccount(.with { $0.account = id.rawValue })
            }
            done = "\(id?.description ?? "") \(isApproval ? "can act" : "is suspended")."
        case "cancel":
            action = .cancelPending(
                .with {
                    $0.country = values["country"]
                    $0.effective = Moment(argument: values["effective"])?.timestamp.rawValue ?? 0
                })
            done = "The change is cancelled."
        default:
            action = yield(from: values, &problems)
            if problems.isEmpty, case .setYield(let change)? = action,
                !ConfirmationPage.isConfirmed(values)
            {
                return try await lastLook(change, values)
            }
            if case .setYield(var change)? = action {
                // The form has no field for the months, so they are kept.
                let latest = try await routes.client.latestYields()[change.country]
                change.yield.monthFactorsPpm = latest?.monthFactorsPpm ?? []
                action = .setYield(change)
            }
            done = "The yield is set."
        }
        guard problems.isEmpty, let action else {
            return try await page(values, problems: problems)
        }
        do {
            _ = try await ownSigner.submit(action, channel: .web)
        } catch ClientFailure.refused(let reason) {
            let field = values["do"] == "yield" ? "effective" : "account"
            return try await page(values, problems: [field: reason.localized])
        }
        return try await page(notice: .done("\(done)"))
    }

    /// A wrong digit would hold back a whole country's readings.
    private func lastLook(_ change: ProtoSetYield, _ values: FormValues) async throws
        -> PortalAnswer
    {
        func inForce(_ path: String) async throws -> CanonicalJSON? {
            try await routes.client.all(path).first { $0.text("status") == "inForce" }
        }
        let old: HTML
        if let own = try await inForce("/v1/yields?country=\(change.country)") {
            old = "it is \(grouped: own.number("kilowattHoursPerKilowattPeak") ?? 0)"
        } else {
            let parameters = try await inForce("/v1/parameters")?["parameters"]
            let usual = parameters?.number("defaultYieldKilowattHoursPerKilowattPeak") ?? 0
            old = "it has the default of \(grouped: usual)"
        }
        let when: HTML =
            change.effective == 0
            ? "as soon as the network permits" : "from \(HTML.day(Timestamp(change.effective)))"
        return ConfirmationPage.page(
            """
            The yield of \(Country.named(change.country)?.name ?? change.country) becomes \
            <strong>\(grouped: change.yield.kwhPerKwp) kWh</strong> per kWp a year, \(when). \
            Now \(old) kWh.
            """, values, to: "/my/network", "Yes, set it", place: "/my/network")
    }

    private func yield(
        from values: FormValues, _ problems: inout [String: String]
    ) -> ProtoTransactionBody.OneOf_Action? {
        let country = values.country("country", &problems)
        let yield = values.number("yield")
        let limits = ParameterBounds.yieldKwhPerKwp
        if yield.map({ !limits.contains($0) }) ?? true {
            problems["yield"] =
                "A whole number from \(limits.lowerBound) to \(limits.upperBound), please."
        }
        if values["source"].isEmpty { problems["source"] = "Please fill this in." }
        let effective = values.filled("effective").map { Moment(argument: $0) }
        if case .some(.none) = effective { problems["effective"] = "A day, such as 2027-01-01." }
        guard let country, let yield else { return nil }
        return .setYield(
            .with {
                $0.country = country.code.description
                $0.effective = effective??.timestamp.rawValue ?? 0
                $0.yield.kwhPerKwp = yield
                $0.yield.source = values["source"]
            })
    }
}
