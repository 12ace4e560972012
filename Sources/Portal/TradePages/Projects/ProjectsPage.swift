import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles an owner's project pages.
struct ProjectsPage: VisitorPage {
    private static let profilesPerRead: Int = 1_000

    let visit: Visit

    private func ownPages() async throws -> [MarketListing] {
        var query: MarketQuery = MarketQuery()
        query.sellers = [visitor.account]
        query.order = .newest
        query.limit = Int(Int32.max)
        return try await pages.node.ledger.search(query).listings.filter { $0.offer == nil }
    }

    /// Attested certificates are offered for EDM, and all others through a project page.
    func sell() async throws -> PortalAnswer {
        let isAttested: Bool = try await !MarketModel(trading, FormValues()).suggestions.isEmpty
        return .redirect(isAttested ? .market.at("sell") : .projects)
    }

    func list(_ form: FormState) async throws -> PortalAnswer {
        .page(ProjectsView(pages: try await ownPages(), visitor: visitor, notice: form.notice).page)
    }

    func editor(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        try require(.devices)
        var view: ProjectEditorView = ProjectEditorView(state: form)
        view.declared = try await client.get(.account(visitor.account)).declared
        view.offersIRECs = visitor.networkUsesRegistries
        view.mayAnswerOrders = visitor.roles.contains(.trading)
        if id == "new" {
            let taken: Set<DeviceID> = Set(try await ownPages().flatMap(\.devices.all.devices))
            let clients: [V1.ClientAccount] =
                visitor.isClient ? [] : try await client.clients(TotalsQuery(visitor.account))
            let sellers: [AccountID] = clients.filter { $0.roles.contains(.trading) }.map(
                \.account.id)
            view.lacksMandates = sellers.count < clients.count
            let own: DeviceRanges = try await pages.node.ownedDevices(visitor.account)
            var owned: [DeviceID] = Array(own.devices)
            for owner in sellers {
                owned += try await pages.node.ownedDevices(owner).devices
            }
            let free: DeviceRanges = .init(owned.filter { !taken.contains($0) })
            // Each profile has to be read, so a fleet is searched only on request.
            let limit: Int = view.searchesAll ? .max : Int(ProjectPresentation.deviceLimit)
            let searched: [DeviceID] = Array(free.devices.prefix(limit))
            // Selling for a client does not open its private data.
            view.drafts = try await drafts(
                for: searched.filter(own.contains),
                andOfClients: searched.filter { !own.contains($0) })
            view.unsearchedDevices = Int(free.count) - searched.count
        } else {
            view.published = try await ownPages().first { $0.number.urlText == id }?.page
            guard view.published != nil else { throw UnreadableDocument(.unknown) }
        }
        return .page(view.page)
    }

    private func drafts(for devices: [DeviceID], andOfClients others: [DeviceID]) async throws
        -> [ProjectPresentation]
    {
        var drafts: ProjectDrafts = ProjectDrafts()
        try await forEachAhead(devices.batched(upTo: Self.profilesPerRead), atMost: 2) {
            try await pages.node.deviceProfiles($0, context.clock.now).map(ProjectProfile.init)
        } take: { batch, profiles in
            for (device, profile) in zip(batch, profiles) { drafts.add(device, profile) }
        }
        for device in others { drafts.add(device, ProjectProfile([:])) }
        return drafts.pages
    }

    func change(_ id: String, _ form: FileForm) async throws -> PortalAnswer {
        let path: PortalURL = .project(UInt64(id).map { LogIndex($0) })
        let shown: ShownPage = .init(sentIn: form.values)
        var edited: FileForm = form
        edited.values = shown.removingUnedited(from: form.values)
        let current: MarketListing? = try await ownPages().first { $0.number.urlText == id }
        let problems: [String: String]? = current?.page.map {
            shown.conflicts(of: edited.values, with: $0.presentation)
        }
        return try await perform(
            edited, at: path, problems: problems ?? [:], next: { _, _ in .projects },
            again: { try await editor(id, $0) })
    }
}
