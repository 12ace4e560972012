import Primitives

/// Chooses the column of consumption, or those of each site or hour.
extension ConsumptionColumns {
    private struct Candidate {
        let energy: ReadColumns.Energy
        let name: ColumnName
        let meaning: ColumnMeaning

        var isNamed: Bool {
            [.consumption, .grid, .energy, .unknown].contains(meaning) && name.isConsumption
        }

        /// A site may well be called "House 4".
        var isNeutral: Bool {
            [.energy, .unknown].contains(meaning)
                || meaning == .consumption && !Vocabulary.consumption.matches(name)
        }

        var isPossible: Bool { isNamed || isNeutral }
        var isPower: Bool { energy.conversion?.isPower == true }
    }

    mutating func findEnergies(among free: [TableHead.Column], chosen: [Int]) throws(IntakeError) {
        var all = candidates(among: free, isInWatts: false)
        // Power is the only candidate then, and the user says its unit.
        if all.allSatisfy({ [.power, .noEnergy, .reactive].contains($0.meaning) }) {
            all = candidates(among: free, isInWatts: true)
        }
        isChosen = !chosen.isEmpty
        if let slots = try slots(chosen: chosen) {
            read.take(slots)
            slotName = slots.name
            isNamed = slots.name.isConsumption
        } else if isChosen {
            try read.take(chosen, head)
        } else {
            try choose(among: all)
        }
        let used = Set(read.energies.map(\.column))
        unused = all.filter { !used.contains($0.energy.column) }.map(\.name.text)
        if options.timestampMeans == nil, startsWithCounter(among: all) {
            read.isStampedAtEnd = true
        }
    }

    /// Whether the oldest row has only a counter, so that each later one has the energy until then.
    private func startsWithCounter(among all: [Candidate]) -> Bool {
        guard !read.hasWindows, !read.isNamedStart, head.rowCount > 1,
            read.energies.allSatisfy({ head.rows[0].text($0.column).isEmpty })
        else { return false }
        func number(_ row: Int, _ energy: ReadColumns.Energy) -> UInt128? {
            (try? DecimalText(head.rows[row].text(energy.column), .plain))?.rounded(places: 3)
        }
        return all.contains { counter in
            guard let first = number(0, counter.energy), let second = number(1, counter.energy),
                first < second
            else { return false }
            return counter.name.isCounter
                && read.energies.contains { number(1, $0) == second - first }
        }
    }

    private func slots(chosen: [Int]) throws(IntakeError) -> DaySlots? {
        let all: [DaySlots] = read.daySlots(in: head, options)
        // Naming one hour confirms them all, since a single hour is not the day's consumption.
        guard chosen.isEmpty, !all.isEmpty else { return all.first { $0.includes(any: chosen) } }
        let possible: [DaySlots] = all.filter {
            !$0.name.isNoElectricity && !$0.name.isOutflow
                && ($0.name.isConsumption || [.energy, .unknown].contains($0.meaning))
        }
        if possible.count == 1 { return possible[0] }
        throw .consumptionColumn(among: all.map { $0.use(read.names) })
    }

    private func candidates(among free: [TableHead.Column], isInWatts: Bool) -> [Candidate] {
        let units: Set<String>? = read.unit.map { head.columns[$0].texts }
        let hasPowerRows: Bool = units?.allSatisfy { ConvertedUnit($0)?.isPower == true } == true
        return free.compactMap { column in
            let hasUnit = column.energyUnit != nil || column.name.statesUnit
            // A site's column may be blank in all of the first rows.
            guard
                column.numbers > 0
                    || hasUnit && column.times == 0 && head.rowCount > TableHead.limit / 2,
                hasUnit || column.numbers * 2 >= column.filled,
                !CalendarColumns.years.contains(column.name.folded),
                !CalendarColumns.months.contains(column.name.folded),
                !repeatsDayOfMonth(column.place)
            else { return nil }
            let isPower = Vocabulary.power.matches(column.name) || column.name.has(["demand"])
            let energy: ReadColumns.Energy = .init(
                column: column.place, unit: column.energyUnit, conversion: column.convertedUnit)
            return Candidate(
                energy: energy, name: column.name,
                meaning: column.evidence(
                    isConsumption: true, isInWatts: isPower && (hasPowerRows || isInWatts)
                ).meaning)
        }
    }

    /// "Day" may also be a tariff, so its numbers must be those in the dates.
    private func repeatsDayOfMonth(_ place: Int) -> Bool {
        guard CalendarColumns.days.contains(head.columns[place].name.folded) else { return false }
        return DateOrder.allCases.contains { order in
            head.rows.allSatisfy { row in
                let date: String = row.text(read.start?.column)
                guard let time = try? WrittenTime(date, order: order) else { return false }
                return Int(row.text(place)) == time.day.day
            }
        }
    }

    /// The columns that can be electricity, without those that a better one makes needless.
    private func likely(among all: [Candidate]) throws(IntakeError) -> [Candidate] {
        var energies = all.filter { ![.power, .noEnergy, .reactive].contains($0.meaning) }
        energies.removeAll { $0.name.unreadUnit != nil }
        // Beside gas in a unit of energy, "Energy" may be the sum of both.
        if energies.contains(where: \.name.isOtherCarrier) {
            energies.removeAll {
                $0.name.isOtherCarrier || !Vocabulary.electricity.matches($0.name)
            }
        }
        if energies.contains(where: {
            !$0.isPower && ($0.isNamed || $0.isNeutral && ($0.energy.hasUnit || read.unit != nil))
        }) {
            energies.removeAll(where: \.isPower)
        }
        if energies.contains(where: \.energy.hasUnit) {
            energies.removeAll {
                !$0.energy.hasUnit && !Vocabulary.plainConsumption.matches($0.name)
            }
        } else if read.unit != nil,
            energies.contains(where: { $0.meaning == .energy && !$0.name.isTotal })
        {
            energies.removeAll { $0.meaning == .unknown }
        }
        // A bill has the meter's counts beside their difference.
        if energies.contains(where: { $0.isPossible && !$0.name.isCounter }) {
            energies.removeAll(where: \.name.isCounter)
        }
        if !energies.allSatisfy(\.name.isPerDay) { energies.removeAll(where: \.name.isPerDay) }
        let possible = energies.filter(\.isPossible)
        let relations = try ColumnRelations(
            possible.map(\.energy.column), head, device: read.device)
        // Two sites or two tariffs may well consume the same.
        let wholes: [Int] = possible.filter { $0.name.siteName == nil && !$0.name.isTariff }
            .sorted { $0.isNamed && !$1.isNamed }.map(\.energy.column)
        let repeated: Set<Int> = relations.repeated(preferring: wholes)
        return energies.filter { !repeated.contains($0.energy.column) }
    }

    private mutating func choose(among all: [Candidate]) throws(IntakeError) {
        let energies = try likely(among: all)
        let named = energies.filter(\.isNamed)
        let parts = energies.filter { !$0.name.isTotal }
        let totals = energies.filter { $0.name.isTotal && $0.isPossible }
        let areTariffs = parts.allSatisfy { $0.name.isTariff && $0.isPossible }
        // A constant without a unit is a code, whatever its name.
        let hasCodes = parts.contains {
            !$0.energy.hasUnit && head.rowCount > 3
                && head.columns[$0.energy.column].texts.count == 1
        }
        if !hasCodes, !hasSum(among: parts), !mayBeFlows(parts), let sites = sites(parts) {
            read.energies = sites
            isNamed = named.count >= sites.count
        } else if totals.count == 1, areTariffs {
            read.energies = totals.map(\.energy)
            isNamed = totals[0].isNamed
        } else if named.count == 1,
            !energies.contains(where: {
                $0.isNeutral
                    && ($0.name.isTariff || $0.energy.hasUnit && named[0].name.has(ColumnName.site))
            })
        {
            read.energies = named.map(\.energy)
            isNamed = true
        } else if energies.count == 1, energies[0].isNeutral {
            read.energies = energies.map(\.energy)
        } else {
            // Columns of the same name can only be chosen by their numbers.
            let same = Dictionary(grouping: all, by: \.name.text)
            let uses: [ColumnUse] = all.map {
                let isNamed: Bool = same[$0.name.text]?.count == 1 && !$0.name.text.isEmpty
                return .init(
                    name: isNamed ? $0.name.text : "\($0.energy.column + 1)", meaning: $0.meaning)
            }
            throw .consumptionColumn(among: uses)
        }
    }

    /// Whether unknown headers may mean import, export or cost, and not be the names of places.
    private func mayBeFlows(_ parts: [Candidate]) -> Bool {
        let unknown: [Candidate] = parts.filter {
            !$0.isNamed && !$0.name.has(ColumnName.site.union(ColumnName.device))
        }
        guard !unknown.isEmpty, let place = read.start?.column else { return false }
        let time: ColumnName = head.columns[place].name
        let timeWords: Set<String> = ColumnName.date.union(ColumnName.start).union(ColumnName.end)
            .union(CalendarColumns.months).union(CalendarColumns.years).union(["periode", "week"])
        // The file is then in a language that drec does not know.
        if time.hasUnknownWords, timeWords.isDisjoint(with: time.terms) { return true }
        // Nothing is exported at night.
        return head.rowCount >= 20
            && unknown.contains { part in
                let cells: [String] = head.rows.map { $0.text(part.energy.column) }
                return cells.count { !$0.isEmpty && $0.allSatisfy("0.,".contains) } * 4
                    > cells.count
            }
    }

    /// Whether a column is the sum of the others, under a name in any language.
    private func hasSum(among parts: [Candidate]) -> Bool {
        guard parts.count > 2, head.rowCount > 1 else { return false }
        return DecimalMark.allCases.contains { mark in
            let rows: [[Double]] = head.rows.map { row in
                parts.map {
                    let text: String = EnergyCell(row.text($0.energy.column)).number
                    return Double((try? DecimalText(text, .known(mark)))?.rounded(places: 3) ?? 0)
                }
            }
            let halves: [Double] = rows.map { $0.reduce(0, +) / 2 }
            return halves.contains { $0 > 0 }
                && parts.indices.contains { index in
                    zip(rows, halves).allSatisfy { row, half in abs(row[index] - half) <= half / 200
                    }
                }
        }
    }

    /// Nil unless every column is named after a site.
    private func sites(_ energies: [Candidate]) -> [ReadColumns.Energy]? {
        // Columns with different words for consumption are different views of one site.
        let wordings: Set<[String]> = Set(
            energies.map { $0.name.terms.filter { ColumnName([$0]).isConsumption } })
        guard read.device == nil, energies.count > 1, wordings.count == 1,
            energies.allSatisfy(\.isNamed) || energies.allSatisfy(\.isNeutral)
        else { return nil }
        let sites = energies.compactMap {
            (try? ConsumptionFile.name($0.name.siteName ?? "")).map(ExternalID.init(site:))
        }
        guard Set(sites).count == energies.count else { return nil }
        return zip(energies, sites).map {
            ReadColumns.Energy(column: $0.energy.column, unit: $0.energy.unit, device: $1)
        }
    }
}
