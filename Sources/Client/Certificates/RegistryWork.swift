package import Primitives

/// What waits for a registrar: certificates that were asked for, and those that were used here and
/// not yet retired at the registry.
package struct RegistryWork {
    /// EACs whose owner waits for the registry.
    package struct Asked {
        package let range: DRECRange
        /// The programme's title.
        package let programme: String
        package let parts: [Standing.Part]
    }

    /// EACs that the registry does not know to be spent.
    package struct Used {
        package let range: DRECRange
        /// The registry's: `501..502`.
        package let numbers: String
    }

    /// Of each list, the oldest.
    private static let limit = 50

    /// As ``programmes(of:_:)`` has them.
    package let programmes: [UInt64: String]
    package private(set) var asked: [Asked] = []
    package private(set) var used: [Used] = []

    /// Titles of the programmes for which an account speaks, by number.
    package static func programmes(
        of registrar: AccountID, _ client: NodeClient
    ) async throws -> [UInt64: String] {
        let own = try await client.all("/v1/programmes").filter { programme in
            (programme["registrars"]?.array ?? []).contains { $0.string == "\(registrar)" }
        }
        return Dictionary(
            own.map { ($0.number("number") ?? 0, $0.text("title")) }, uniquingKeysWith: { $1 })
    }

    package init(of registrar: AccountID, _ client: NodeClient) async throws {
        programmes = try await RegistryWork.programmes(of: registrar, client)
        guard !programmes.isEmpty else { return }
        var issued: [SeriesID: [(eacs: ClosedRange<UInt64>, number: UInt64)]] = [:]
        var asked: [Asked] = []
        try await client.forEach("/v1/eacs") { item in
            guard let range = DRECRange(item.text("range")), let eacs = range.eacs,
                let programme = programmes[item.number("programme") ?? 0]
            else { return true }
            if item["issued"] != .null {
                issued[range.series, default: []].append((eacs, item.number("number") ?? 0))
            } else if asked.count < RegistryWork.limit {
                asked.append(Asked(range: range, programme: programme, parts: item.standingParts))
            }
            return true
        }
        self.asked = asked
        let retired = try await RegistryWork.retired(client)
        for (series, runs) in issued.sorted(by: { $0.key < $1.key }) {
            for status in ["redeemed", "retired"] {
                for lot in try await client.all("/v1/lots?series=\(series)&status=\(status)") {
                    guard let eacs = DRECRange(lot.text("range"))?.eacs else { continue }
                    for run in runs {
                        add(series, eacs, run, without: retired[series] ?? [])
                        if used.count >= RegistryWork.limit { return }
                    }
                }
            }
        }
    }

    /// EACs that registries have retired.
    private static func retired(_ client: NodeClient) async throws -> [SeriesID: Set<UInt64>] {
        var retired: [SeriesID: Set<UInt64>] = [:]
        try await client.forEach("/v1/transactions?action=anchorRetirement") { entry in
            if let range = DRECRange(entry["action"]?.text("range") ?? ""), let eacs = range.eacs {
                retired[range.series, default: []].formUnion(eacs)
            }
            return true
        }
        return retired
    }

    /// Adds what a lot has in common with a run of the registry's numbers.
    private mutating func add(
        _ series: SeriesID, _ eacs: ClosedRange<UInt64>,
        _ run: (eacs: ClosedRange<UInt64>, number: UInt64), without retired: Set<UInt64>
    ) {
        guard eacs.overlaps(run.eacs) else { return }
        let open = eacs.clamped(to: run.eacs).filter { !retired.contains($0) }
        var start = open.startIndex
        while start < open.endIndex {
            var end = start
            while end + 1 < open.endIndex, open[end + 1] == open[end] + 1 { end += 1 }
            let first = run.number + (open[start] - run.eacs.lowerBound)
            let last = run.number + (open[end] - run.eacs.lowerBound)
            if let range = DRECRange(series.name(of: open[start]...open[end])) {
                used.append(
                    Used(range: range, numbers: first == last ? "\(first)" : "\(first)..\(last)"))
            }
            start = end + 1
        }
    }
}
