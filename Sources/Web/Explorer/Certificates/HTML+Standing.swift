import LedgerSchema
import Localization
import Markup
import Primitives

extension HTML {
    /// The worst verdict, with its amount if other parts have other verdicts.
    static func badge(_ parts: [Standing.Part]) -> HTML {
        guard let (verdict, count) = parts.amounts.first else { return .empty }
        // A retirement at a registry may well be a claim there.
        if parts.allSatisfy({ $0.verdict == .retired && $0.notes.contains(.registryNumber) }) {
            return badge(tr("Retired registry certificate"), verdict.tone)
        }
        guard count < parts.kilowattHours else {
            return badge(HTML(parts.label(of: verdict)), verdict.tone)
        }
        return badge(HTML(parts.label(of: verdict, kilowattHours: count)), verdict.tone)
    }

    /// The same, but only for a fault.
    static func faultBadge(_ parts: [Standing.Part]) -> HTML {
        parts.worst.isFault ? badge(parts) : .empty
    }

    /// The faults with their amounts and reasons; nothing if no part has one.
    static func warning(_ parts: [Standing.Part]) -> HTML {
        guard let warning = parts.warning() else { return .empty }
        return "<p class=\"notice bad\"><strong>\(warning)</strong></p>\n"
    }

    /// A notice for each suspension of the parts' devices, producers or holders.
    static func suspensions(_ parts: [Standing.Part]) -> HTML {
        let grave: [Standing.Note] = [
            .deviceSuspended, .producerSuspended, .holderSuspended, .sourceUnknown,
        ]
        return parts.noted.filter { grave.contains($0.note) }.map {
            notice("<strong>\($0.phrase(kilowattHours: $1)).</strong>", .bad)
        }.joined(by: .empty)
    }

    /// A line for each note, with its amount. Registries' numbers have rows of their own.
    static func notes(_ parts: [Standing.Part]) -> [HTML] {
        parts.noted.filter { $0.note != .registryNumber }.map { note, count in
            HTML(note.phrase(kilowattHours: count))
        }
    }
}

extension Words {
    /// A registry's serial numbers: `number 501`, `numbers 501 to 504`.
    static func serials(_ numbers: ClosedRange<UInt64>) -> HTML {
        let (first, last) = (String(numbers.lowerBound), String(numbers.upperBound))
        return first == last
            ? tr("number {number}", ["number": first])
            : tr("numbers {first} to {last}", ["first": first, "last": last])
    }

    /// `0.161 MWh`, the unit in which buyers report.
    static func megawattHours(_ kilowattHours: UInt64) -> String {
        Digits.grouped(decimal: kilowattHours.thousandth) + "\u{A0}MWh"
    }
}

extension [Standing.Part] {
    /// Whether a page may say that all of these D-RECs can be sold, or are for sale.
    var areSellable: Bool {
        let obstacles: Set<Standing.Note> = [
            .holderSuspended, .offerExpired, .inEscrow, .recallProposed, .sourceUnknown,
            .deviceSuspended, .producerSuspended, .reviewerBanned,
        ]
        return allSatisfy {
            [.available, .offered].contains($0.verdict) && obstacles.isDisjoint(with: $0.notes)
        }
    }
}
