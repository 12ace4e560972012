package import Ledger
import Primitives
package import Wire

extension DeviceRanges {
    /// `D5..9, D12`; nil for what is none.
    package init?(_ text: String) {
        let parts = text.split(separator: ",")
        let written = DeviceRanges(kept: parts.compactMap { ProtoDeviceRange($0) })
        // Each device is listed to sort them, so a short text must not name millions.
        guard !parts.isEmpty, written.runs.count == parts.count,
            written.count <= 10 * LedgerLimits.devicesPerReservation
        else { return nil }
        self.init(written.devices)
    }
}

extension ProtoDeviceRange {
    /// `D5..9`, `D12`
    package init?(_ text: Substring) {
        let ends = text.filter { $0 != " " }.uppercased().replacing("D", with: "")
            .split(separator: "..", omittingEmptySubsequences: false).map { UInt64(decimal: $0) }
        guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
            first > 0, first <= last, last - first < LedgerLimits.devicesPerReservation
        else { return nil }
        self.init()
        (self.first, self.last) = (first, last)
    }
}
