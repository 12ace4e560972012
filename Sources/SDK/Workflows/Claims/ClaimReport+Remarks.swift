package import Claims
import Intake
import LedgerSchema
package import Localization
import Primitives

extension ClaimReport {
    package var period: Period {
        let days: [Timestamp] = [firstDay, lastDay].map {
            Moment(argument: $0)?.timestamp ?? Timestamp(0)
        }
        return Period(start: days[0], end: Timestamp(days[1].rawValue + Timestamp.secondsPerDay))
    }

    /// The reason why avoided emissions are unknown or incomplete; nil if they are neither.
    package var missingFactors: Phrase? {
        guard withoutFactor > 0 else { return nil }
        return Phrase(
            """
            {amount} kWh have no factor for avoided emissions. Energy on the grid needs its \
            country’s solar margin, and off-grid energy a table with the header {header}.
            """,
            ["amount": withoutFactor.asKilowattHours, "header": "kind,factor_g_per_kwh,source"])
    }

    /// The limits of its figures, in whole sentences.
    package var remarks: [Phrase] {
        (aboutConsumption + aboutCertificates).filter(\.applies).map(\.text)
    }

    private var aboutConsumption: [(applies: Bool, text: Phrase)] {
        let sites: [Site] = markets.flatMap(\.sites)
        func names(where test: (Site) -> Bool) -> PhraseValue {
            .abridged(sites.filter(test).map { PhraseValue.user($0.name) })
        }
        let firstGap: Timestamp = (sites.compactMap(\.gaps.first?.start).min() ?? 0).timestamp
        return [
            (
                !restates.isEmpty,
                Phrase("Restated: this claim replaces an earlier one, and counts its redemptions.")
            ),
            (total.consumed == 0, Phrase("The consumption is zero, so there is no score.")),
            (
                incomplete,
                Phrase(
                    """
                    The score is incomplete: the consumption of {sites} has gaps, the first from \
                    {time} (UTC).
                    """,
                    ["sites": names { !$0.gaps.isEmpty }, "time": firstGap])
            ),
            (
                total.locationBased == nil,
                Phrase(
                    """
                    An emission factor is missing for {sites}, so emissions are unknown. You can \
                    add it later.
                    """,
                    ["sites": names { $0.figures.locationBased == nil }])
            ),
            (
                total.withoutHours > 0,
                Phrase(
                    """
                    {amount} kWh of consumption have no hours, and count as unmatched by the \
                    hour.
                    """,
                    ["amount": total.withoutHours.asKilowattHours])
            ),
            (
                total.other > 0,
                Phrase(
                    "{amount} kWh are declared as covered by other instruments.",
                    ["amount": total.other.asKilowattHours])
            ),
        ]
    }

    private var aboutCertificates: [(applies: Bool, text: Phrase)] {
        [
            (
                unbound > 0,
                Phrase(
                    """
                    {amount} kWh are from redemptions that are not bound to this claim. Another \
                    report could count them too.
                    """,
                    ["amount": unbound.asKilowattHours])
            ),
            (
                eligible - total.matched >= WattHours.perDREC,
                Phrase(
                    "{amount} kWh exceed the consumption of their market.",
                    ["amount": (eligible - total.matched).asKilowattHours])
            ),
            (
                contribution > 0,
                Phrase(
                    """
                    {amount} kWh outside the policy are a contribution. They count for impact \
                    only.
                    """,
                    ["amount": contribution.asKilowattHours])
            ),
            (
                leftOut > 0,
                Phrase(
                    "{amount} kWh are left out, because they are recalled, frozen or doubted.",
                    ["amount": leftOut.asKilowattHours])
            ),
        ]
    }
}
