import Primitives

/// Series with holes, which lose their link to their readings when a network switches to rules 7.
package enum FrozenSeries {
    /// One line for each such series, with the entries that its project waits for.
    package static func lines(_ client: NodeClient) async throws -> [String] {
        let waiting = Dictionary(grouping: try await waiting(of: nil, client)) {
            $0.text("project")
        }
        var lines: [String] = []
        try await client.forEach("/v1/projects?kind=attested") { project in
            let entries = (waiting[project.text("id")] ?? []).map { "#" + $0.text("entry") }
            for series in project["series"]?.array ?? [] {
                guard let energy = series.number("holeWattHours"), energy > 0 else { continue }
                lines.append(
                    "DREC\(series.text("id")) of \(project.text("owner")): "
                        + "\(energy.thousandth) kWh frozen"
                        + (entries.isEmpty ? "" : "; waiting: \(entries.joined(separator: ", "))"))
            }
            return true
        }
        return lines
    }

    /// Frozen readings, and corrections that are not issued yet.
    static func waiting(of account: String?, _ client: NodeClient) async throws -> [CanonicalJSON] {
        let path = "/v1/verifications?" + (account.map { "account=\($0)&" } ?? "")
        return try await client.all(path + "status=frozen")
            + client.all(path + "status=open").filter {
                $0.number("corrects") != nil && $0.number("wattHours") != 0
            }
    }
}
