import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Values of the catalogue's fields as people read them.
extension HTML {
    /// Records and texts of one list that are written out; the JSON has all.
    private static let shown = 20

    /// Names and values of a record; what it does not have is left out.
    static func facts(
        _ type: RecordType, _ values: [FieldValue], names: inout AccountNames,
        after first: [(name: HTML, value: HTML)] = []
    ) async throws -> HTML {
        var pairs = first
        for (field, value) in zip(type.fields, values) {
            var text = field.scale.flatMap { scaled(value, $0) }
            if text == nil { text = try await HTML.value(value, names: &names) }
            pairs.append((HTML(field.label), text ?? .empty))
        }
        return facts(pairs)
    }

    static func facts<Record: Described>(
        of record: Record, names: inout AccountNames
    ) async throws -> HTML {
        try await facts(Record.fields.type, Record.fields.values(of: record), names: &names)
    }

    /// Numbers in the unit that people use; nil for anything else.
    private static func scaled(_ value: FieldValue, _ scale: Scale) -> HTML? {
        switch value {
        case .number(let number): HTML(scale.text(number))
        case .small(let number): HTML(scale.text(number.magnitude, isNegative: number < 0))
        case .list(let values): values.compactMap { scaled($0, scale) }.joined(by: ", ")
        default: nil
        }
    }

    private static func value(
        _ value: FieldValue, names: inout AccountNames
    ) async throws -> HTML {
        switch value {
        case .none, .absent: .empty
        case .account(let id): try await names.link(id)
        case .device(let id): link(id)
        case .project(let id): link(id)
        case .series(let id): link("/projects/\(id.project)", HTML(id.description))
        case .drecs(let range): link(range)
        case .entry(let index): link(entry: index)
        case .redemption(let index):
            link("/redemptions/\(index.rawValue)", HTML(index.description))
        case .reservation(let index):
            link("/reservations/\(index.rawValue)", HTML(index.description))
        case .verification(let index):
            link("/verifications/\(index.rawValue)", HTML(index.description))
        case .offer(let index): link("/offers/\(index.rawValue)", HTML(index.description))
        case .block(let height): link(height: height)
        case .transaction(let id): link(transaction: id)
        case .record(let type, let values): try await facts(type, values, names: &names)
        case .list(let values): try await list(values, names: &names)
        case .country(let code): HTML(Words.country(code))
        case .time(let moment): time(moment)
        case .wattHours(let energy): HTML(Words.energy(energy))
        case .kilowattHours(let count): "\(grouped: count) kWh"
        case .watts(let power): HTML(Words.power(power))
        case .units(let micro): HTML(Words.money(micro))
        case .number(let number): HTML(Digits.grouped(number))
        case .small(let number): HTML(String(number))
        case .flag(let flag): flag ? tr("Yes") : tr("No")
        case .bytes(let bytes): hex(bytes)
        case .text(let text): HTML(user: text)
        case .code(let text): code(text)
        case .choice(let choice):
            choice.tone == .plain ? HTML(choice.label) : badge(HTML(choice.phrase), choice.tone)
        case .roles(let bits): bits == 0 ? tr("None") : HTML(Words.roles(bits))
        }
    }

    private static func list(
        _ values: [FieldValue], names: inout AccountNames
    ) async throws -> HTML {
        var parts: [HTML] = []
        for value in values.prefix(shown) {
            parts.append(try await HTML.value(value, names: &names))
        }
        if values.count > shown { parts.append(Words.more(values.count - shown)) }
        return lines(parts)
    }
}
