package import Claims
package import Client
import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The inspections that cover a report's energy now. They are no part of the report's files, since
/// an inspection may follow long after the claim.
package struct ReportInspections: Sendable {
    /// Newest first.
    package let parts: [V1.InspectedEnergy]
    private let uninspectedWattHours: UInt64

    package init(_ redemptions: [V1.Redemption], _ client: NodeClient) async throws {
        let ranges: [DRECRange] = redemptions.flatMap(\.ranges).merged
            .subtracting(redemptions.flatMap(\.parts).faults.map(\.range).merged)
        parts = try await client.inspections(covering: ranges)
        let all: UInt64 = ranges.kilowattHours * WattHours.perDREC
        uninspectedWattHours =
            all
            - min(
                all,
                parts.reduce(0) { $0 + $1.wattHours - min($1.wattHours, $1.sharedWattHours ?? 0) })
    }

    /// A paragraph for each inspection, and one about the rest.
    package var paragraphs: [(inspection: LogIndex?, text: Phrase)] {
        guard !parts.isEmpty else { return [(nil, Phrase("No inspection covers this energy."))] }
        let covered: [(LogIndex?, Phrase)] = parts.map { ($0.inspection.entry, Self.text(of: $0)) }
        let rest: Phrase = Phrase(
            "No inspection covers the other {amount} kWh.",
            ["amount": PhraseValue.number(uninspectedWattHours.thousandth)])
        return covered + (uninspectedWattHours > 0 ? [(nil, rest)] : [])
    }

    private static func text(of part: V1.InspectedEnergy) -> Phrase {
        let frame: UInt64 = part.inspection.frameWattHours ?? 0
        let share: Phrase = Phrase(
            "Inspection {number} drew from {total} kWh, of which {amount} kWh are in this report.",
            [
                "number": part.inspection.entry.urlText,
                "total": PhraseValue.number(frame.thousandth),
                "amount": PhraseValue.number(part.wattHours.thousandth),
            ])
        let result: Phrase? = part.inspection.bound?.sentence(frameWattHours: frame)
        let limit: Phrase = Phrase("That holds for all of its energy together, not for each part.")
        return Phrase(
            sentences: [share, result, part.wattHours < frame ? limit : nil].compactMap(\.self))
    }
}

extension ClaimReport {
    /// Its redemptions as they stand now.
    package func redemptions(of account: AccountID, _ client: NodeClient) async throws
        -> [V1.Redemption]
    {
        let counted: Set<UInt64> = Set(redemptions.map(\.entry))
        return try await client.all(.redemptions(account: account, beneficiary: beneficiary))
            .filter { counted.contains($0.entry.rawValue) }
    }
}
