import Foundation
package import Localization
package import Primitives
package import Wire

/// An invalid value of a named parameter.
package struct InvalidFilter: Error {
    package let name: String
    package let value: String

    package var phrase: Phrase {
        Phrase("“{value}” is not a valid filter.", ["value": PhraseValue.user(value)])
    }

    /// Parses a parameter's values, which are separated by commas.
    static func values<Value: Hashable>(
        _ name: String, _ text: (String) -> String?, _ parse: (String) -> Value?
    ) throws(InvalidFilter) -> Set<Value> {
        var values: Set<Value> = []
        for part in (text(name) ?? "").split(whereSeparator: ",;".contains) {
            let word: String = part.trimmingCharacters(in: .whitespaces)
            guard !word.isEmpty else { continue }
            guard let value = parse(word) else { throw InvalidFilter(name: name, value: word) }
            values.insert(value)
        }
        return values
    }
}

/// The acceptable origins of energy. An empty set accepts everything.
package struct OriginFilter: Hashable, Sendable {
    package static let names: [String] = [
        "region", "country", "offTaker", "kind", "vintage", "minGrade",
    ]

    package var regions: Set<Region> = []
    /// In addition to those of the regions.
    package var countries: Set<CountryCode> = []
    package var offTakers: Set<ProtoOffTaker> = []
    package var kinds: Set<ProtoDeviceKind> = []
    package var vintages: Set<UInt32> = []
    package var minGrade: ProtoGrade?

    package init() {}

    package init(parsing text: (String) -> String?) throws(InvalidFilter) {
        regions = try InvalidFilter.values("region", text) { Region(typed: $0) }
        countries = try InvalidFilter.values("country", text) { Country.named($0)?.code }
        offTakers = try InvalidFilter.values("offTaker", text) { ProtoOffTaker(typed: $0) }
        kinds = try InvalidFilter.values("kind", text) { ProtoDeviceKind(typed: $0) }
        vintages = try InvalidFilter.values("vintage", text) {
            UInt32($0).flatMap { (1_970...9_999).contains($0) ? $0 : nil }
        }
        minGrade = try InvalidFilter.values("minGrade", text) { ProtoGrade(typed: $0) }.min()
    }

    /// The inverse of ``init(parsing:)``.
    package var parameters: [String: String] {
        let lists: [[String]] = [
            regions.map(\.rawValue), countries.map(\.description), offTakers.map { "\($0)" },
            kinds.map { "\($0)" }, vintages.map { String($0) },
            minGrade.map { ["\($0)"] } ?? [],
        ]
        return Dictionary(uniqueKeysWithValues: zip(Self.names, lists))
            .filter { !$0.value.isEmpty }.mapValues { $0.sorted().joined(separator: ",") }
    }

    package var allCountries: Set<CountryCode> {
        regions.reduce(countries) { $0.union($1.countries) }
    }

    package func accepts(_ country: CountryCode?) -> Bool {
        guard !regions.isEmpty || !countries.isEmpty else { return true }
        guard let country else { return false }
        return countries.contains(country) || regions.contains { $0.countries.contains(country) }
    }

    package func accepts(vintage: UInt32) -> Bool { vintages.isEmpty || vintages.contains(vintage) }

    package func accepts(_ grade: ProtoGrade) -> Bool { grade >= minGrade ?? .declared }

    package func accepts(_ device: DeviceOutline) -> Bool {
        accepts(device.country)
            && (kinds.isEmpty || kinds.contains { $0.rawValue == device.kind })
            && (offTakers.isEmpty || offTakers.contains { $0.rawValue == device.offTaker })
    }

    /// The part of a project's origins that this filter accepts; nil if there is none.
    package func narrowing(_ actual: OriginFilter) -> OriginFilter? {
        var common: OriginFilter = actual
        common.countries = actual.countries.filter { accepts($0) }
        if !kinds.isEmpty { common.kinds.formIntersection(kinds) }
        if !offTakers.isEmpty { common.offTakers.formIntersection(offTakers) }
        common.vintages = vintages
        common.minGrade = minGrade
        let isEmpty: Bool =
            common.countries.isEmpty || common.kinds.isEmpty || common.offTakers.isEmpty
        return isEmpty ? nil : common
    }

    /// `Kenya, Uganda · School · 2026`, in the current language.
    package var summary: String {
        [
            regions.map(\.label) + countries.map { Language.current.country($0.description) },
            offTakers.filter { $0 != .notStated }.map(\.label),
            kinds.filter { $0 != .notStated }.map(\.label), vintages.map { String($0) },
            minGrade.map { [$0.asMinimum.localized] } ?? [],
        ].filter { !$0.isEmpty }.map { $0.sorted().joined(separator: ", ") }.joined(
            separator: " · ")
    }
}
