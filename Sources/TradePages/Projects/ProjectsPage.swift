import Catalogue
import Client
import Custody
import FormData
import Ledger
import Localization
import Markup
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles an owner's project pages.
struct ProjectsPage: VisitorPage {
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
        if id == "new" {
            let taken: Set<DeviceID> = Set(try await ownPages().flatMap(\.devices.all.devices))
            let free = try await pages.node.deviceProfiles(visitor.account).filter {
                !taken.contains($0.key)
            }
            view.drafts = ProjectPresentation.drafts(from: free)
        } else {
            view.published = try await ownPages().first { $0.number.urlText == id }?.page
            guard view.published != nil else { throw UnreadableDocument(.unknown) }
        }
        return .page(view.page)
    }

    func change(_ id: String, _ form: FileForm) async throws -> PortalAnswer {
        let path: PortalURL = .project(UInt64(id).map { LogIndex($0) })
        return try await perform(
            form, at: path, next: { _, _ in .projects }, again: { try await editor(id, $0) })
    }
}

extension ProjectPresentation {
    /// One draft for each project name in the device table, the largest first, and one for all.
    static func drafts(from profiles: [DeviceID: [String: String]]) -> [ProjectPresentation] {
        func draft(_ name: String, _ devices: [DeviceID]) -> ProjectPresentation {
            var page: ProjectPresentation = ProjectPresentation()
            page.name = name
            page.devices = DeviceRanges(devices)
            page.sellsSpot = true
            page.story = devices.lazy.compactMap { profiles[$0]?["impactStory"] }.first ?? ""
            for text in Set(devices.compactMap { profiles[$0]?["SDGBenefits"]?.lowercased() }) {
                let numbers: [Int] = text.split { !$0.isNumber }.compactMap { Int($0) }
                page.goals.formUnion(
                    DevelopmentGoal.allCases.filter {
                        numbers.contains($0.rawValue)
                            || text.contains($0.phrase.description.lowercased())
                    })
            }
            return page
        }
        let all: [DeviceID] = profiles.keys.sorted()
        let groups: [(key: String, value: [DeviceID])] = Dictionary(grouping: all) {
            profiles[$0]?["projectName"] ?? ""
        }
        .sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
        return (groups.prefix(20) + (groups.count > 1 ? [("", all)] : [])).flatMap {
            name, devices in
            devices.batched(upTo: Int(deviceLimit)).map { draft(name, $0) }
        }
    }
}
