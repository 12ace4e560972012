import Foundation

/// Chooses the column of energy. A column is taken only on evidence that it is solar generation.
extension ReadColumns {
    /// Joins several columns, or several texts of the row filter, in one option.
    static let plus = " + "

    private struct Candidate {
        let column: TableHead.Column
        var use: ColumnUse
        /// The device that the column is named after.
        let device: ExternalID?

        var place: Int { column.place }
        var energy: Energy { Energy(column: place, unit: column.energyUnit, device: device) }
        var isPossible: Bool { use.meaning.mayBeGeneration }
    }

    mutating func findEnergies(
        _ head: TableHead, _ options: ReadOptions, besides taken: Set<Int?>
    ) throws(IntakeError) {
        var candidates = candidates(in: head, options, besides: taken)
        uses = candidates.map(\.use)
        let chosen =
            try columns(named: options.columns).filter { options.roles[$0] == nil }
            + options.columns(as: .generation)
        let days = daySlots(in: head, options)
        // Naming one hour confirms them all, since a single hour is not the day's energy.
        if let slots = days.first(where: { $0.includes(any: chosen) }), slots.meaning != .reactive {
            return take(slots)
        }
        guard chosen.isEmpty else { return try take(chosen, head) }
        needsEvidence = true
        let label = try meaningOfRows(head, besides: taken, candidates)
        if !days.isEmpty {
            let possible = days.filter { [.generation, .energy].contains($0.meaning) }
            guard possible.count == 1 else {
                throw .question(.column(days.map { $0.use(names) }, suggestion: []))
            }
            take(possible[0])
            guard let label, label != .generation else { return }
            throw .question(.column([ColumnUse(name: "the rows", meaning: label)], suggestion: []))
        }
        // Where a column says that it is energy, those without a unit are something else.
        if candidates.contains(where: { $0.column.energyUnit != nil && $0.isPossible }) {
            candidates.removeAll { $0.column.energyUnit == nil && $0.isPossible }
        }
        apply(label, to: &candidates)
        let repeated = try compare(&candidates, head)
        uses = candidates.map(\.use)
        try choose(among: candidates.filter { !repeated.contains($0.place) }, options)
    }

    /// The sets of columns for the times of a day, if the rows are days.
    func daySlots(in head: TableHead, _ options: ReadOptions) -> [DaySlots] {
        guard let start, start.clock == nil else { return [] }
        return DaySlots.all(
            in: head, options, mayBeNumbered: !head.columns[start.column].hasTimeOfDay)
    }

    mutating func take(_ slots: DaySlots) {
        energies = slots.energies
        uses = []
        hasWindows = true
    }

    /// Gives a counter the meaning of the flow by which it rises.
    ///
    /// - Returns: the columns that add nothing to another one that may be the generation.
    private func compare(
        _ candidates: inout [Candidate], _ head: TableHead
    ) throws(IntakeError) -> Set<Int> {
        let possible = candidates.filter { $0.isPossible && $0.device == nil }
        let unnamed = possible.filter { $0.use.meaning != .generation }.map(\.place)
        let flows = unnamed.isEmpty ? [] : candidates.filter(\.use.meaning.isOtherFlow)
        var relations = try ColumnRelations((possible + flows).map(\.place), head, device: device)
        for flow in flows {
            for (index, counter) in candidates.enumerated() {
                let pair: ColumnRelations.Pair = .init(derived: counter.place, source: flow.place)
                guard relations.runningSums.remove(pair) != nil else { continue }
                if unnamed.contains(counter.place) {
                    candidates[index].use.meaning = flow.use.meaning
                }
            }
        }
        // "PV1" and "PV2", or "East" and "West", are parts even if they are equal.
        let wholes = possible.filter {
            !$0.column.name.hasUnknownWords && $0.column.name.terms.allSatisfy { $0.count > 1 }
                && $0.column.name.numbered.isEmpty && $0.use.name == $0.column.name.text
        }.map(\.place).sorted { !unnamed.contains($0) && unnamed.contains($1) }
        let empty = unnamed.count < possible.count ? relations.empty.intersection(unnamed) : []
        return relations.repeated(preferring: wholes).union(empty).intersection(
            possible.map(\.place))
    }

    private func candidates(
        in head: TableHead, _ options: ReadOptions, besides taken: Set<Int?>
    ) -> [Candidate] {
        let isAllPower = head.isAllPower
        let deviceWords = options.deviceExternalID.map { ColumnName([$0.text]).words }
        var counts: [String: Int] = [:]
        for name in names { counts[name.nameKey, default: 0] += 1 }
        return head.columns.enumerated().compactMap { place, column in
            guard !taken.contains(place) else { return nil }
            let hasUnit = column.energyUnit != nil
            var meaning = column.name.meaning(hasEnergyUnit: hasUnit)
            // What is no number in a column of generation is a fault of its row.
            guard column.isNumeric || hasUnit && meaning == .generation && column.filled > 0
            else { return nil }
            if isAllPower, !hasUnit, meaning.mayBeGeneration { meaning = .power }
            let id = ExternalID(written: names[place])
            let device = id.flatMap { options.devices.contains($0) ? $0 : nil }
            let words = column.name.words.filter { EnergyUnit($0) == nil }
            if device != nil || meaning == .unknown && words == deviceWords {
                meaning = .generation
            }
            let isNamed = !names[place].nameKey.isEmpty && counts[names[place].nameKey] == 1
            let use = ColumnUse(name: isNamed ? names[place] : "\(place + 1)", meaning: meaning)
            return Candidate(column: column, use: use, device: device)
        }
    }

    /// What cells such as `Electric usage` say of all rows that are read; nil if nothing.
    ///
    /// - Throws: a question if the rows are of several flows.
    private func meaningOfRows(
        _ head: TableHead, besides taken: Set<Int?>, _ candidates: [Candidate]
    ) throws(IntakeError) -> ColumnMeaning? {
        let isNamed = candidates.contains { $0.use.meaning == .generation }
        var found: ColumnMeaning?
        for (place, column) in head.columns.enumerated()
        where (!taken.contains(place) || place == device) && column.numbers == 0 {
            if let chosen = conditions.first(where: { $0.column == place }) {
                let meanings = chosen.texts.values.map { ColumnName([$0]).meaningOfLabel }
                if meanings.allSatisfy({ $0 == .generation }) { return .generation }
                continue
            }
            // A remark in a few rows says nothing of the others.
            guard column.blanks == 0 || column.name.has(ColumnName.direction) else { continue }
            let meanings = Set(column.texts.map { ColumnName([$0]).meaningOfLabel })
            if meanings.count == 1, let only = meanings.first ?? nil,
                place != device || only != .generation
            {
                found = found == nil || found == .generation ? only : found
            }
            let hasFlows =
                !isNamed && meanings.count > 1 && meanings.contains { $0?.isOtherFlow == true }
            if column.texts.count > 1, place != device,
                hasFlows || column.name.has(ColumnName.direction)
            {
                throw .question(.severalSeries(column: names[place], texts: column.texts.sorted()))
            }
        }
        return found
    }

    /// Utilities call the one column of energy "usage" even if the rows are generation.
    private func apply(_ label: ColumnMeaning?, to candidates: inout [Candidate]) {
        guard let label else { return }
        let open: [ColumnMeaning] =
            label == .generation ? [.energy, .unknown, .consumption] : [.energy, .unknown]
        let energies = candidates.indices.filter {
            candidates[$0].isPossible || candidates[$0].use.meaning.isOtherFlow
        }
        guard label != .generation || energies.count == 1 else { return }
        for index in energies where open.contains(candidates[index].use.meaning) {
            candidates[index].use.meaning = label
        }
    }

    private mutating func choose(
        among candidates: [Candidate], _ options: ReadOptions
    ) throws(IntakeError) {
        var possible = candidates.filter(\.isPossible)
        if !possible.isEmpty, possible.allSatisfy({ $0.device != nil }),
            possible.count > 1 || options.deviceExternalID == nil
        {
            energies = possible.map(\.energy)
            return
        }
        let generated = possible.filter { $0.use.meaning == .generation }
        // Huawei has the panels' side and the grid's side of the inverter: a device's capacity, and
        // so what is certified, is that of the latter.
        if let alternating = generated.first(where: { $0.use.name.nameKey == "inverteryieldkwh" }) {
            possible = [alternating]
        } else if generated.count == 1, let name = generated.first?.column.name, name.isSolar,
            !name.hasUnknownWords, name.numbered.isEmpty
        {
            possible = generated
        }
        guard let only = possible.first, possible.count == 1 else {
            let parts = uses.filter { $0.meaning == .partOfGeneration }.map(\.name)
            let suggestion =
                possible.isEmpty && parts.count > 1
                ? parts : generated.count == 1 ? generated.map(\.use.name) : []
            throw .question(.column(uses, suggestion: suggestion))
        }
        energies = [Energy(column: only.place, unit: only.column.energyUnit)]
        isNamedGeneration = only.use.meaning == .generation
        if !isEvident(only, among: candidates) {
            doubt = .column(uses, suggestion: [only.use.name])
        }
    }

    /// Whether the only possible column needs no question, as far as the names tell.
    private func isEvident(_ candidate: Candidate, among all: [Candidate]) -> Bool {
        let name = candidate.column.name
        switch candidate.use.meaning {
        case .generation:
            // Beside a diesel generator, "Production" may be that of both.
            let isMixed = !name.isSolar && all.contains { $0.use.meaning == .otherSource }
            // The weather never gives the same value each day, but a target in any language does.
            let isConstant = candidate.column.texts.count == 1 && candidate.column.numbers > 2
            return !isMixed && !(name.hasUnknownWords && isConstant)
        case .energy:
            // Beside other flows or a bill, "Energy" is most often what was bought.
            let others: [ColumnName] = names.filter { $0 != name.text }.map { ColumnName([$0]) }
            return !others.contains(where: Vocabulary.bill.matches)
                && !all.map(\.use.meaning).contains { $0.isOtherFlow || $0 == .partOfGeneration }
        default: return false
        }
    }

    // MARK: Columns that the user names

    func columns(named given: [String]) throws(IntakeError) -> [Int] {
        let parts = given.flatMap { name in
            names.contains { $0.nameKey == name.nameKey }
                ? [name] : name.components(separatedBy: ReadColumns.plus)
        }
        return try parts.map(column(named:))
    }

    mutating func take(_ chosen: [Int], _ head: TableHead) throws(IntakeError) {
        for place in chosen {
            let column = head.columns[place]
            let evidence: ColumnEvidence = column.evidence(isConsumption: isConsumption)
            guard evidence.mayBeChosen else {
                let use: ColumnUse = .init(name: names[place], meaning: evidence.meaning)
                throw isConsumption
                    ? .noElectricity(IntakeError.uses([use])) : .question(.notEnergy(use))
            }
            guard !energies.contains(where: { $0.column == place }) else { continue }
            energies.append(Energy(column: place, unit: column.energyUnit))
        }
        isNamedGeneration = true
    }

    /// A column by its name, a unique part of its name, or its number from 1.
    ///
    /// - Throws: ``IntakeError/question(_:)``.
    func column(named name: String) throws(IntakeError) -> Int {
        let key = name.nameKey
        if let place = names.firstIndex(where: { $0.nameKey == key }) { return place }
        if let number = Int(name.trimmed), names.indices.contains(number &- 1) { return number - 1 }
        let near = names.indices.filter { names[$0].nameKey.contains(key) }
        if near.count == 1, !key.isEmpty { return near[0] }
        let named: [String] = names.filter { !$0.isEmpty }
        guard !named.isEmpty else { throw .question(.noSuchColumn(name, count: names.count)) }
        throw .missingColumns([name], layout: named.joined(separator: ","))
    }
}

extension TableHead.Column {
    /// The unit of energy in the header or in the cells.
    var energyUnit: EnergyUnit? { name.unit ?? unit }

    /// The same for a column without watt-hours.
    var convertedUnit: ConvertedUnit? {
        name.statesUnit || unit != nil ? name.convertedUnit : conversion
    }
}
