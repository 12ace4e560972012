import Ledger
package import Primitives
import Wire

/// A registrar's tasks: requested certificates, and certificates that are spent here but not yet
/// retired at the registry.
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

    /// As ``programmes(of:_:)`` has them.
    package let programmes: [UInt64: String]
    package private(set) var asked: [Asked] = []
    package private(set) var used: [Used] = []

    /// Titles of the programmes for which an account speaks, by number.
    package static func programmes(
        of registrar: AccountID, _ client: NodeClient
    ) async throws -> [UInt64: String] {
        let own = try await client.all(.programmes).filter { $0.registrars.contains(registrar) }
        return Dictionary(own.map { ($0.number, $0.title) }, uniquingKeysWith: { $1 })
    }

    package init(of registrar: AccountID, _ client: NodeClient) async throws {
        programmes = try await RegistryWork.programmes(of: registrar, client)
        guard !programmes.isEmpty else { return }
        var issued: [SeriesID: [(eacs: ClosedRange<UInt64>, number: UInt64)]] = [:]
        for item in try await client.all(.certificates()) {
            guard let eacs = item.range.eacs, let programme = programmes[item.programme] else {
                continue
            }
            if item.issued == nil {
                asked.append(Asked(range: item.range, programme: programme, parts: item.parts))
            } else {
                issued[item.range.series, default: []].append((eacs, item.number ?? 0))
            }
        }
        guard !issued.isEmpty else { return }
        let retired = try await RegistryWork.retired(client)
        for lot in try await RegistryWork.spentLots(of: issued.keys.sorted(), client) {
            guard let eacs = lot.eacs else { continue }
            for run in issued[lot.series] ?? [] {
                add(lot.series, eacs, run, without: retired[lot.series] ?? [])
            }
        }
    }

    /// The redeemed and retired lots of some series, and possibly of others. Reads the network's
    /// list as long as that takes fewer requests than one for each series.
    private static func spentLots(of series: [SeriesID], _ client: NodeClient) async throws
        -> [DRECRange]
    {
        var spent: [V1.Lot] = []
        for status in [ProtoLotStatus.redeemed, .retired] {
            var (lots, cursor) = ([V1.Lot](), String?.none)
            for _ in series {
                let page = try await client.page(.lots(status: status), after: cursor)
                lots += page.items
                cursor = page.next
                if cursor == nil { break }
            }
            if cursor == nil {
                spent += lots
            } else {
                for id in series {
                    spent += try await client.all(.lots(status: status, series: id))
                }
            }
        }
        return spent.map(\.range).sorted()
    }

    /// EACs that registries have retired.
    private static func retired(_ client: NodeClient) async throws -> [SeriesID: Set<UInt64>] {
        var retired: [SeriesID: Set<UInt64>] = [:]
        try await client.forEach(.transactions(action: .anchorRetirement)) { entry in
            if case .anchorRetirement(let action) = entry.action, let eacs = action.range.eacs {
                retired[action.range.series, default: []].formUnion(eacs)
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
