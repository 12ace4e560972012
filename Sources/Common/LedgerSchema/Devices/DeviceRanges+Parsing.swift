package import Ledger
import Primitives
package import Wire

extension DeviceRanges {
    /// `D5..9, D12`; nil for what is none.
    package init?(_ text: String) {
        self.init(
            text, inRange: LedgerLimits.devicesPerReservation,
            inAll: 10 * LedgerLimits.devicesPerReservation)
    }

    /// The same for a whole fleet, of up to five million devices.
    package init?(fleet text: String) { self.init(text, inRange: 5_000_000, inAll: 5_000_000) }

    private init?(_ text: String, inRange rangeLimit: UInt64, inAll limit: UInt64) {
        let parts: [Substring] = text.split(separator: ",")
        let ranges: [ProtoDeviceRange] = parts.compactMap {
            ProtoDeviceRange($0, limit: rangeLimit)
        }
        guard !parts.isEmpty, ranges.count == parts.count,
            DeviceRanges(kept: ranges).count <= limit
        else { return nil }
        self.init(merging: ranges)
    }

    /// Sorts and joins ranges without listing their devices, of which a short text names millions.
    package init(merging ranges: [ProtoDeviceRange]) {
        var merged: [ProtoDeviceRange] = []
        for range in ranges.sorted(by: { $0.first < $1.first }) {
            if let last = merged.last?.last, range.first <= last || range.first - last == 1 {
                merged[merged.count - 1].last = max(last, range.last)
            } else {
                merged.append(range)
            }
        }
        self.init(kept: merged)
    }
}

extension ProtoDeviceRange {
    /// `D5..9`, `D12`
    package init?(_ text: Substring, limit: UInt64 = LedgerLimits.devicesPerReservation) {
        let ends = text.filter { $0 != " " }.uppercased().replacing("D", with: "")
            .split(separator: "..", omittingEmptySubsequences: false).map { UInt64(decimal: $0) }
        guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
            first > 0, first <= last, last - first < limit
        else { return nil }
        self.init()
        (self.first, self.last) = (first, last)
    }
}
