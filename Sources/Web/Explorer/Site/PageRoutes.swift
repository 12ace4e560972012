package import Gateway
import HTTPTypes
package import Hummingbird
import Ledger
import LedgerSchema
import Localization
package import ManualReader
import Markup
import Primitives

/// The pages for people: a read-only explorer under `/`, without third parties, that says
/// everything without a script.
package struct PageRoutes: Sendable {
    private let gateway: any LedgerGateway
    private let isForMembers: Bool
    private let site: PublicSite
    private let waiting: (any PageWaiting)?
    private let commands: CommandHelp.Source

    /// - Parameters:
    ///   - isForMembers: adds the page of those who operate the node.
    ///   - site: where readers find this node's pages and those of other members.
    ///   - waiting: nil lets readers wait for every page.
    ///   - commands: the commands whose help the manual shows.
    package init(
        gateway: any LedgerGateway, isForMembers: Bool = false, site: PublicSite = PublicSite(),
        waiting: (any PageWaiting)? = nil, commands: @escaping CommandHelp.Source = { [] }
    ) {
        self.gateway = gateway
        self.isForMembers = isForMembers
        self.site = site
        self.waiting = waiting
        self.commands = commands
    }

    /// Paths whose response is built into the program, and depends at most on the language.
    package static let lastingPaths: Set = ["/style.css", Page.picture, VerifierPage.path]

    /// Adds every page, the stylesheet, and a page for addresses that lead nowhere.
    ///
    /// Addresses under `/v1` are not this target's: an unknown one is left to the server's error
    /// answer, which is no page.
    package func add(to router: Router<some RequestContext>) {
        read("/style.css", router) { request, _ in PageResponse.stylesheet(for: request) }
        read(Page.picture, router) { request, _ in PageResponse.sharedPicture(for: request) }
        read(VerifierPage.path, router) { request, _ in
            await PageResponse.localized(for: request) { PageResponse.verifier(for: request) }
        }
        let manual: ManualPages = ManualPages(site: site, commands: commands)
        for path in [ManualLink.contents, ManualLink.contents + "/{id}"] {
            read(path, router) { request, context in
                try await markingTrial {
                    try manual.response(to: request, PageRequest(request, context))
                }
            }
        }
        addThings(to: router)
        addLists(to: router)
        read("/search", router) { request, context in
            try await answerInTime(request, context) {
                try await Search(gateway: gateway).answer($0)
            }
        }
        router.get("/**") { request, context in
            guard request.uri.path != "/v1", !request.uri.path.hasPrefix("/v1/") else {
                throw HTTPError(.notFound)
            }
            return try await answer(request, context) { _ in .page(Notices.noSuchPage) }
        }
    }

    private func addThings(to router: Router<some RequestContext>) {
        if isForMembers {
            page("/operation", router) { _ in try await OperationPage(gateway: gateway).page() }
        }
        page("/", router) { _ in try await HomePage(gateway: gateway, site: site).page() }
        page(FindPage.path, router) { try await FindPage(gateway: gateway, site: site).page($0) }
        let projects: ProjectPage = ProjectPage(gateway: gateway, site: site)
        page(ProjectPage.path, router, projects.list)
        page(ProjectPage.path + "/{id}", router, projects.page)
        page("/numbers", router) { _ in try await NumbersPage(gateway: gateway).page() }
        page("/network", router) { _ in try await NetworkPage(gateway: gateway).page() }
        page("/drecs/{id}", router) { try await DRECPage(gateway: gateway).page($0) }
        page("/devices/{id}", router) { try await DevicePage(gateway: gateway).page($0) }
        page("/accounts/{id}", router) { try await AccountPage(gateway: gateway).page($0) }
        page("/projects/{id}", router) { try await PoolPage(gateway: gateway).page($0) }
        page("/blocks/{id}", router) { try await BlockPage(gateway: gateway).page($0) }
        page("/transactions/{id}", router) {
            try await TransactionPage(gateway: gateway).page(id: $0)
        }
        page("/reservations/{id}", router) { try await ReservationPage(gateway: gateway).page($0) }
        page("/recalls/{id}", router) { try await RecallPage(gateway: gateway).page($0) }
        page("/inspections/{id}", router) { try await InspectionPage(gateway: gateway).page($0) }
        page("/verifications/{id}", router) { try await EvidencePage(gateway: gateway).page($0) }
        page("/offers/{id}", router) {
            try await OfferPage(gateway: gateway, site: site).page($0)
        }
        page("/entries/{id}", router) { try await TransactionPage(gateway: gateway).page(at: $0) }
        page("/redemptions/{id}", router) {
            StatementSheet.isAsked($0.id)
                ? try await StatementSheet(gateway: gateway, site: site).page($0)
                : try await RedemptionPage(gateway: gateway, site: site).page($0)
        }
        page("/redemptions/{id}/history", router) {
            try await RedemptionHistory(gateway: gateway).page($0)
        }
    }

    private func addLists(to router: Router<some RequestContext>) {
        for type in ListNeighbours.groups.joined() { list(type, router) }
        page("/devices/{id}/reads", router) { try await ListPages(gateway: gateway).reads($0) }
        // What people call a list leads to it, with its filters.
        for (name, list) in [
            ("/drecs", "/lots"), ("/certificates", "/lots"), ("/statements", "/redemptions"),
            ("/participants", "/accounts"),
        ] {
            read(name, router) { request, _ in
                PageResponse.redirect(to: list + (request.uri.query.map { "?\($0)" } ?? ""))
            }
        }
        page("/blocks", router) { try await ListPages(gateway: gateway).blocks($0) }
    }

    private func list<Item: ListItem>(_ type: Item.Type, _ router: Router<some RequestContext>) {
        page("/" + Item.list.name, router) {
            try await ListPages(gateway: gateway).page(of: type, $0)
        }
    }

    private func page(
        _ path: String, _ router: Router<some RequestContext>,
        _ make: @Sendable @escaping (PageRequest) async throws -> Page
    ) {
        read(path, router) { request, context in
            try await answerInTime(request, context) { .page(try await make($0)) }
        }
    }

    /// The work for a statement, a project page or a recall grows with its devices.
    private func answerInTime(
        _ request: Request, _ context: some RequestContext,
        _ make: @Sendable @escaping (PageRequest) async throws -> Answer
    ) async throws -> Response {
        try await answer(request, context) { asked in
            guard let waiting else { return try await make(asked) }
            let result: Answer? = try await waiting.result(of: request) { try await make(asked) }
            return result ?? .page(Notices.working)
        }
    }

    /// Pages are read, and nothing else can be done with them.
    private func read<Context: RequestContext>(
        _ address: String, _ router: Router<Context>,
        _ respond: @Sendable @escaping (Request, Context) async throws -> Response
    ) {
        let path = RouterPath(address)
        router.get(path, use: respond)
        for method in [HTTPRequest.Method.post, .put, .patch, .delete, .trace, .connect] {
            router.on(path, method: method) { request, context in
                try await answer(request, context) { _ in .page(Notices.onlyReading) }
            }
        }
        router.on(path, method: .options) { _, _ in PageResponse.options }
    }

    /// Answers with a page, also where the address is wrong or the node cannot answer; any other
    /// error is left to the server, which counts it.
    private func answer(
        _ request: Request, _ context: some RequestContext,
        _ make: (PageRequest) async throws -> Answer
    ) async throws -> Response {
        try await PageResponse.localized(for: request) {
            switch try await explainingErrors({ try await make(PageRequest(request, context)) }) {
            case .page(let page):
                let status: NodeStatus? = try? await gateway.status()
                return await markingTrial {
                    PageResponse.make(
                        status?.base == nil ? page : page.withoutOlderHistory,
                        network: gateway.network.name, site: site, for: request)
                }
            case .redirect(let path): return PageResponse.redirect(to: path)
            }
        }
    }

    private func markingTrial(_ write: () throws -> Response) async rethrows -> Response {
        // A node that cannot read its chain must still be able to say so.
        let isTrial: Bool = (try? await gateway.isTrial()) ?? false
        return try HTML.$isOfTrialNetwork.withValue(isTrial, operation: write)
    }

    private func explainingErrors(_ make: () async throws -> Answer) async throws -> Answer {
        do {
            return try await make()
        } catch let problem as BadParameter {
            return .page(Notices.notAnID(problem))
        } catch let problem as BadFilter {
            return .page(Notices.badFilter(problem))
        } catch let problem as UnknownFilter {
            return .page(Notices.unknownFilter(problem))
        } catch let error as RangeTooWideError {
            return .page(Notices.tooWide(error))
        } catch is GatewayError {
            return .page(Notices.unavailable)
        }
    }
}

/// What an address leads to.
enum Answer: Sendable {
    case page(Page)
    case redirect(String)
}
