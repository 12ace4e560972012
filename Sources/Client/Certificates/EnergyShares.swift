import NIOHTTP1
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
        let path = "/v1/drecs/\(range)/provenance"
        let answer = try await client.send(.GET, client.publicURL + path)
        let value = answer.status == 200 ? try NodeClient.json(answer.bytes, path) : .null
        let truncated = (value["truncated"]?.array ?? []).compactMap(\.string)
        // A range in too many lots is refused, one of too many readings is cut.
        if answer.status == 400 || truncated.contains("sources"), range.count > 1 {
            for half in range.halves { try await add(half, client) }
            return
        }
        guard value != .null else { throw client.failure(answer, path) }
        let found = (value["sources"]?.array ?? []).compactMap(Share.init)
        let known = found.reduce(value["verified"]?.number("frozenWattHours") ?? 0) {
            $0 + $1.wattHours
        }
        guard !truncated.contains("history") || known >= UInt64(range.energy.count) else {
            throw ClientFailure.failed(
                "this node does not hold the history of \(range): ask one that does, with --public")
        }
        shares += found
    }
}

extension EnergyShares.Share {
    fileprivate init?(_ json: CanonicalJSON) {
        guard let device = DeviceID(argument: json.text("device")),
            let start = json.time("start"), let end = json.time("end"),
            let wattHours = json.number("shareWattHours")
        else { return nil }
        self.init(device: device, start: start, end: end, wattHours: wattHours)
    }
}

extension DRECRange {
    var halves: [DRECRange] {
        let middle = first.rawValue + count / 2
        return [
            DRECRange(series: series, first: first, last: DRECSerial(middle - 1)),
            DRECRange(series: series, first: DRECSerial(middle), last: last),
        ].compactMap(\.self)
    }
}
