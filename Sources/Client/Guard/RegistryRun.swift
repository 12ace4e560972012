import Primitives

/// EACs that were requested from a registry together, as a node reports them.
struct RegistryRun {
    let range: DRECRange
    let programme: UInt64
    let block: String
    /// Nil while the registry has not answered.
    let numbers: ClosedRange<UInt64>?

    init?(_ json: CanonicalJSON) {
        guard let range = DRECRange(json.text("range")), let programme = json.number("programme")
        else { return nil }
        (self.range, self.programme, block) = (range, programme, json.text("block"))
        let further = range.touchedEACs.upperBound - range.touchedEACs.lowerBound
        numbers = json.number("number").flatMap { $0 <= .max - further ? $0...$0 + further : nil }
    }

    var numbersSentence: String {
        let place = block.isEmpty ? "without a block" : "in block “\(block)”"
        return "The numbers of \(range.series.name(of: range.touchedEACs)) start at "
            + "\(numbers?.lowerBound ?? 0), \(place)."
    }
}

extension NodeClient {
    /// The run that an EAC is in; nil if it was never requested.
    func run(holding eac: UInt64, of series: SeriesID) async throws -> RegistryRun? {
        guard let range = DRECRange(series: series, eacs: eac...eac) else { return nil }
        let provenance = try await jsonIfPresent(
            "/v1/drecs/DREC\(series)-\(range.first.rawValue)/provenance")
        return provenance?["verified"]?["certificates"]?.array?.first.flatMap(RegistryRun.init)
    }

    /// A registry's runs with some of these numbers, in the same block or with either lacking one.
    /// A node of 0.6.0 has no index for this, so all its runs are returned.
    func runs(
        mayShare numbers: ClosedRange<UInt64>, block: String, registry: String
    ) async throws -> [RegistryRun] {
        // A hyphen stands for an empty name.
        func value(_ name: String) -> String {
            name.isEmpty ? "-" : NodeClient.query(name) ?? "-"
        }
        let (first, last) = (numbers.lowerBound, numbers.upperBound)
        let path = "/v1/eacs?registry=\(value(registry))&numbers=\(first)..\(last)"
        var items: [CanonicalJSON] = []
        for filter in block.isEmpty ? [""] : ["&block=\(value(block))", "&block=-"] {
            guard let found = try await allIfSupported(path + filter) else {
                return try await all("/v1/eacs").compactMap(RegistryRun.init)
            }
            items += found
        }
        return items.compactMap(RegistryRun.init)
    }
}
