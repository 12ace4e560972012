package import Primitives

/// The registry numbers that the ledger has for some series.
package struct IssuedCertificates {
    private var runs: [SeriesID: [V1.Certificate]] = [:]

    package init(of series: Set<SeriesID>, _ client: NodeClient) async throws {
        try await forEachAhead(series.sorted()) {
            try await client.all(.certificates(series: $0))
        } take: {
            runs[$0] = $1
        }
    }

    /// Whether all of a range is recorded with just these numbers. A retirement may have split it.
    package func contains(_ range: DRECRange, firstNumber: UInt64, block: String) -> Bool {
        func offset(_ number: UInt64, _ range: DRECRange) -> UInt64 {
            number &- range.first.rawValue / WattHours.drecsPerEAC
        }
        let matching: [V1.Certificate] = runs[range.series, default: []].filter { run in
            run.issued != nil && (run.block ?? "") == block
                && run.number.map { offset($0, run.range) } == offset(firstNumber, range)
        }
        return matching.compactMap { $0.range.intersection(range)?.count }.reduce(0, +)
            == range.count
    }
}
