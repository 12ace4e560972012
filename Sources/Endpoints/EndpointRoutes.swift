package import Custody
package import Hummingbird
package import Routines

/// The portal's interfaces for programs: API tokens, inboxes, and the D-REC platform's API.
package enum EndpointRoutes {
    /// - Returns: the service behind `/api`, which the caller must run.
    package static func add(
        to router: Router<some RequestContext>, _ services: PortalServices,
        _ settings: PortalSettings, chain: any HostChain
    ) -> PlatformService {
        PartnerRoutes(
            authenticator: services.authenticator, jobs: services.jobs, claims: services.claims,
            address: settings.address
        ).add(to: router)
        InboxRoutes(services.context).add(to: router)
        let platform: PlatformService = PlatformService(services, chain: chain)
        platform.add(to: router)
        return platform
    }
}
