import Foundation

/// The names that columns have in files of consumption.
extension ColumnName {
    static let country: Set = [
        "country", "countrycode", "iso3", "land", "pays", "pais", "país", "paese",
    ]
    static let site: Set = [
        "site", "sitename", "facility", "building", "location", "premises", "office", "store",
        "branch", "standort", "sitio", "sede", "centro", "sito", "locatie", "établissement",
        "property",
    ]
    static let supplyPoint: Set = [
        "mpan", "nmi", "cups", "pdl", "prm", "pod", "ean", "account", "mpr", "esiid", "icp", "mprn",
        "zählpunkt", "marktlokation", "malo",
    ]
    /// Numbers without a unit that describe a row.
    static let detail: Set = [
        "days", "duration", "demand", "quality", "series", "number", "week", "weekday", "flag",
    ]
    static let generator: Set = [
        "device", "deviceexternalid", "inverter", "wechselrichter", "onduleur", "inversor",
    ]
    /// Energy that other instruments cover.
    static let covered: Set = [
        "other", "covered", "instruments", "ppa", "recs", "eacs", "autres", "otros",
    ]
    /// Columns whose texts name the flow of each row.
    static let flow = direction.union([
        "type", "typ", "tipo", "channel", "commodity", "fuel", "obis", "medium", "sparte",
    ])
    /// A meter's registers, of which some count exports.
    private static let register: Set = ["channel", "ch1", "kanal", "canal", "forward", "e1"]
    private static let tariff: Set = [
        "peak", "offpeak", "night", "day", "ht", "nt", "hp", "hc", "tariff", "rate", "phase",
        "renewable", "green", "billed", "min", "max", "shoulder", "f1", "f2", "f3", "t1", "t2",
        "p1", "p2", "p3", "l1", "l2", "l3", "eas", "dal", "piek", "nacht", "tarif", "tarief",
        "punta", "llano", "valle", "pleines", "creuses", "hochtarif", "niedertarif", "tier", "päev",
        "öö", "päivä", "yö", "which", "thereof", "davon", "dont",
    ]

    var isTotal: Bool { has(RowReader.totals) || has(["subtotal"]) || terms == ["eas", "t"] }

    /// Whether it names a part of one site's consumption.
    var isTariff: Bool { has(Self.tariff) }

    /// Gas, heat, water, or Portfolio Manager's sum of all fuels. A heat pump runs on electricity.
    var isOtherCarrier: Bool {
        // Portfolio Manager adds how the district makes it: "District Chilled Water - Electric".
        if folded.hasPrefix("district chilled water") { return true }
        return (Vocabulary.otherCarrier.matches(self) || folded.contains("site energy use"))
            && !Vocabulary.electricity.matches(self)
            && !has(["pump", "pumps", "heater", "pompe", "bomba", "street", "road", "station"])
    }

    /// Whether it names gas, money or anything else but electricity.
    var isNoElectricity: Bool {
        isOtherCarrier || Vocabulary.reactive.matches(self) || hasForeignUnit
            || Vocabulary.money.matches(self) && !has(["centre", "center"])
    }

    /// Whether its unit or its code is not that of active energy.
    var hasForeignUnit: Bool {
        unreadUnit != nil || isRate
            || ["3", "4"].contains { hasCode(["q+", "q-", "r+", "r-"], obis: $0) }
    }

    /// "ct/kWh" and "CO2 per kWh" are rates, but "Energy / kWh" only names its unit.
    private var isRate: Bool {
        guard unit != nil, folded.contains(/(?:\/|per)[ _]?[km]wh/) else { return false }
        return !(isConsumption || folded.contains("energ")) || Vocabulary.noEnergy.matches(self)
            || has(["per", "rate", "charge", "ct", "c", "p", "g", "kg", "eur", "usd", "cents"])
            || text.contains(where: \.isCurrencySymbol)
    }

    /// Whether it names generated or exported energy.
    var isOutflow: Bool {
        Vocabulary.outflow.matches(self) || isSolar || hasCode(["a-", "p-", "-a"], obis: "2")
    }

    /// Whether it is a paragraph that is about consumption, and mentions solar only later.
    var isNoticeOnConsumption: Bool {
        guard terms.count >= 20 else { return false }
        let words: [ColumnName] = terms.prefix(100).map { ColumnName([$0]) }
        let subject: ColumnName? = words.first { $0.isOutflow || $0.meaningOfLabel != nil }
        return subject?.isConsumption == true
    }

    /// Whether all its words are about energy, so that it cannot be the name of a place.
    var isPlainLabel: Bool {
        let known: [Vocabulary] = [.otherCarrier, .outflow, .reactive, .money, .consumption, .grid]
        let others = terms.filter { term in
            !["natural", "district", "supply"].contains(term)
                && !known.contains { $0.matches(term) }
        }
        let isPlace = has(["production", "heating", "cooling"]) && terms.count == 1
        return !isPlace && unreadUnit == nil && !ColumnName(others).hasUnknownWords
    }

    /// Whether it has a meter's sign for a direction, or an OBIS code of that quantity.
    private func hasCode(_ signs: [Substring], obis quantity: String) -> Bool {
        folded.split { " :()[]/".contains($0) }.contains { token in
            signs.contains(token)
                || [".5.", ".8.", ".29."].contains { token.hasPrefix(quantity + $0) }
        }
    }

    var isCounter: Bool { isLifetime || kindToDate != nil || Vocabulary.counter.matches(self) }

    /// Whether it names consumed or purchased energy, and not the use of a site's own generation.
    var isConsumption: Bool {
        guard !has(["self", "own", "eigenverbrauch", "autoconsumo", "autoconsommation"]),
            !isOutflow, !isOtherCarrier
        else { return false }
        return Vocabulary.consumption.matches(self) || Vocabulary.purchase.matches(self)
            || folded.contains("1.8.") || hasCode(["a+", "p+", "+a", "ae_kwh"], obis: "1")
            || has(["from"]) && Vocabulary.grid.matches(self)
    }

    /// The header without its unit, if it can be the name of a site.
    var siteName: String? {
        // "usage1" to "usage4" are registers too.
        let words: [String] = terms.filter { !$0.isEmpty && EnergyUnit($0) == nil }
        guard !isConsumption || words.count > 1 else { return nil }
        guard !isTariff, !isTotal, !has(Self.register) || has(Self.site),
            !folded.contains(/[0-9](?::[0-9]| ?[ap]m\b)/),
            hasUnknownWords && !isConsumption || has(Self.site.union(Self.device))
                || !numbered.isEmpty && !hasGridRegister
                || ColumnName(terms.filter { !ColumnName([$0]).isConsumption }).hasUnknownWords
                    && !Vocabulary.grid.matches(self)
        else { return nil }
        return text.replacing(/(?i)[ _]*[(\[]?[kmg]?wh[)\]]?$/, with: "")
    }
}
