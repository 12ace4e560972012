import LedgerSchema
import Primitives
import Wire

/// Series with holes, which lose their link to their readings when a network switches to rules 7.
package enum FrozenSeries {
    /// One line for each such series, with the entries that its project waits for.
    package static func lines(_ client: NodeClient) async throws -> [String] {
        let waiting = Dictionary(grouping: try await waiting(of: nil, client), by: \.project)
        var lines: [String] = []
        try await client.forEach(.projects(kind: .attested)) { project in
            let entries = (waiting[project.id] ?? []).map(\.entry.description)
            for series in project.series {
                guard let energy = series.holeWattHours, energy > 0 else { continue }
                lines.append(
                    "DREC\(series.id) of \(project.owner): "
                        + "\(energy.thousandth) kWh frozen"
                        + (entries.isEmpty ? "" : "; waiting: \(entries.joined(separator: ", "))"))
            }
            return true
        }
        return lines
    }

    /// Frozen readings, and corrections that are not issued yet.
    static func waiting(of account: AccountID?, _ client: NodeClient) async throws -> [V1
        .Verification]
    {
        let frozen = try await client.all(.verifications(account: account, status: .frozen))
        let open = try await client.all(.verifications(account: account, status: .open))
        return frozen + open.filter { $0.corrects != nil && $0.wattHours != 0 }
    }
}
