import Hummingbird

extension PortalRoutes {
    /// The overview, search, clients and devices.
    func addFleet(to router: Router<some RequestContext>) {
        get("/my", router) { try await OverviewPage($0).page($0.values) }
        get("/my/generation.csv", router) { try await OverviewPage($0).generationFile($0.values) }
        get("/my/search", router) { try await SearchPage($0).page($0.values) }
        get("/my/clients", router) { try await ClientsPage($0).page($0.values) }
        get("/my/clients.csv", router) { try await ClientsPage($0).export($0.values) }
        post("/my/clients", router) { try await ClientsPage($0).change($0.values) }
        get("/my/devices", router) { try await DevicesPage($0).page($0.values) }
        get("/my/devices.csv", router) { try await DevicesPage($0).export($0.values) }
        get("/my/devices/template.xlsx", router) { _ in
            try DevicesPage.template(jobs.context.folder)
        }
        post("/my/devices", router) { try await DevicesPage($0).register($0.values) }
        get("/my/devices/close", router) { _ in .redirect("/my/devices") }
        post("/my/devices/close", router) { try await DeviceClosing($0).close($0.values) }
        get("/my/devices/{id}", router) { try await DevicePage($0).page($0.id) }
        post("/my/devices/{id}", router) { try await DevicePage($0).change($0.id, $0.values) }
    }
}
