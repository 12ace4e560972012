import Hummingbird

extension PortalRoutes {
    func addUploads(to router: Router<some RequestContext>) {
        get("/my/readings", router) { try await ReadingsPage($0).page() }
        post("/my/readings", router) { try await ReadingsPage($0).take($0.values) }
        get("/my/jobs", router) { visit in
            let model = try await JobListModel(
                JobQuery(visit.values, visit.visitor), offset: Int(visit.values["offset"]) ?? 0,
                store)
            return .page(JobListView(model: model).page)
        }
        get("/my/jobs.csv", router) { visit in
            let model = try await JobListModel(
                JobQuery(visit.values, visit.visitor), limit: .max, store)
            return .file(model.csv, name: "files.csv")
        }
        get("/my/jobs/{id}", router) { try await JobPage($0).page($0.id, $0.values) }
        post("/my/jobs/{id}", router) { try await JobPage($0).start($0.id, $0.values) }
        for list in ReviewExport.List.allCases {
            get(RouterPath("/my/jobs/{id}/\(list.rawValue).csv"), router) {
                try await JobPage($0).download(list, $0.id, $0.values)
            }
        }
    }
}
