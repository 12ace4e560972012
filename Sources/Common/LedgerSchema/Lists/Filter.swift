import Ledger
package import Localization
package import Primitives
import SwiftProtobuf

/// By what a list can be narrowed down: a parameter of its address, a field of its form, a look
/// into its index.
package struct Filter<Item>: Phrased, Sendable {
    package let facet: Facet
    /// The parameter.
    package let name: String
    /// For people.
    package let phrase: Phrase
    /// What it means, where the name leaves that open.
    package let about: String
    package let domain: FilterDomain
    /// Whether the index has exactly the items with a value. Else it has others too, and each item
    /// must be looked at.
    package let isExact: Bool
    /// What an item is found by; nil where the item itself does not tell.
    package let values: (@Sendable (Item) -> [FilterValue])?

    package init(
        _ facet: Facet, _ name: String, _ label: StaticString, _ domain: FilterDomain,
        about: String = "", isExact: Bool = true,
        _ values: (@Sendable (Item) -> [FilterValue?])?
    ) {
        self.facet = facet
        self.name = name
        phrase = Phrase(label: label)
        self.about = about
        self.domain = domain
        self.isExact = isExact
        guard let values else {
            self.values = nil
            return
        }
        self.values = { values($0).compactMap { $0 } }
    }

    /// Its name on the command line, where `kind` and `year` have other meanings.
    package var optionName: String {
        switch facet {
        case .deviceKind, .lotDeviceKind: "deviceType"
        case .redemptionYear: "redeemedIn"
        case .retirementYear: "writtenOffIn"
        default: name
        }
    }
}

/// What a filter can be asked for.
package enum FilterDomain: Sendable {
    case account
    case country
    case year
    case series
    case entry
    /// A name, letter by letter.
    case name
    case choice([Choice])

    package static func choice<Value: Labelled>(_ type: Value.Type) -> FilterDomain {
        .choice(Value.choices)
    }

    /// Nil for what no item can have.
    package func read(_ text: String) -> FilterValue? {
        switch self {
        case .account:
            if case .account(let id) = Identifier(text) { .number(id.rawValue) } else { nil }
        case .country: CountryCode(text).map { .number($0.word) }
        case .year:
            UInt64(decimal: text).flatMap { (1_970...9_999).contains($0) ? .number($0) : nil }
        case .series:
            // As the numbers of certificates begin.
            SeriesID(text.lowercased().hasPrefix("drec") ? String(text.dropFirst(4)) : text)
                .map { .series($0) }
        case .entry: UInt64(decimal: text).map { .number($0) }
        case .name: (1...LedgerLimits.nameBytes).contains(text.utf8.count) ? .text(text) : nil
        case .choice(let choices):
            choices.first { $0.name == text }.map { .number(UInt64($0.number)) }
        }
    }

    /// What would be right, where ``read(_:)`` gives nil.
    package var wanted: String {
        switch self {
        case .account: "an account's id, such as A17"
        case .country: "a country's three letters, such as KEN"
        case .year: "a year from 1970 on, such as 2021"
        case .series: "a pool and a year, such as 101-2021"
        case .entry: "an entry's number, such as 12"
        case .name: "a name as it was written, at most \(LedgerLimits.nameBytes) bytes"
        case .choice(let choices):
            "one of \(choices.compactMap(\.name).joined(separator: ", "))"
        }
    }
}

/// What items are found by.
package enum FilterValue: Hashable, Sendable {
    case number(UInt64)
    case text(String)
    case series(SeriesID)

    /// Nil for what is not told.
    package static func choice(_ value: some Labelled) -> FilterValue? {
        value.rawValue > 0 ? .number(UInt64(value.rawValue)) : nil
    }

    package static func country(_ text: String) -> FilterValue? {
        CountryCode(text).map { .number($0.word) }
    }

    package static func year(_ seconds: UInt64) -> FilterValue? {
        let year = CivilDay(Timestamp(seconds)).year
        return year > 0 ? .number(UInt64(year)) : nil
    }

    /// As an index of numbers has it; texts with the same one are told apart by whoever reads them.
    package var posting: UInt64 {
        switch self {
        case .number(let number): number
        case .text(let text): Digest.sha256(Array(text.utf8)).word0
        case .series(let series): series.project.rawValue
        }
    }
}

/// What is wanted of a list: each condition must hold (AND); without any all is there.
package struct ListQuery<Item: Listed>: Hashable, Sendable {
    package private(set) var conditions: [Facet: FilterValue]

    package init(_ conditions: [Facet: FilterValue] = [:]) { self.conditions = conditions }

    package subscript(facet: Facet) -> FilterValue? {
        get { conditions[facet] }
        set { conditions[facet] = newValue }
    }

    /// The series that is asked for, where the vintage that is asked for is not its year.
    package var seriesOfAnotherVintage: SeriesID? {
        guard case .series(let series) = self[.lotSeries], let vintage = self[.lotVintage] else {
            return nil
        }
        return vintage == .number(UInt64(series.vintage)) ? nil : series
    }

    /// Whether an index has all items that are wanted and no other.
    package var isExact: Bool {
        Item.list.filters.allSatisfy { $0.isExact || conditions[$0.facet] == nil }
    }

    /// Whether an item is what is wanted, as far as it tells.
    package func takes(_ item: Item) -> Bool {
        Item.list.filters.allSatisfy { filter in
            guard let wanted = conditions[filter.facet], let values = filter.values else {
                return true
            }
            return values(item).contains(wanted)
        }
    }
}
