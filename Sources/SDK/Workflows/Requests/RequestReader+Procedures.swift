import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives

/// The kinds of fields that procedures have.
extension RequestReader {
    static let noteLength: Int = 5_000

    mutating func number(_ field: RequestField) -> LogIndex? {
        optional(field, Phrase("Enter an entry’s number, such as 12.")) { LogIndex(argument: $0) }
    }

    /// The number without which nothing else can be checked.
    mutating func subject(_ field: RequestField) throws(InvalidRequest) -> LogIndex {
        guard let number = number(field) else {
            throw InvalidRequest([field: Phrase("Enter an entry’s number, such as 12.")])
        }
        return number
    }

    mutating func words(_ field: RequestField, limit: Int = noteLength, isRequired: Bool = false)
        -> String
    {
        let value: String = (text(field) ?? "").replacing("\r\n", with: "\n")
            .trimmingCharacters(in: .whitespacesAndNewlines)
        if value.isEmpty, isRequired { invalid.problems[field] = Phrase("Please fill this in.") }
        if value.unicodeScalars.count > limit {
            invalid.problems[field] = Phrase("Enter at most {limit} characters.", ["limit": limit])
        }
        return value
    }

    mutating func flag(_ field: RequestField) -> Bool? {
        optional(field, Phrase("Enter yes or no.")) {
            ["yes": true, "true": true, "no": false, "false": false][$0.lowercased()]
        }
    }

    /// A number in units of 10^−places; nil if the field is empty or invalid.
    ///
    /// - Parameter part: one of the field's several values.
    mutating func decimal(
        _ field: RequestField, part: String? = nil, places: Int = 0, in bounds: ClosedRange<UInt64>
    ) -> UInt64? {
        guard let text = part ?? text(field), !text.isEmpty else { return nil }
        do {
            let value: UInt64 = try LocalNumber.parse(text, places: places)
            if bounds.contains(value) { return value }
            let ends: [PhraseValue] = [bounds.lowerBound, bounds.upperBound].map {
                .number($0.decimal(places: places))
            }
            invalid.problems[field] = Phrase(
                "Enter a number from {first} to {last}.", ["first": ends[0], "last": ends[1]])
        } catch {
            invalid.problems[field] = error.phrase
        }
        return nil
    }

    mutating func price(_ field: RequestField = .price, in currency: Currency, part: String? = nil)
        -> UInt64?
    {
        minorUnits(field, part: part, of: currency, upTo: Money.priceLimit)
    }

    mutating func money(_ field: RequestField, in currency: Currency) -> Money? {
        minorUnits(field, of: currency, upTo: UInt64(Int64.max)).map { Money($0, currency) }
    }

    /// An amount that is required.
    mutating func amount(_ field: RequestField, upTo limit: Money, else problem: Phrase)
        throws(InvalidRequest) -> Money
    {
        require(field)
        guard let amount = money(field, in: limit.currency) else { throw invalid }
        guard amount.minor > limit.minor else { return amount }
        invalid.problems[field] = problem
        throw invalid
    }

    private mutating func minorUnits(
        _ field: RequestField, part: String? = nil, of currency: Currency, upTo limit: UInt64
    ) -> UInt64? {
        guard let text = part ?? text(field), !text.isEmpty else { return nil }
        // No cents have three digits, so `350.000` may well mean thousands, in any language.
        if (1...2).contains(currency.places) {
            do {
                _ = try LocalNumber.canonical(text, isWhole: true)
            } catch {
                invalid.problems[field] = error.phrase
                return nil
            }
        }
        let before: Phrase? = invalid.problems[field]
        let value: UInt64? = decimal(field, part: text, places: currency.places, in: 1...limit)
        if currency.places == 0, before == nil, let problem = invalid.problems[field] {
            let cause: Phrase = Phrase("{currency} has no decimals.", ["currency": currency.code])
            invalid.problems[field] = Phrase(sentences: [problem, cause])
        }
        return value
    }

    mutating func currency() -> Currency? {
        optional(.currency, Phrase("This currency is unknown. Enter a code such as EUR.")) {
            Currency($0)
        }
    }

    mutating func devices(_ field: RequestField = .devices) -> DeviceRanges? {
        optional(field, Phrase("Enter up to 10,000 devices, such as D5..9, D12.")) {
            DeviceRanges($0).flatMap { $0.count <= ProjectPresentation.deviceLimit ? $0 : nil }
        }
    }

    mutating func origins() -> OriginFilter {
        do {
            return try OriginFilter { text(RequestField(originName: $0)) }
        } catch {
            invalid.problems[RequestField(originName: error.name)] = error.phrase
            return OriginFilter()
        }
    }

    mutating func require(_ fields: RequestField...) {
        for field in fields where text(field) == nil {
            invalid.problems[field] = Phrase("Please fill this in.")
        }
    }
}
