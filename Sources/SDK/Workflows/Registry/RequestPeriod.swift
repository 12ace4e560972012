import Client
import Primitives

/// The production period of a request. Registries refuse periods that overlap, so it starts where
/// the facility's earlier requests ended.
struct RequestPeriod {
    private static let late: String = "late reading"

    /// The end of the latest reading in earlier requests; nil if there are none.
    private var previousEnd: Timestamp?
    /// The readings that earlier requests have a part of, by device and start.
    private var shared: [DeviceID: Set<Timestamp>] = [:]
    private let rows: [EnergyShares.Share]

    init(after requests: [DRECRange], rows: [EnergyShares.Share], _ client: NodeClient) async throws
    {
        self.rows = rows
        for earlier in requests {
            for period in try await client.periods(of: earlier) {
                previousEnd = max(previousEnd ?? period.end, period.end)
                // Only these can share a reading with the request.
                guard rows.contains(where: { period.start <= $0.start && $0.end <= period.end })
                else { continue }
                for share in try await EnergyShares(of: period.range, client).shares {
                    shared[share.device, default: []].insert(share.start)
                }
            }
        }
    }

    /// A period that ignores earlier requests.
    init(rows: [EnergyShares.Share]) { self.rows = rows }

    var end: Timestamp? { rows.map(\.end).max() }

    /// Whether all of its energy is from the time of earlier requests, so that it must overlap.
    var overlaps: Bool { previousEnd.map { $0 >= end ?? $0 } ?? false }

    var start: Timestamp? { overlaps ? first : previousEnd ?? first }

    private var first: Timestamp? { rows.map(\.start).min() }

    /// Whether it has readings from the time of earlier requests that those had no part of.
    var hasLateReadings: Bool { rows.contains { note(on: $0) == Self.late } }

    /// Why a reading starts before the end of earlier requests; empty for the others.
    func note(on row: EnergyShares.Share) -> String {
        guard let previousEnd, row.start < previousEnd else { return "" }
        return shared[row.device]?.contains(row.start) == true ? "carried over" : Self.late
    }
}
