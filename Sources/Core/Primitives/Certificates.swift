/// EAC m of a series is its D-RECs from 1000 (m − 1) + 1 to 1000 m: the 1 MWh of one certificate.
extension DRECRange {
    /// The D-RECs of whole EACs; nil where there are no such.
    package init?(series: SeriesID, eacs: ClosedRange<UInt64>) {
        let size = WattHours.drecsPerEAC
        guard eacs.lowerBound >= 1, eacs.upperBound <= DRECRange.maximumSerial / size else {
            return nil
        }
        self.init(
            series: series, first: DRECSerial((eacs.lowerBound - 1) * size + 1),
            last: DRECSerial(eacs.upperBound * size))
    }

    /// Nil where it has a part of one.
    package var eacs: ClosedRange<UInt64>? {
        let size = WattHours.drecsPerEAC
        guard first.rawValue % size == 1, last.rawValue.isMultiple(of: size) else { return nil }
        return first.rawValue / size + 1...last.rawValue / size
    }

    /// Those of which it has at least a part.
    package var touchedEACs: ClosedRange<UInt64> {
        let size = WattHours.drecsPerEAC
        return (first.rawValue - 1) / size + 1...(last.rawValue - 1) / size + 1
    }

    /// The shortest name: `EAC102-2026-1..4` for whole EACs, else `DREC102-2026-1..250`.
    package var shortName: String { eacs.map { series.name(of: $0) } ?? description }
}

extension SeriesID {
    /// What EACs are called: `EAC102-2026-1..4`.
    package func name(of eacs: ClosedRange<UInt64>) -> String {
        let (first, last) = (eacs.lowerBound, eacs.upperBound)
        return "EAC\(self)-\(first)" + (first == last ? "" : "..\(last)")
    }
}
