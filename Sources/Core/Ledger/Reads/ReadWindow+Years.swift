import Primitives

extension ReadWindow {
    /// What of a window lies in one year (UTC).
    struct YearPart {
        let vintage: UInt32
        /// Seconds.
        let start: UInt64
        let end: UInt64
        /// In Wh, at least 1.
        let energy: UInt64

        /// The energy between two moments of it, by seconds, rounded down from its start on.
        func energy(from: UInt64, to: UInt64) -> UInt64 { share(until: to) - share(until: from) }

        private func share(until time: UInt64) -> UInt64 {
            UInt64(UInt128(energy) * UInt128(time - start) / UInt128(end - start))
        }
    }

    /// A window that crosses New Year (UTC) goes to both vintages, Wh by seconds, rounded down for
    /// the earlier one. A window of at most 366 days touches at most three years. Parts without
    /// energy are left out.
    ///
    /// - Parameter vintage: the year that solar time gives the whole window to (L38), if any.
    func forEachYear(wholeIn vintage: UInt32?, _ body: (YearPart) throws -> Void) rethrows {
        if let vintage {
            return try body(
                YearPart(
                    vintage: vintage, start: start.rawValue, end: end.rawValue,
                    energy: energy.rawValue))
        }
        var left = energy.rawValue
        var at = start
        let seconds = UInt128(end.rawValue - start.rawValue)
        while at < end {
            let year = CivilDay(at).year
            let newYear = CivilDay(year: year + 1, month: 1, day: 1)?.start ?? end
            let until = min(newYear, end)
            let share =
                until == end
                ? left
                : UInt64(
                    UInt128(energy.rawValue) * UInt128(until.rawValue - at.rawValue) / seconds)
            if share > 0 {
                try body(
                    YearPart(
                        vintage: UInt32(year), start: at.rawValue, end: until.rawValue,
                        energy: share))
            }
            left -= share
            at = until
        }
    }
}
