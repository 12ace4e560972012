package import Primitives
import Wire

/// Some certificates of a series, of 1 MWh each.
package struct CertificateRun: Equatable, Sendable, CustomStringConvertible {
    package let first: UInt64
    package let last: UInt64
    /// Their D-RECs.
    package let range: DRECRange

    /// As the product calls them: `EAC102-2026-1..4`.
    package var description: String { range.series.name(of: first...last) }

    /// Nil where no D-RECs are meant.
    init?(_ project: UInt64, _ vintage: UInt32, _ first: UInt64, _ last: UInt64) {
        guard project >= PoolID.first.rawValue, first <= last,
            let range = DRECRange(
                series: SeriesID(project: PoolID(project), vintage: vintage),
                eacs: first...last)
        else { return nil }
        self.first = first
        self.last = last
        self.range = range
    }

    init?(_ action: ProtoRequestCertificates) {
        self.init(action.project, action.vintage, action.first, action.last)
    }

    init?(_ action: ProtoAnchorCertificates) {
        self.init(action.project, action.vintage, action.first, action.last)
    }

    init?(_ action: ProtoAnchorRetirement) {
        self.init(action.project, action.vintage, action.first, action.last)
    }
}
