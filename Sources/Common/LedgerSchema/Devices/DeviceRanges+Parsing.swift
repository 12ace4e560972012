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

    /// The same for a whole fleet, of up to five million devices.
    package init?(fleet text: String) {
        var numbers: Set<UInt64> = []
        var room: UInt64 = 5_000_000
        for part in text.split(separator: ",") {
            guard let range = ProtoDeviceRange(part, limit: room) else { return nil }
            room -= range.last - range.first + 1
            numbers.formUnion(range.first...range.last)
        }
        guard !numbers.isEmpty else { return nil }
        self.init(numbers.map { DeviceID($0) })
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
