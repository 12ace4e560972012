import Client
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// A programme's terms. A field that is left empty keeps its value.
extension Power {
    static var programmeFields: [Field] {
        let terms: KeyValuePairs<String, Phrase> = [
            "code": Phrase("Code"), "title": Phrase("Title"), "registry": Phrase("Registry"),
            "country": Phrase("Country"), "region": Phrase("Region"),
            "watts": Phrase("Largest device, W"),
            "attested": Phrase("Only attested energy: yes or no"), "currency": Phrase("Currency"),
            "low": Phrase("Lowest price of a MWh"), "high": Phrase("Highest price of a MWh"),
            "pricing": Phrase("Pricing"), "cadence": Phrase("Issuance"), "source": Phrase("Source"),
        ]
        return [Field(name: "programme", label: Phrase("The programme’s number"))]
            + terms.map { Field(name: $0.key, label: $0.value, isRequired: false) }
    }

    static func programme(_ input: Input, _ client: NodeClient) async throws -> Request {
        var before: ProtoSetProgramme = ProtoSetProgramme()
        before.number = try input.number("programme")
        let known: V1.Programme? = try await client.programme(before.number)
        var terms: ProtoProgramme = known.map { ProtoProgramme($0) } ?? ProtoProgramme()
        before.programme = terms
        let texts: [String: WritableKeyPath<ProtoProgramme, String>] = [
            "code": \.code, "title": \.title, "registry": \.registry, "country": \.country,
            "region": \.region, "currency": \.currency, "source": \.source,
        ]
        for (name, term) in texts {
            if let text = input.text(name) { terms[keyPath: term] = text }
        }
        if input.text("watts") != nil { terms.maxWatts = try input.number("watts") }
        if input.text("low") != nil { terms.lowMicroPerMwh = try input.number("low", decimals: 6) }
        if input.text("high") != nil {
            terms.highMicroPerMwh = try input.number("high", decimals: 6)
        }
        if input.text("attested") != nil {
            terms.attested = try input.value("attested", Phrase("Enter yes or no.")) {
                ["yes": true, "no": false][$0.lowercased()]
            }
        }
        terms.priceMode = try input.choice("pricing", or: terms.priceMode)
        terms.cadence = try input.choice("cadence", or: terms.cadence)
        var action: ProtoSetProgramme = before
        action.programme = terms
        return Request(
            action: .setProgramme(action), before: known == nil ? nil : .setProgramme(before))
    }
}

extension Power.Input {
    fileprivate func choice<Value: Labelled>(_ name: String, or present: Value) throws -> Value {
        guard text(name) != nil || present.rawValue == 0 else { return present }
        let choices: [Value] = Value.allCases.filter { $0.rawValue > 0 }
        let names: String = choices.map { "\($0)" }.joined(separator: ", ")
        return try value(name, Phrase("Enter one of: {names}.", ["names": names])) { text in
            choices.first { "\($0)".lowercased() == text.lowercased() }
        }
    }
}
