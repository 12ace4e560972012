package import Claims
import Client
import Intake
import Ledger
import LedgerSchema
package import Localization
package import Primitives

/// A buyer's choices for a claim.
package struct ClaimRequest: Codable, Sendable {
    package let beneficiary: String
    package let period: Range<Int>
    package var policy: ClaimPolicy

    package init(beneficiary: String, period: Period, policy: ClaimPolicy, at now: Timestamp)
        throws(InvalidRequest)
    {
        let (start, end): (Int, Int) = (Int(period.start.rawValue), Int(period.end.rawValue))
        var invalid: InvalidRequest = InvalidRequest()
        invalid.problems[.beneficiary] = LedgerText.problem(
            beneficiary, limit: LedgerLimits.nameBytes)
        if period.start > now {
            invalid.problems[.period] = Phrase("That period is in the future.")
        } else if !ClaimLimits.times.contains(start)
            || !(1...ClaimLimits.days).contains((end - start) / Seconds.day)
            || !start.isMultiple(of: Seconds.day) || !end.isMultiple(of: Seconds.day)
        {
            invalid.problems[.period] = Phrase(
                "A claim covers 1 to 550 whole days, from the year 2000 on.")
        }
        try invalid.check()
        (self.beneficiary, self.period, self.policy) = (beneficiary, start..<end, policy)
    }

    /// The choices that a claim was made with.
    package init(_ claim: EnergyClaim) {
        beneficiary = claim.beneficiary
        period = claim.start..<claim.end
        policy = claim.policy
    }

    /// Identifies the beneficiary and period, which all restatements of a claim share.
    package var subjectID: String {
        String(Digest.sha256(Array("\(period) \(beneficiary)".utf8)).hex.prefix(16))
    }

    /// The calendar year that contains the whole period; nil if none does.
    package var year: Int? {
        let years: [Int] = [period.lowerBound, period.upperBound - 1].map {
            CivilDay(Timestamp(UInt64(clamping: $0))).year
        }
        return years[0] == years[1] ? years[0] : nil
    }

    func isSubject(of claim: EnergyClaim) -> Bool {
        claim.beneficiary.isIdentical(to: beneficiary) && claim.start..<claim.end == period
    }

    /// The claim without its salt, and remarks on how the file was read and joined.
    func claim(on upload: ClaimChange.Upload?, after change: AppliedChange) throws -> (
        claim: EnergyClaim, notes: [Phrase]
    ) {
        var all: SiteList = try .init(joining: change.earlierSites)
        var notes: [Phrase] = []
        if let upload {
            let (sites, remarks) = try sites(of: upload.file, in: upload.zone)
            try all.add(sites, name: upload.siteName, isAnotherSite: change.isAnotherSite)
            notes = upload.file.notes + all.notes + remarks
        }
        guard !all.sites.isEmpty else {
            throw ClientFailure.refused(
                Phrase("The claim would have no site. Give a consumption file."),
                advice: "For a stored claim, give --key FILE.")
        }
        let claim: EnergyClaim = EnergyClaim(
            beneficiary: beneficiary, period: period, policy: policy, sites: all.sites)
        if let site = claim.siteWithOtherHours {
            throw ClientFailure.refused(
                Phrase(
                    """
                    The hours of {site} start at another minute than those of its market. Check \
                    the time zones, or give its consumption by day.
                    """,
                    ["site": PhraseValue.user(site.name)]))
        }
        return (claim, notes)
    }

    private func sites(of file: ConsumptionFile, in zone: Zone?) throws -> (
        sites: [ConsumptionSite], notes: [Phrase]
    ) {
        var outside: Int = 0
        let sites: [ConsumptionSite] = try file.sites.map { source in
            let rows: [ConsumptionSite.Row] = source.rows.map {
                .init(
                    Int($0.start.rawValue)..<Int($0.end.rawValue), wattHours: Int($0.wattHours),
                    other: Int($0.otherWattHours))
            }
            let local: Range<Int> = try localPeriod(
                of: rows, in: source.zone ?? zone, offsets: source.offsets)
            var site: ConsumptionSite = ConsumptionSite(
                name: source.name, country: "\(source.country)", period: local,
                rows: rows)
            site.monthShifts = monthShifts(of: source, from: local.lowerBound, in: zone)
            (site.average, site.residual) = (
                source.average.map(Int.init), source.residual.map(Int.init)
            )
            outside +=
                rows.reduce(0) { $0 + $1.wattHours } - site.rows.reduce(0) { $0 + $1.wattHours }
            return site
        }
        guard sites.contains(where: { !$0.rows.isEmpty }) else {
            let first: Timestamp = file.sites.compactMap(\.rows.first?.start).min() ?? Timestamp(0)
            throw ClientFailure.refused(
                Phrase(
                    "The file has no consumption in this period. It starts on {day}.",
                    ["day": CivilDay(first)]))
        }
        let cut: Phrase = Phrase(
            """
            {amount} kWh of the file are outside the period and left out. Rows that cross its \
            ends are shared by time.
            """,
            ["amount": outside.asKilowattHours])
        return (sites, outside > 0 ? [cut] : [])
    }

    /// Without a zone, the midnights of the site's rows show its summer time.
    private func monthShifts(of site: ConsumptionFile.Site, from start: Int, in zone: Zone?)
        -> [Int]?
    {
        let first: CivilMonth = .init(period.lowerBound.timestamp)
        let last: CivilMonth = .init((period.upperBound - 1).timestamp)
        let long: [ConsumptionFile.Row] = site.rows.filter {
            $0.end.rawValue - $0.start.rawValue >= Seconds.day / 2
        }
        let midnights: Set<Int> = site.midnights.union(
            long.flatMap { [Int($0.start.rawValue), Int($0.end.rawValue)] })
        let shifts: [Int] = (first.ordinal...last.ordinal).dropFirst().map(CivilMonth.init).map {
            month in
            let fixed: Int = Int(month.start.rawValue) - period.lowerBound + start
            if let shift = [0, -3_600, 3_600, -1_800, 1_800].first(where: {
                midnights.contains(fixed + $0)
            }) {
                return shift
            }
            guard let zone = site.zone ?? zone else { return 0 }
            let starts: [Int] = [period.lowerBound.timestamp, month.start].map {
                Int(LocalDay(CivilDay($0)).start(in: zone).rawValue) - Int($0.rawValue)
            }
            return abs(starts[1] - starts[0]) <= 2 * Seconds.hour ? starts[1] - starts[0] : 0
        }
        return shifts.allSatisfy { $0 == 0 } ? nil : shifts
    }

    private func localPeriod(of rows: [ConsumptionSite.Row], in zone: Zone?, offsets: [Int: Int])
        throws -> Range<Int>
    {
        /// The offset of the clock that shows midnight at this time.
        func offset(_ time: Int) -> Int {
            13 * Seconds.hour - (time + 13 * Seconds.hour) % Seconds.day
        }
        func midnight(_ day: Int, _ zone: Zone) throws -> Int {
            Int(try zone.moment(of: String(day.timestamp.description.prefix(10))).rawValue)
        }
        let (first, last): (Int, Int) = (
            rows.first?.time.lowerBound ?? 0, rows.last?.time.upperBound ?? 0
        )
        var (start, end): (Int, Int) = (period.lowerBound, period.upperBound)
        if let zone {
            (start, end) = (try midnight(start, zone), try midnight(end, zone))
        } else if offsets.values.contains(where: { $0 != 0 }) {
            let days: [Int] = offsets.keys.sorted()
            func stated(near ends: [Int]) -> Int {
                func distance(_ day: Int) -> Int { ends.map { abs(day - $0) }.min() ?? 0 }
                return days.min { distance($0) < distance($1) }.flatMap { offsets[$0] } ?? 0
            }
            // Both ends of a whole year have the same summer time.
            let isYear: Bool = (365...366).contains(period.count / Seconds.day)
            start -= stated(near: [period.lowerBound] + (isYear ? [period.upperBound] : []))
            end -= stated(near: [period.upperBound] + (isYear ? [period.lowerBound] : []))
        } else if abs(offset(first) - offset(last)) <= Seconds.hour
            || (1...Seconds.zone).contains(start - first)
        {
            // Summer time can differ at the two ends, but not after a whole year.
            let hasOwnEnd: Bool =
                period.count < 365 * Seconds.day && abs(end - offset(first) - last) <= Seconds.hour
            (start, end) = (start - offset(first), hasOwnEnd ? last : end - offset(first))
        }
        // The slots are the file's own hours, also if they start at half past.
        let phase: Int =
            rows.first { $0.time.count == Seconds.hour }.map {
                (($0.time.lowerBound - start) % Seconds.hour + Seconds.hour) % Seconds.hour
            } ?? 0
        return start + phase..<end + phase
    }
}

extension Int {
    /// These Wh in kWh.
    package var asKilowattHours: PhraseValue { .number(UInt64(self).thousandth) }
}
