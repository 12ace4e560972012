package import Primitives

/// The readings that some D-RECs are made of, each with its share.
package struct EnergyShares {
    /// What a reading has of the energy.
    package struct Share: Sendable {
        package let device: DeviceID
        package let start: Timestamp
        package let end: Timestamp
        package fileprivate(set) var wattHours: UInt64
    }

    private struct Window: Hashable {
        let device: DeviceID
        let start: Timestamp
    }

    /// In the order of the axis; a reading comes once for each part of it.
    package private(set) var shares: [Share] = []

    /// In as many parts as the node's answers need.
    ///
    /// - Throws: where the node does not know the range, or not all of its history.
    package init(of range: DRECRange, _ client: NodeClient) async throws {
        try await add(range, client)
    }

    package init(of ranges: [DRECRange], _ client: NodeClient) async throws {
        for range in ranges { try await add(range, client) }
    }

    /// What was generated and has standing evidence, in Wh.
    package var total: UInt64 { shares.reduce(0) { $0 + $1.wattHours } }

    /// Each reading once, by device and time.
    package var byReading: [Share] {
        var found: [Window: Share] = [:]
        for share in shares {
            let window = Window(device: share.device, start: share.start)
            let before = found[window]?.wattHours ?? 0
            found[window] = share
            found[window]?.wattHours += before
        }
        return found.values.sorted { ($0.device, $0.start) < ($1.device, $1.start) }
    }

    private mutating func add(_ range: DRECRange, _ client: NodeClient) async throws {
        // A range in too many lots is refused, and a range of too many readings is truncated.
        let canSplit = range.count > 1
        let provenance = try await client.nilIfRefused(with: canSplit ? [400] : []) {
            try await client.get(.provenance(of: range))
        }
        guard let provenance, !(canSplit && provenance.truncated.contains("sources")) else {
            for half in range.halves { try await add(half, client) }
            return
        }
        let found = provenance.sources.map {
            Share(device: $0.device, start: $0.start, end: $0.end, wattHours: $0.shareWattHours)
        }
        let known = found.reduce(provenance.verified?.frozenWattHours ?? 0) { $0 + $1.wattHours }
        guard !provenance.truncated.contains("history") || known >= UInt64(range.energy.count)
        else { throw ClientFailure.missingHistory(of: range) }
        shares += found
    }
}
