package import Primitives
import Synchronization

/// The countries in which D-RECs were generated. They never change, so they are cached.
package final class Origins: Sendable {
    private let client: NodeClient
    private let known = Mutex<[ProjectID: Country]>([:])

    package init(_ client: NodeClient) { self.client = client }

    package func country(of project: ProjectID) async throws -> Country? {
        try await countries(of: [project]).first
    }

    /// Each country once, sorted by name.
    package func countries(of ranges: [DRECRange]) async throws -> [Country] {
        let all = try await countries(of: Set(ranges.map(\.series.project)))
        return Dictionary(grouping: all, by: \.code).values.compactMap(\.first).sorted {
            $0.name < $1.name
        }
    }

    private func countries(of projects: Set<ProjectID>) async throws -> [Country] {
        let missing = known.withLock { known in projects.filter { known[$0] == nil } }
        let found = try await client.countries(of: missing)
        return known.withLock { known in
            for (project, code) in found { known[project] = Country.named("\(code)") }
            return projects.compactMap { known[$0] }
        }
    }
}
