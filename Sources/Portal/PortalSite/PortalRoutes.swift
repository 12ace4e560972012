import AccountPages
import FleetPages
import HTTPTypes
package import Hummingbird
import Localization
import Markup
package import PortalAutomation
package import PortalCore
import PortalKit
import TradePages

/// The pages that people work on.
package enum PortalRoutes {
    package static func add(
        to port: Router<BasicRequestContext>, _ services: PortalServices, _ settings: PortalSettings
    ) {
        let pages: PageContext = PageContext(
            services.authenticator, node: services.node, settings: settings,
            sendsMail: services.channels.mailer != nil,
            sendsWebhooks: services.channels.webhooks != nil)
        let accounts: AccountRoutes = AccountRoutes(
            pages, webhooks: services.channels.webhooks, scheduler: services.scheduler)
        let router: PageRouter = PageRouter(
            port, gate: PageGate(pages: pages, entrance: accounts.entrance))
        accounts.add(to: router)
        FleetRoutes(
            jobs: services.jobs, connections: services.connections, scheduler: services.scheduler
        ).add(to: router)
        TradeRoutes(claims: services.claims).add(to: router)
        let overview: @Sendable (Visit) -> OverviewPage = {
            OverviewPage(visit: $0, claims: services.claims)
        }
        router.get(.overview) { try await overview($0).page($0.form) }
        router.postFiles(.overview) { try await overview($0).issue($1) }
        router.get(.generationFile) { try await overview($0).generationFile($0.values) }
        router.get(.search) { try await SearchPage(visit: $0).page($0.values) }
        router.loggedIn(.get, .progress.route) { try await $1.progress($0) }
        router.get(.anyRoute) { _ in
            .problem(
                Phrase("No such page"), tr("Continue from the <a>overview</a>.", link: .overview),
                .notFound)
        }
    }
}
