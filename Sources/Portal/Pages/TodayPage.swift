import Catalogue
import Client
import Foundation
import Ledger
import Markup
import Primitives
import Wire

/// What an account has, and what it can do next.
struct TodayPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page() async throws -> PortalAnswer {
        let client = routes.client
        let account = try await client.json("/v1/accounts/\(visitor.account)")
        let holdings = try await Holdings(of: visitor.account, client)
        let balance = holdings.balance
        let devices = try await client.json("/v1/devices?owner=\(visitor.account)&limit=200")
        let count = devices.items.count
        let more = devices["next"]?.string != nil
        let jobs = try await routes.store.jobs(of: visitor.account, openTo: visitor.roles).prefix(5)
        let sum = balance.reduce(0) { $0 + $1.kilowattHours }
        let name = account.text("legalName")
        let activity = try await ActivityModel.recent(visitor, routes.store, routes.client)
        return .page(
            title: "Today", heading: name.isEmpty ? "Your account" : HTML(user: name), place: "/my",
            body: """
                \(try await waiting(account.text("status")))<div class="grid">
                \(try await task())\(sum == 0 && visitor.judges ? .empty : HTML.number(
                    "\(grouped: sum) <small>kWh</small>", "certificates to pass on or use"))\
                \(try await bound(holdings))\
                \(try await used())\(count == 0 && !visitor.generates ? .empty : HTML.number(
                    "\(count)\(more ? "+" : "")", "solar devices"))\
                \(HTML.number(
                    HTML(visitor.account.description),
                    "your account’s number, which others use to find it"))\
                </div>
                \(sum == 0 && jobs.isEmpty && activity.isNewAccount
                    ? FirstSteps.html(
                        visitor.account, ProtoAccountKind(word: account.text("kind")),
                        hasDevices: count > 0) : .empty)\
                \(years(balance))\(work(Array(jobs)))\(ActivityView(model: activity).card)
                """)
    }

    /// What those have who keep an eye on others.
    private func task() async throws -> HTML {
        guard visitor.isInitiative else { return .empty }
        let totals = try await routes.client.json("/v1/totals")
        let issued = (totals.number("certifiedWattHours") ?? 0) / WattHours.perDREC
        return """
            \(HTML.number(
                "\(grouped: issued) <small>kWh</small>", "certified on this network"))\
            \(HTML.number(
                "\(grouped: totals.number("accounts") ?? 0)",
                "<a href=\"/accounts\">participants</a>"))
            """
    }

    /// What the account has used, where that is something.
    private func used() async throws -> HTML {
        var parts: [Standing.Part] = []
        try await routes.client.forEach("/v1/redemptions?account=\(visitor.account)") {
            parts += $0.standingParts
            return true
        }
        return parts.amounts.reversed().map { verdict, count in
            let words: HTML = verdict.isFault ? "redeemed, but \(verdict.rawValue)" : "used so far"
            return TodayPage.tile(count, "/my/statements", words)
        }.joined(by: .empty)
    }

    /// The account's other D-RECs: at a state's registry, for sale, frozen or doubted.
    func bound(_ holdings: Holdings) async throws -> HTML {
        var numbers = HTML.empty
        var faults = holdings.withheld
        for (kind, page, words) in [
            (.official, "/my/official", "official, or asked for"),
            (.offered, "/my/market", "offered for sale"),
        ] as [(HoldingKind, String, HTML)] {
            let parts = try await routes.client.parts(of: visitor.account, kind)
            faults += parts.faults
            numbers += TodayPage.tile(parts.kilowattHours - parts.faults.kilowattHours, page, words)
        }
        for (verdict, count) in faults.amounts {
            numbers += TodayPage.tile(
                count, "/lots?owner=\(visitor.account)", "\(verdict.rawValue), and cannot be used")
        }
        return numbers
    }

    private static func tile(_ kilowattHours: UInt64, _ page: String, _ words: HTML) -> HTML {
        guard kilowattHours > 0 else { return .empty }
        return HTML.number("\(grouped: kilowattHours) <small>kWh</small>", HTML.link(page, words))
    }

    /// What nobody else does.
    private func waiting(_ status: String) async throws -> HTML {
        var items: [HTML] = []
        if status == "pending" {
            items.append("The initiative has to approve this account before it can do anything.")
        } else if status == "suspended" {
            items.append("The initiative has suspended this account: it can do nothing. Ask why.")
        }
        if visitor.sheet != nil, visitor.account == visitor.own {
            items.append(
                """
                <a href="/my/sheet">Print the recovery sheet</a>: it lets you in when all passwords
                are lost.
                """)
        }
        if visitor.maySponsor, visitor.own == routes.sponsor {
            let count = try await routes.store.applications().count
            if count > 0 {
                let who: HTML = count == 1 ? "Somebody asks" : "\(count) people ask"
                items.append("<a href=\"/my/clients\">\(who) for an account</a>.")
            }
        }
        items += try await ReservationsPage(routes, visitor).news()
        items += try await RegistrarPage(routes, visitor).news()
        items += try await ClientsPage(routes, visitor).news()
        items += try await OrdersPage(routes, visitor).news(refused: false)
        if visitor.isInitiative {
            let pending = try await routes.client.all("/v1/accounts?status=pending", limit: 100)
            if !pending.isEmpty {
                let what: HTML =
                    pending.count == 1 ? "An account waits" : "\(pending.count) accounts wait"
                items.append("<a href=\"/my/network\">\(what) for approval</a>.")
            }
        }
        let failures = try await failedSources() + OrdersPage(routes, visitor).news(refused: true)
        func box(_ style: HTML, _ lines: [HTML]) -> HTML {
            lines.isEmpty ? .empty : "<div class=\"\(style)\">\(HTML.lines(lines))</div>\n"
        }
        return box("notice bad", failures) + box("notice", items)
    }

    /// Readings that do not come are missed by nobody until the month is over.
    private func failedSources() async throws -> [HTML] {
        var news: [HTML] = []
        // A file that cannot be read is in the operator's log, and no reason to fail this page.
        let sources = (try? PartnerSourceFile(folder: routes.jobs.folder).load()) ?? []
        for source in sources where source.account == visitor.account {
            let state = try await routes.store.state(ofSource: source.name)
            if let job = state.jobWithRefusals {
                let link = HTML.link("/my/jobs/\(job)", "see which, and why")
                news.append("Some readings from \(user: source.name) were refused: \(link).")
            }
            guard state.hasFailed else { continue }
            // What its program complained of may name hosts and logins: that is for the operator.
            news.append(
                """
                Readings from \(user: source.name) could not be fetched. It will be retried; if \
                this persists, tell the operator of this portal.
                """)
        }
        return news
    }

    private func years(_ balance: [(vintage: UInt32, kilowattHours: UInt64)]) -> HTML {
        let use: HTML = """
            <p><a class="button" href="/my/certificates">Use or transfer them</a></p>

            """
        guard balance.count > 1 else { return balance.isEmpty ? .empty : use }
        let rows = balance.reversed().map { year -> [HTML] in
            [HTML("\(year.vintage)"), "\(grouped: year.kilowattHours)"]
        }
        let table = HTML.table(
            "Certificates that are not used", [.text("Year"), .number("kWh")], rows)
        return HTML.section("By year of generation", table + use)
    }

    private func work(_ jobs: [Job]) -> HTML {
        guard !jobs.isEmpty else { return .empty }
        return HTML.section("Latest files", JobListView.table(jobs))
    }
}
