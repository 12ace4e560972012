import Foundation
import Mutations

/// A site's flows of energy, and a file with some of them in one language.
struct MixedTable {
    enum Flow: CaseIterable {
        case generation, consumption, export, target, power, counter
    }

    /// Headers in the order of ``Flow``. drec has no Czech, Indonesian or Finnish words.
    static let languages = [
        ["Production", "Consumption", "Export", "Target yield", "PV power", "Lifetime energy"],
        ["Tagesertrag", "Verbrauch", "Netzeinspeisung", "Sollertrag", "Leistung", "Zählerstand"],
        [
            "Production solaire", "Consommation", "Injection", "Production prévue", "Puissance",
            "Index",
        ],
        [
            "Energía generada", "Consumo", "Excedente solar", "Generación estimada", "Potencia",
            "Lectura",
        ],
        ["Produzione", "Consumi", "Energia immessa", "Produzione attesa", "Potenza", "Contatore"],
        ["Opwek", "Verbruik", "Teruglevering", "Verwachte opbrengst", "Vermogen", "Meterstand"],
        ["Výroba", "Spotřeba", "Přetok", "Plánovaná výroba", "Výkon", "Stav elektroměru"],
        ["Produksi", "Pemakaian", "Ekspor", "Sasaran produksi", "Daya", "Stan meter"],
        ["Tuotanto", "Kulutus", "Myynti", "Tavoite", "Teho", "Mittarilukema"],
    ]
    static let knownLanguages = 0..<6

    let language: Int
    let flows: [Flow]
    let text: String
    /// All that the plant generated, and the same without the first row, as a counter shows it.
    let generated: (all: Int, counted: Int)

    init(_ random: inout SmallRandom) {
        let language = Int.random(in: MixedTable.languages.indices, using: &random)
        let count = Int.random(in: 1...6, using: &random)
        let flows = Array(Flow.allCases.shuffled(using: &random).prefix(count))
        let hours = Bool.random(using: &random) ? 1 : 24
        let rows = Int.random(in: hours == 1 ? 24...72 : 14...40, using: &random)
        var lines = [
            ["Time"]
                + flows.map { flow in
                    MixedTable.languages[language][Flow.allCases.firstIndex(of: flow) ?? 0]
                        + (flow == .power ? " (W)" : " (Wh)")
                }
        ]
        var values: [Int] = []
        var counter = Int.random(in: 0...9_000_000, using: &random)
        for row in 0..<rows {
            let sun = hours == 24 ? 8 : max(0, sin(Double(row % 24 - 6) / 12 * .pi))
            let made = Int(sun * Double.random(in: 1_000...4_000, using: &random))
            let used = hours * Int.random(in: 200...900, using: &random)
            values.append(made)
            counter += made
            let all: [Flow: Int] = [
                .generation: made, .consumption: used, .export: max(0, made - used),
                .target: Int(sun * 3_000), .power: made / hours + 7, .counter: counter,
            ]
            let time = Date(timeIntervalSince1970: Double((20_000 * 24 + row * hours) * 3_600))
            lines.append([time.ISO8601Format()] + flows.map { "\(all[$0, default: 0])" })
        }
        (self.language, self.flows) = (language, flows)
        text = lines.map { $0.joined(separator: ",") + "\n" }.joined()
        generated = (values.reduce(0, +), values.dropFirst().reduce(0, +))
    }
}
