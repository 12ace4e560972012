/// What the name of a column says of it, in the words that portals, loggers and people use.
struct ColumnName {
    /// As the file writes it; several rows of a header are joined.
    let text: String
    /// Lower-case words: `PV-Erzeugung (kWh)` → pv, erzeugung, kwh.
    let words: Set<String>
    /// The text without accents, in lower case.
    let folded: String
    /// The words in their order, without accents and digits: `PV1 Énergie` → pv, energie.
    let terms: [String]
    /// The terms that had digits, such as a model's name.
    let numbered: Set<String>

    init(_ parts: [String]) {
        var seen: [String] = []
        for part in parts.map(\.trimmed) where !part.isEmpty && !seen.contains(part) {
            // A row of units below names that have theirs already says nothing new.
            let isUnit = EnergyUnit(part) != nil
            if isUnit, seen.contains(where: { ColumnName.words(of: $0).contains(part.nameKey) }) {
                continue
            }
            seen.append(part)
        }
        text = seen.joined(separator: " ")
        let all = seen.map(\.withoutUnitExplanation).flatMap(ColumnName.words)
        words = Set(all)
        folded = text.withoutAccents
        terms = all.map { $0.withoutAccents.filter(\.isLetter) }
        numbered = Set(zip(all, terms).filter { $0.0.contains(where: \.isNumber) }.map(\.1))
    }

    var isMeasurement: Bool { has(Self.otherUnits) || Vocabulary.noEnergy.matches(self) }

    /// The unit of energy that the name has: `Energy (kWh)`, `[Wh]`, `UsageKwh`.
    var unit: EnergyUnit? { EnergyUnit.allCases.first { words.contains($0.rawValue) } }

    /// Whether the name speaks of a count since the meter was installed.
    var isLifetime: Bool {
        has(["lifetime", "cumulative", "totwhout", "etotal", "counter", "zählerstand", "odometer"])
    }

    /// The counter of a year or a month that the name speaks of.
    var kindToDate: ValueKind? {
        let phrase: String = terms.joined(separator: " ")
        if has(["ytd"]) || phrase.contains("year to date") { return .counterOfYear }
        return has(["mtd"]) || phrase.contains("month to date") ? .counterOfMonth : nil
    }

    /// Whether a row's only time is called the end of its period.
    var marksEnd: Bool { has(["end", "ending", "ended", "ende", "fin", "bis", "hasta", "he"]) }

    /// Whether it is the date of a bill, or of a meter reader's visit.
    var isBillDate: Bool {
        has(["bill", "billing", "invoice", "read", "facture", "factura"]) && has(["date", "fecha"])
            || has(["rechnungsdatum", "ablesedatum"])
    }

    func has(_ some: Set<String>) -> Bool { !words.isDisjoint(with: some) }

    // MARK: Words

    static let start: Set = [
        "start", "begin", "from", "von", "ab", "desde", "debut", "inicio", "od", "van", "fra",
        "beginn", "beginning", "starting", "début", "startdatum",
    ]
    static let end: Set = [
        "end", "until", "to", "bis", "hasta", "fin", "stop", "ende", "do", "tot", "til", "ending",
        "enddatum",
    ]
    static let date: Set = [
        "date", "time", "timestamp", "datum", "fecha", "data", "day", "period", "datetime",
        "horodate", "zeit", "zeitstempel", "zeitpunkt", "날짜", "일자", "일시", "日付", "日時", "日期", "时间",
        "дата",
    ]
    /// Dates on which a row was edited or falls due.
    static let bookkeeping: Set = ["revision", "modified", "due", "downloaded", "exported"]
    static let device: Set = [
        "device", "meter", "id", "serial", "sn", "inverter", "plant", "site", "system", "station",
        "entity", "logger", "geraet", "gerät", "zaehler", "zähler", "anlage", "wechselrichter",
        "contador", "compteur", "zappi", "deviceexternalid", "externalid", "usina", "planta",
        "impianto", "centrale", "inversor", "onduleur", "omvormer", "medidor",
    ]
    /// What may name devices where no column says so.
    static let name: Set = [
        "name", "nom", "nombre", "naam", "nome", "installation", "instalacion", "instalación",
        "appareil", "equipment", "equipo", "équipement", "dispositivo",
    ]
    static let customer: Set = ["customer", "client", "cliente", "kunde", "klant"]
    static let unit: Set = [
        "unit", "units", "einheit", "uom", "unidad", "unite", "unité", "eenheid", "unità",
        "unidade", "enhet", "enhed", "jednostka", "maßeinheit",
    ]
    static let direction: Set = ["direction", "flow", "richtung", "sens", "sentido", "register"]
    /// Something that happens at a time of day.
    static let event: Set = [
        "peak", "max", "maximum", "min", "minimum", "sunrise", "sunset", "pico", "spitze", "pic",
    ]
    static let zone: Set = ["zone", "timezone", "tz", "zeitzone"]

    static let otherUnits: Set = [
        "kwp", "va", "kva", "var", "kvar", "v", "a", "ma", "hz", "ohm", "°c", "c",
        "percent", "eur", "usd", "kg", "m3", "s", "min", "h",
    ]

    /// Words at every change of case, blank or mark; `kWh` stays one.
    private static func words(of text: String) -> [String] {
        var words: [String] = [""]
        var wasLower = false
        var text = text
        if !text.utf8.allSatisfy({ $0 < 0x80 }) {
            for unit in ["кВт·ч", "кВт*ч", "кВтч", "קוט\"ש", "千瓦时", "ｋＷｈ", "㎾h"] {
                text.replace(unit, with: " kWh")
            }
        }
        for character in text.replacing("kWh", with: " Kwh ").replacing("MWh", with: " Mwh ")
            .replacing("kVA", with: " Kva").replacing("kW", with: " Kw ").replacing(
                "%", with: " percent ")
        {
            let isWord = character.isLetter || character.isNumber || character == "°"
            if !isWord || (character.isUppercase && wasLower) { words.append("") }
            if isWord { words[words.count - 1].append(character) }
            wasLower = character.isLowercase
        }
        words = words.filter { !$0.isEmpty }.map { $0.lowercased() }
        // A unit may be written apart: k Wh, kW h.
        // But "Block G (Wh)" has no gigawatt-hours.
        let isBracketed = words.contains("wh") && text.contains(/(?i)[(\[]wh/)
        for (first, second) in [("w", "h"), ("kw", "h"), ("k", "wh"), ("m", "wh"), ("g", "wh")]
        where !isBracketed {
            while let place = words.indices.dropLast().first(where: {
                words[$0] == first && words[$0 + 1] == second
            }) {
                words.replaceSubrange(place...place + 1, with: [first + second])
            }
        }
        for place in words.indices.reversed() where words[place].contains("watt") {
            let spelled = [words[place...].prefix(2), words[place...place]]
                .first { EnergyUnit($0.joined()) != nil }
            guard let spelled, let unit = EnergyUnit(spelled.joined()) else { continue }
            words.replaceSubrange(spelled.indices, with: [unit.rawValue])
        }
        let phrase = words.joined(separator: " ")
        // A register of SMA: all that went out of the inverter.
        if phrase.contains("metering tot wh out") { words.append("totwhout") }
        // Some utilities call every quantity a usage.
        if phrase.contains("production usage") || phrase.contains("generation usage") {
            words.removeAll { $0 == "usage" }
        }
        return words
    }
}
