import Ledger
import Primitives
import Wire

/// The inputs of a device's expected generation in a month, other than capacity and days.
///
/// Devices with equal inputs share one sum. Yield and degradation are applied when it is read, so
/// a change of either rewrites nothing.
struct Exposure {
    /// From the top: month, 24 bits of country, 11 of season in thousandths, 8 of age in years.
    let key: UInt64

    init(key: UInt64) { self.key = key }

    init(_ device: DeviceSummary, in month: CivilMonth) {
        let season = Season.factorPpm(latitude: device.latitude, month: month.month) / 1_000
        let age = Ceiling.completedYears(from: Timestamp(device.commissioned), to: month.end)
        let place = device.country << 11 | season
        key = UInt64(month.ordinal) << 43 | place << 8 | UInt64(min(age, 0xff))
    }

    static func keys(of months: Range<UInt64>) -> Range<UInt64> {
        months.lowerBound << 43..<months.upperBound << 43
    }

    var month: CivilMonth { CivilMonth(ordinal: UInt32(key >> 43)) }
    var country: CountryCode? { CountryCode(word: (key >> 19) & 0xff_ffff) }

    func expectedWattHours(
        wattDays: UInt64, _ yield: ProtoYield?, _ parameters: ProtoParameters
    ) -> UInt64 {
        // A country's own months include the season.
        let season = yield?.monthFactorsPpm.count == 12 ? 1_000 : (key >> 8) & 0x7ff
        // A whole fleet's capacity would overflow the ledger's formula.
        let megawatt: UInt64 = 1_000_000
        let daily = Expectation.energy(
            capacity: Watts(megawatt),
            remainingPpb: Ceiling.remainingPpb(
                degradation: parameters.degradationPpb, years: Int(key & 0xff)),
            yieldMilli: Ceiling.yieldMilli(yield, month: month.month, parameters: parameters),
            seasonPpm: season * 1_000, seconds: Timestamp.secondsPerDay)
        return UInt64(clamping: UInt128(wattDays) * UInt128(daily) / UInt128(megawatt))
    }
}
