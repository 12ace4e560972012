import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Quantities, counts and periods in the current language. Times are UTC.
enum Words {
    /// `999 Wh`, `1 kWh`, `12,345.678 kWh`: exact, nothing is rounded.
    static func energy(_ wattHours: UInt64) -> String {
        guard wattHours >= WattHours.perDREC else { return "\(wattHours)\u{A0}Wh" }
        return Digits.grouped(decimal: wattHours.thousandth) + "\u{A0}kWh"
    }

    /// Energy at a glance: whole kWh where there is one.
    static func about(_ wattHours: UInt64) -> String {
        energy(wattHours < WattHours.perDREC ? wattHours : wattHours / 1_000 * 1_000)
    }

    /// kWh for a column whose head has the unit, all with three decimals: `0.328`, `12,345.600`.
    static func kilowattHours(_ wattHours: UInt64) -> String {
        let rest = String(wattHours % WattHours.perDREC)
        let fraction = String(repeating: "0", count: 3 - rest.count) + rest
        return Digits.grouped(decimal: "\(wattHours / WattHours.perDREC).\(fraction)")
    }

    /// `800 W`, `27.6 kW`.
    static func power(_ watts: UInt64) -> String {
        guard watts >= 1_000 else { return "\(watts)\u{A0}W" }
        return Digits.grouped(decimal: watts.thousandth) + "\u{A0}kW"
    }

    /// `November 2021`, `November 2021 to May 2022`.
    static func span(of months: [CivilMonth]) -> String {
        guard let first = months.first, let last = months.last else { return "" }
        return first == last
            ? Language.current.month(first)
            : Phrase("{start} to {end}", ["start": first, "end": last]).localized
    }

    /// `Nov 2021`, for a chart's axis.
    static func shortMonth(_ month: CivilMonth) -> String {
        "\(Language.current.shortMonthName(month.month)) \(month.year)"
    }

    static func money(_ micro: UInt64) -> String {
        Digits.grouped(decimal: micro.millionth) + " EDM"
    }

    static func country(_ code: String) -> String { Language.current.country(code) }

    static func countries(_ codes: [String]) -> String { Language.current.list(codes.map(country)) }

    static func devices(_ count: Int, isLowerBound: Bool = false) -> HTML {
        isLowerBound
            ? tr("at least {count} device", plural: "at least {count} devices", count: count)
            : tr("{count} device", plural: "{count} devices", count: count)
    }

    static func registryCertificates(_ count: UInt64) -> HTML {
        tr("{count} registry certificate", plural: "{count} registry certificates", count: count)
    }

    /// The last item of a list that is cut.
    static func more(_ count: Int) -> HTML { tr("and {number} more", ["number": count]) }

    private static func day(_ day: CivilDay) -> String { Language.current.longDay(day) }

    /// The days that a half-open window touches, as a sentence has them: `in 2021`,
    /// `on 2 May 2022`, `from 22 November 2021 to 1 May 2022`.
    static func during(from start: Timestamp, to end: Timestamp) -> String {
        let first = CivilDay(start)
        let last = CivilDay(Timestamp(end > start ? end.rawValue - 1 : start.rawValue))
        guard first != last else { return Phrase("on {day}", ["day": day(first)]).localized }
        let isOneMonth = (first.year, first.month) == (last.year, last.month)
        let isWhole =
            first.day == 1 && last.day == CivilDay.days(inMonth: last.month, of: last.year)
            && (isOneMonth || first.month == 1 && last.month == 12)
        guard isWhole else {
            return Phrase(
                "from {firstDay} to {lastDay}", ["firstDay": day(first), "lastDay": day(last)]
            ).localized
        }
        return Phrase("in {monthOrYear}", ["monthOrYear": days(from: start, to: end)]).localized
    }

    /// The days of some readings at their device. The ledger has no time zones, so a window of
    /// whole days is taken to start at a local midnight.
    static func localDays(from start: Timestamp, to end: Timestamp, in countries: [String])
        -> String
    {
        let hour: UInt64 = 3_600
        let day: UInt64 = Timestamp.secondsPerDay
        let length: UInt64 = end > start ? end.rawValue - start.rawValue : 0
        // Daylight saving time adds or removes an hour.
        let excesses: [UInt64] = [0, hour, day - hour]
        guard length > hour, excesses.contains(length % day), start.rawValue.isMultiple(of: 900)
        else { return days(from: start, to: end) }
        let first: UInt64 = (start.rawValue + greatestOffset(in: countries) * hour) / day
        let count: UInt64 = (length + hour) / day
        return days(from: Timestamp(first * day), to: Timestamp((first + count) * day))
    }

    /// The hours by which clocks may be ahead of UTC. Midnight at UTC−11 is also midnight at
    /// UTC+13, and likewise at UTC−10 and UTC+14, so only the country tells which date it starts.
    private static func greatestOffset(in countries: [String]) -> UInt64 {
        let atMinus11: Set<String> = ["ASM", "NIU", "UMI"]
        let beyondPlus13: Set<String> = ["KIR", "NZL", "TON", "WSM"]
        if !atMinus11.isDisjoint(with: countries) { return 12 }
        return beyondPlus13.isDisjoint(with: countries) ? 13 : 14
    }

    /// The days that a half-open window touches, as short as it can be said: `2021`,
    /// `November 2021`, `22–28 November 2021`, `30 November – 2 December 2021`.
    static func days(from start: Timestamp, to end: Timestamp) -> String {
        let first = CivilDay(start)
        let last = CivilDay(Timestamp(end > start ? end.rawValue - 1 : start.rawValue))
        guard first != last else { return day(first) }
        let lastOfMonth = CivilDay.days(inMonth: last.month, of: last.year)
        if first.year == last.year {
            let startsMonth = first.day == 1
            let endsMonth = last.day == lastOfMonth
            if startsMonth, endsMonth, first.month == 1, last.month == 12 {
                return String(first.year)
            }
            if first.month == last.month {
                let name = Language.current.month(CivilMonth(start))
                return startsMonth && endsMonth ? name : "\(first.day)–\(day(last))"
            }
            return Phrase(
                "{day}\u{A0}{month} – {lastDay}",
                [
                    "day": first.day, "month": Language.current.monthName(first.month),
                    "lastDay": day(last),
                ]
            ).localized
        }
        if first.day == 1, first.month == 1, last.day == 31, last.month == 12 {
            return "\(first.year)–\(last.year)"
        }
        return "\(day(first)) – \(day(last))"
    }

    /// The roles that a key's or a delegate's bits name.
    static func roles(_ bits: UInt32) -> String {
        let names: [(role: KeyRoles, name: Phrase)] = [
            (.admin, Phrase("admin")), (.devices, Phrase("devices")),
            (.metering, Phrase("metering")), (.trading, Phrase("trading")),
            (.attesting, Phrase("attesting")),
        ]
        return names.filter { KeyRoles(rawValue: bits).contains($0.role) }.map(\.name.localized)
            .joined(separator: ", ")
    }
}

extension ProtoDeviceDetails {
    /// `Rooftop of 240 kW`
    var summary: HTML {
        tr(
            "{deviceType} of {capacity}",
            ["deviceType": kind.noun, "capacity": Words.power(capacityWatts)])
    }
}

extension RedemptionRecord {
    /// The time that its energy was used for, by itself and as a sentence has it.
    var days: String {
        Words.days(from: Timestamp(value.periodStart), to: Timestamp(value.periodEnd))
    }

    var during: String {
        Words.during(from: Timestamp(value.periodStart), to: Timestamp(value.periodEnd))
    }
}
