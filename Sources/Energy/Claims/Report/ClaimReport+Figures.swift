import Primitives

/// The arithmetic of a report. Emissions round up; shares and avoided emissions round down.
extension ClaimReport {
    /// Wh times mg per kWh, over this, are grams.
    fileprivate static let perGram: Int = 1_000_000

    package init(_ tally: ClaimTally, _ declared: Declarations) {
        let source: EnergyClaim = tally.file.claim
        format = tally.format
        (claim, beneficiary, policy, restates) = (
            tally.file.id, source.beneficiary, source.policy, source.restates
        )
        firstDay = String(source.start.timestamp.description.prefix(10))
        lastDay = String((source.end - 1).timestamp.description.prefix(10))
        markets = tally.markets.map {
            Market($0, offset: source.start - $0.period.lowerBound, declared)
        }
        total = Figures(sumOf: markets.map(\.figures)).withShares
        origins = tally.origins.map { Origin($0, $1, declared) }.sorted {
            ($0.country, $0.kind, $0.offTaker, "\($0.grid)") < (
                $1.country, $1.kind, $1.offTaker, "\($1.grid)"
            )
        }
        eligible = markets.reduce(0) { $0 + $1.eligible }
        contribution = origins.reduce(0) { $0 + $1.wattHours } - eligible
        (leftOut, unbound, devices) = (
            tally.wattHours - eligible - contribution, tally.unbound, tally.devices.count
        )
        incomplete = markets.flatMap(\.sites).contains { !$0.gaps.isEmpty }
        fallback = markets.flatMap(\.sites).contains(where: \.fallback)
        let known: [Int] = origins.compactMap(\.avoided)
        avoided = known.isEmpty ? nil : known.reduce(0, +)
        withoutFactor = origins.reduce(0) { $0 + ($1.avoided == nil ? $1.wattHours : 0) }
        series = tally.series.sorted { $0.key < $1.key }.map { id, sum in
            Series(
                series: "DREC\(id)", country: sum.country, name: declared.label(sum.country),
                wattHours: sum.wattHours, devices: sum.devices.count,
                firstYear: sum.years.min() ?? 0, lastYear: sum.years.max() ?? 0,
                grade: tally.format == .first ? nil : sum.grade)
        }
        let graded: [Grade] = Dictionary(grouping: tally.series.values, by: \.grade)
            .map { Grade(grade: $0, wattHours: $1.reduce(0) { $0 + $1.wattHours }) }
        grades = tally.format == .first ? nil : graded.sorted { $0.grade < $1.grade }
        redemptions = tally.redemptions.values.sorted { $0.entry < $1.entry }
        certificates = tally.certificates.values.sorted { $0.run < $1.run }
        retirements = tally.retirements.sorted(by: <).map { Retirement(run: $0, id: $1) }
        (projects, goals) = (declared.projects, Set(declared.projects.flatMap(\.goals)).sorted())
        peopleServed = declared.projects.reduce(0) { $0 + $1.peopleServed }
        let stated: [Source] = declared.countries.compactMap { country in
            country.source.map {
                Source(country: country.code, name: declared.label(country.code), source: $0)
            }
        }
        sources = tally.format == .first ? nil : stated
    }
}

extension ClaimReport.Figures {
    fileprivate init(sumOf parts: [Self]) {
        self.init()
        for member in [\Self.consumed, \.other, \.withoutHours, \.matched, \.monthly, \.hourly] {
            self[keyPath: member] = parts.reduce(0) { $0 + $1[keyPath: member] }
        }
        for member in [\Self.locationBased, \.marketBased, \.marketBasedHourly] {
            let known: [Int] = parts.compactMap { $0[keyPath: member] }
            self[keyPath: member] = known.count == parts.count ? known.reduce(0, +) : nil
        }
    }

    /// Thousandths of the consumption; nil if there is none.
    package func share(_ wattHours: Int) -> Int? {
        consumed == 0 ? nil : wattHours.scaled(by: 1_000, over: consumed)
    }

    fileprivate var withShares: Self {
        var figures: Self = self
        figures.gap = consumed - other - matched
        (figures.matchedShare, figures.monthlyShare, figures.hourlyShare) = (
            share(matched), share(monthly), share(hourly)
        )
        return figures
    }
}

extension ClaimReport.Site {
    fileprivate init(
        _ site: ConsumptionSite, in market: MarketBalance, _ grid: Declarations.Country?
    ) {
        let rows: [ConsumptionSite.Row] = site.rows
        func share(of slots: TimeSlots) -> Int {
            slots.demand(of: rows).reduce(0) {
                $0 + slots.matched($1.key).scaled(by: $1.value, over: slots.demand[$1.key])
            }
        }
        func grams(_ wattHours: Int, _ factor: Int?) -> Int? {
            wattHours == 0
                ? 0
                : factor.map {
                    Int(
                        (Int128(wattHours) * Int128($0) + Int128(ClaimReport.perGram - 1))
                            / Int128(ClaimReport.perGram))
                }
        }
        (name, country, average) = (site.name, site.country, site.average ?? grid?.average)
        residual = site.residual ?? grid?.residual ?? average
        fallback = site.residual ?? grid?.residual == nil && average != nil
        gaps = site.gaps.map { .init(start: $0.lowerBound, end: $0.upperBound) }
        var (own, otherByHour): (ClaimReport.Figures, Int) = (.init(), 0)
        for row in rows {
            own.consumed += row.wattHours
            own.other += row.other
            if row.isHourly { otherByHour += row.other } else { own.withoutHours += row.wattHours }
        }
        own.matched = market.matched.scaled(by: own.consumed - own.other, over: market.demand)
        (own.monthly, own.hourly) = (share(of: market.months), share(of: market.hours))
        own.locationBased = grams(own.consumed, average)
        own.marketBased = grams(own.withShares.gap, residual)
        own.marketBasedHourly = grams(own.consumed - own.hourly - otherByHour, residual)
        figures = own.withShares
    }
}

extension ClaimReport.Market {
    fileprivate init(_ market: MarketBalance, offset: Int, _ declared: Declarations) {
        let (hours, byMonth): (TimeSlots, TimeSlots) = (market.hours, market.months)
        (countries, start, self.offset, eligible) = (
            market.countries, market.period.lowerBound, offset, market.eligible
        )
        name = countries.map(declared.label).joined(separator: ", ")
        sites = market.sites.map { .init($0, in: market, declared[country: $0.country]) }
        var sum: ClaimReport.Figures = .init(sumOf: sites.map(\.figures))
        (sum.matched, sum.monthly, sum.hourly) = (market.matched, byMonth.matched, hours.matched)
        figures = sum.withShares
        months = market.calendarMonths.enumerated().map {
            .init(
                month: String($1.start.description.prefix(7)), demand: byMonth.demand[$0],
                eligible: byMonth.eligible[$0], matched: byMonth.matched($0))
        }
        peak = (byMonth.demand + byMonth.eligible).max() ?? 0
        let hasHours: Bool = hours.demand.contains { $0 > 0 }
        var day: [ClaimReport.Slot] = Array(repeating: .init(), count: hasHours ? 24 : 0)
        var digits: String = ""
        for (hour, demand) in hours.demand.enumerated() where hasHours {
            let matched: Int = hours.matched(hour)
            day[hour % 24].demand += demand
            day[hour % 24].eligible += hours.eligible[hour]
            day[hour % 24].matched += matched
            digits +=
                matched == 0
                ? "0" : matched == demand ? "4" : String((3 * matched + demand - 1) / demand)
        }
        (hoursOfDay, levels) = (day, digits)
    }
}

extension ClaimReport.Origin {
    fileprivate init(_ origin: ProvedEnergy.Origin, _ sum: ClaimTally.Sum, _ declared: Declarations)
    {
        let offGrid: Declarations.OffGrid? = declared.offGrid.first {
            !origin.isOnGrid && $0.kind == origin.kind
        }
        (country, kind, offTaker, grid) = (
            origin.country, origin.kind, origin.offTaker, origin.isOnGrid
        )
        (name, wattHours, devices, source) = (
            declared.label(origin.country), sum.wattHours, sum.devices.count, offGrid?.source
        )
        factor = origin.isOnGrid ? declared[country: origin.country]?.margin : offGrid?.factor
        avoided = factor.map { sum.wattHours.scaled(by: $0, over: ClaimReport.perGram) }
    }
}
