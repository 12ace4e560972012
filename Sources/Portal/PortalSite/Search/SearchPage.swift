import Client
import FleetPages
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// The first devices, clients and files that match a text.
struct SearchModel: Sendable {
    static let shown = 10

    let text: String
    /// All clients, since files name their owners.
    var clients: [FleetAccount] = []
    var devices: DeviceList?
    var files: (files: [FileSummary], total: Int) = ([], 0)
    var fileOffset = 0
}

/// Loads the results of the top bar's search.
struct SearchPage: VisitorPage {
    let visit: Visit

    func page(_ query: FormValues) async throws -> PortalAnswer {
        var model = SearchModel(text: query["q"])
        if !model.text.isEmpty {
            let loader = FleetLoader(visit: visit)
            model.clients = visitor.isClient ? [] : try await loader.clients()
            model.devices = try await DeviceFinder(
                DeviceList.listing(query, pageSize: SearchModel.shown), loader,
                clients: model.clients.filter { $0.roles != nil }
            ).page()
            var roles = model.clients.rolesByAccount
            roles[visitor.account] = visitor.roles
            model.fileOffset = Int(UInt32(query["skip"]) ?? 0)
            model.files = try await store.files(
                named: model.text, of: roles, offset: model.fileOffset, limit: SearchModel.shown)
        }
        return .page(SearchView(model: model).page)
    }
}
