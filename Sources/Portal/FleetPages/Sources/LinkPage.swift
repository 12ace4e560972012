import Client
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Workflows

/// Takes the user's choice of a device for each site: by hand, from suggestions or from a table.
struct LinkPage: SourcePage {
    /// Further problems of a table are only counted.
    private static let problemLimit: Int = 10

    let visit: Visit
    let connections: ConnectionService
    let jobs: JobService

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        guard visitor.mayChangeSources else { return sourcesRefusal }
        return try await withConnection(id) { connection in
            if connection.inboxKind == .payments { return .redirect(connection.path) }
            let matcher: DeviceMatcher = try await linker(for: connection).matcher
            if let table = form.values.filled("table") {
                let sites: [Site] = try await store.unlinkedSites(of: connection.id)
                let found: [Int64: DeviceID] = try await matcher.suggestions(
                    for: sites, areAll: true)
                return table == "devices"
                    ? .file(
                        LinkTable.devices(for: sites.filter { found[$0.id] == nil }),
                        name: "devices.csv")
                    : .file(LinkTable.bytes(sites, suggestions: found), name: "sites.csv")
            }
            let listing: SiteListing = try await SiteListing(
                .unlinked, of: connection, at: .sourceLinks(connection.id), form.values, store)
            if !connection.isListed, connection.state == .active,
                connection.nextRun <= context.clock.seconds
            {
                return .page(LinkView.waiting(connection, found: listing.total))
            }
            if listing.total == 0, connection.problem != nil { return .redirect(connection.path) }
            let suggested: [Int64: DeviceID] = try await matcher.suggestions(
                for: listing.sites,
                areAll: listing.sites.count == listing.total && !listing.location.isFiltered)
            return .page(
                LinkView(
                    connection: connection, listing: listing,
                    suggestions: try await names(suggested),
                    deviceNames: try await store.suggestions(for: visitor.own), form: form
                ).page)
        }
    }

    func propose(_ id: String, _ upload: FileForm) async throws -> PortalAnswer {
        try await changingConnection(id) { connection in
            if connection.inboxKind == .payments { return .redirect(connection.path) }
            var form: FormState = FormState(values: upload.values)
            var linker: SiteLinker = try await linker(for: connection)
            linker.scale = connection.inbox.flatMap { _ in
                CounterScale(rawValue: form.values["scale"])
            }
            let typed: String? = form.values.filled("from")
            let first: LocalDay? = typed.flatMap { try? Zone.utc.moment(of: $0) }
                .map { LocalDay($0, in: .utc) }
            do {
                guard connection.inbox == nil || linker.scale != nil else {
                    throw ImportProblem(Phrase("Choose the unit of the counters."))
                }
                guard typed == nil || first != nil else {
                    throw ImportProblem(Phrase("Enter the first day as a date."))
                }
                let requests: [SiteLinker.Request] = try await requests(in: upload, linker)
                guard !requests.isEmpty else {
                    throw ImportProblem(Phrase("Choose a device for at least one site."))
                }
                let problems: [Int64: Phrase] = try await linker.propose(requests, from: first)
                guard !problems.isEmpty else { return .redirect(.sourceReview(connection.id)) }
                for (site, problem) in problems {
                    form.problems["device-\(site)"] = problem.localized
                }
                form.notice = Self.summary(of: problems, among: requests)
            } catch let problem as ImportProblem {
                form.problems[""] = problem.localized
                form.notice = form.alert("")
            }
            return try await page(id, form)
        }
    }

    private static func summary(of problems: [Int64: Phrase], among requests: [SiteLinker.Request])
        -> HTML
    {
        let lines: [HTML] = requests.filter { problems[$0.site.id] != nil }.prefix(problemLimit)
            .compactMap { request in
                problems[request.site.id].map { "<b>\(user: request.site.name)</b> · \(HTML($0))" }
            }
        let heading: HTML = tr(
            "Nothing was linked, because {count} site has a problem.",
            plural: "Nothing was linked, because {count} sites have a problem.",
            count: problems.count)
        return .notice(([heading] + lines).joined(by: "<br>"), .bad)
    }

    private func requests(in upload: FileForm, _ linker: SiteLinker) async throws
        -> [SiteLinker.Request]
    {
        let values: FormValues = upload.values
        let connection: Connection = linker.connection
        func request(_ site: Site, _ device: String, zone: String = "") -> SiteLinker.Request {
            let zones: [String] = [zone, site.zoneName, values["zone"]]
            return .init(site: site, device: device, zone: zones.first { !$0.isEmpty } ?? "")
        }
        guard values["do"] == "all" else {
            let ids: [Int64] = values.all("site").compactMap { Int64($0) }
            return try await store.unlinkedSites(of: connection.id, among: ids).compactMap { site in
                values.filled("device-\(site.id)").map {
                    request(site, $0, zone: values["zone-\(site.id)"])
                }
            }
        }
        let sites: [Site] = try await store.unlinkedSites(of: connection.id)
        guard let file = upload.files.first else {
            let found: [Int64: DeviceID] = try await linker.matcher.suggestions(
                for: sites, areAll: true)
            return sites.compactMap { site in found[site.id].map { request(site, "\($0)") } }
        }
        guard file.bytes.count <= PhotoEncoder.byteLimit else {
            throw FileForm.Rejected(limit: PhotoEncoder.byteLimit)
        }
        var open: [String: Site] = sites.reduce(into: [:]) { $0[$1.code] = $1 }
        return try await LinkTable.rows(of: file.bytes, for: visitor.own, jobs).map { row in
            guard let site = open.removeValue(forKey: row.site) else {
                throw ImportProblem(
                    Phrase(
                        "The site in line {line} is unknown, repeated or already linked.",
                        ["line": row.line]))
            }
            return request(site, row.device, zone: row.zone)
        }
    }

    /// Own devices appear by name. Two clients can use the same one, so theirs appear by number.
    private func names(_ suggested: [Int64: DeviceID]) async throws -> [Int64: String] {
        let devices: [DeviceID: V1.Device] = try await client.devices(suggested.values)
        let names: [Digest: String] = try await store.deviceNames(
            devices.values.compactMap(\.externalIdHash).reduce(into: [:]) { $0[$1] = visitor.own })
        return suggested.mapValues { id in
            devices[id]?.externalIdHash.flatMap { names[$0] }
                .flatMap { DeviceNaming.number(in: $0) == nil ? $0 : nil } ?? "\(id)"
        }
    }
}
