package import Ledger
package import Primitives

/// Energy of one reading within one EAC: a granular certificate.
///
/// Its name is arithmetic: where and when the energy was placed first. Of two with equal energy in
/// one EAC the later one has the later time, so no name comes twice.
package struct GranuleRecord: Sendable {
    package let series: SeriesID
    /// The EAC that it is a part of, from 1.
    package let eac: UInt64
    /// Wh from the EAC's beginning.
    package let offset: UInt64
    package let wattHours: UInt64
    /// When it was placed.
    package let time: Timestamp
    /// The reading that backs it now; nil if none does, or several do after a correction.
    package var reading: ReadWindow?
    /// The registry's number of the EAC; nil until a registry has issued it.
    package var serial: UInt64?

    /// What a placement is in each EAC that it touches.
    package static func granules(
        of series: SeriesID, offset: UInt64, length: UInt64, at time: Timestamp
    ) -> [GranuleRecord] {
        let size = WattHours.perDREC * WattHours.drecsPerEAC
        var found: [GranuleRecord] = []
        var start = offset
        while start < offset + length {
            let eac = start / size + 1
            let end = min(offset + length, eac * size)
            found.append(
                GranuleRecord(
                    series: series, eac: eac, offset: start % size, wattHours: end - start,
                    time: time))
            start = end
        }
        return found
    }

    /// With drec's own number of the EAC, so it never changes.
    package var id: String { id(eac: "\(series.vintage)\(Self.padded(eac, 4))") }

    /// With the registry's number of the EAC.
    package var registryID: String? { serial.map { id(eac: String($0)) } }

    private func id(eac number: String) -> String {
        let moment = Timestamp(time.rawValue + offset / wattHours).description
            .filter { $0 != "-" && $0 != ":" }
        return "GC\(series.project.rawValue)-\(moment)-\(number)-\(Self.padded(wattHours, 7))"
    }

    private static func padded(_ number: UInt64, _ width: Int) -> String {
        let text = String(number)
        return String(repeating: "0", count: max(0, width - text.count)) + text
    }

    /// The number of the EAC in an id of either kind; nil if the text is not a granule's id.
    package static func number(in id: String) -> UInt64? {
        let parts: [Substring] = id.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 4, parts[0].uppercased().hasPrefix("GC"),
            UInt64(decimal: parts[0].dropFirst(2)) != nil
        else { return nil }
        return UInt64(decimal: parts[2])
    }

    /// The EAC that an id names by drec's own number; nil for other texts.
    package static func eac(named id: String) -> DRECRange? {
        let parts = id.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 4, parts[0].hasPrefix("GC"), parts[2].count >= 8,
            let series = SeriesID("\(parts[0].dropFirst(2))-\(parts[2].prefix(4))"),
            let eac = UInt64(parts[2].dropFirst(4))
        else { return nil }
        return DRECRange(series: series, eacs: eac...eac)
    }

    /// How it lies in its EAC.
    package var kind: String {
        if wattHours == WattHours.perDREC * WattHours.drecsPerEAC { return "whole" }
        return offset == 0 ? "remainder" : "filler"
    }
}

extension GranuleRecord: Described {
    package static let fields = Fields<GranuleRecord>("Granule") {
        Field("id", "Granular certificate", .text) { $0.id }
        Field("kind", "Kind", .word(["whole", "remainder", "filler"])) { $0.kind }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
        Field("time", "Placed", .time) { $0.time.rawValue }
        Field("device", "Device", .optional(.device)) { $0.reading?.device.rawValue }
        Field("start", "Generated from", .optional(.time)) { $0.reading?.start.rawValue }
        Field("end", "Generated until", .optional(.time)) { $0.reading?.end.rawValue }
        Field("registryId", "With the registry’s number", .later(.text)) { $0.registryID }
    }
}
