package import Primitives
import Synchronization

/// In which countries D-RECs were generated: a project has one for ever, so it is asked for once.
package final class Origins: Sendable {
    private let client: NodeClient
    private let known = Mutex<[ProjectID: Country]>([:])

    package init(_ client: NodeClient) { self.client = client }

    package func country(of project: ProjectID) async throws -> Country? {
        if let country = known.withLock({ $0[project] }) { return country }
        let path = "/v1/projects/\(project)"
        guard let bytes = try await client.find(path),
            let country = Country.named(try NodeClient.json(bytes, path).text("country"))
        else { return nil }
        known.withLock { $0[project] = country }
        return country
    }

    /// Of some D-RECs, each once, by their names.
    package func countries(of ranges: [DRECRange]) async throws -> [Country] {
        var countries: [Country] = []
        for project in Set(ranges.map(\.series.project)) {
            if let country = try await country(of: project),
                !countries.contains(where: { $0.code == country.code })
            {
                countries.append(country)
            }
        }
        return countries.sorted { $0.name < $1.name }
    }
}
