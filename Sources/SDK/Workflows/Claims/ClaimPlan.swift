package import Claims
import Client
import Intake
package import LedgerSchema
package import Localization
package import Primitives

/// The redemptions that would complete a claim, and the report that they would give.
package struct ClaimPlan: Codable, Sendable {
    /// One transaction.
    package struct Redemption: Codable, Sendable {
        package let location: String
        package let contribution: Bool
        package let kilowattHours: UInt64
        package let ranges: [String]

        var certificates: [DRECRange] { ranges.compactMap { DRECRange($0) } }
    }

    /// The selection for one of the forecast's markets.
    package struct Market: Codable, Sendable {
        package let countries: [String]
        package let kilowattHours: UInt64
        package let score: MarketSelector.Score
        /// The held Wh of its countries that fail a criterion.
        package let excluded: [Exclusion: Int]
    }

    /// What the ledger must record beside the plan's redemptions.
    package struct Recording: Codable, Sendable {
        /// Whether an earlier claim stops being current.
        let replaces: Bool
        /// The earlier redemptions that will be bound to the claim.
        let redemptions: [UInt64]
        let kilowattHours: UInt64
    }

    package static let fileName: String = "plan.json"
    static var missing: ClientFailure {
        .refused(Phrase("There is no plan for this claim. Plan it first."))
    }

    package let account: AccountID
    /// The kWh that the buyer wants to contribute in all.
    package let contribute: UInt64
    package let markets: [Market]
    package let redemptions: [Redemption]
    /// The entries of all redemptions for this beneficiary and time that it knows of.
    let known: [UInt64]
    /// The devices behind its redemptions.
    let devices: [ClosedRange<UInt64>]
    /// The held kWh that the policy does not allow.
    package let outsidePolicy: UInt64
    package let forecast: ClaimReport
    /// Remarks on the consumption file.
    package var notes: [Phrase] = []
    /// The sites of the replaced claim that this one lacks; nil if there are none.
    var droppedSites: [String]?
    /// Nil if there is nothing to record.
    package internal(set) var recording: Recording?
    var findings: [Phrase] = []

    package var kilowattHours: UInt64 { redemptions.reduce(0) { $0 + $1.kilowattHours } }

    /// Identifies what a confirmation signs.
    package var fingerprint: String {
        var lines: [String] = redemptions.map { $0.location + $0.ranges.joined() }
        if let recording { lines.append("\(recording.redemptions)") }
        return String(Digest.sha256(Array((forecast.claim + lines.joined()).utf8)).hex.prefix(16))
    }

    /// The warning that the buyer has removed sites of the earlier report.
    package var lostSites: Phrase? {
        droppedSites.map { names in
            Phrase(
                """
                This plan removes sites of the report that it replaces: {sites}. Their \
                consumption will no longer be covered.
                """,
                ["sites": PhraseValue.abridged(names.map { PhraseValue.user($0) })])
        }
    }

    /// Everything that the buyer should know before signing.
    package var warnings: [Phrase] {
        let privacy: Phrase = Phrase(
            """
            The redeemed hours are public, so others can infer your daytime load. To avoid that, \
            upload monthly totals.
            """
        )
        let lost: [Phrase] = [lostSites].compactMap(\.self)
        return lost + findings + sharedZone + forecast.remarks
            + (markets.contains { $0.score.byHour && $0.kilowattHours > 0 } ? [privacy] : [])
    }

    /// One answer about the time zone applies to the whole file.
    private var sharedZone: [Phrase] {
        let offsets: [Int] = forecast.markets.filter { !$0.hoursOfDay.isEmpty }.map(\.offset)
        guard offsets.count > 1, Set(offsets) == [offsets[0]], offsets[0] != 0 else { return [] }
        return [
            Phrase(
                """
                The hours of all markets are read as {zone}. If your sites are in different time \
                zones, add a column “timezone”.
                """,
                ["zone": offsets[0].zoneName])
        ]
    }

    package var question: Phrase {
        let name: PhraseValue = .user(forecast.beneficiary)
        guard kilowattHours > 0 else {
            let record: Phrase = Phrase(
                "The claim of {name} will be recorded. This is public and permanent.",
                ["name": name])
            return Phrase(sentences: [record] + effects)
        }
        let redemption: Phrase = Phrase(
            "{amount} kWh will be redeemed for {name}. This is public and permanent.",
            ["amount": kilowattHours, "name": name])
        return Phrase(sentences: [redemption] + effects)
    }

    /// The consequences of recording the claim.
    package var effects: [Phrase] {
        guard let recording else { return [] }
        var effects: [Phrase] = []
        if recording.kilowattHours > 0 {
            effects.append(
                Phrase(
                    """
                    {amount} kWh that you redeemed earlier will be bound to this claim, and can \
                    then count for no other.
                    """,
                    ["amount": recording.kilowattHours]))
        }
        if recording.replaces {
            effects.append(Phrase("The earlier report will be marked as replaced."))
        }
        return effects
    }

    /// A search of the market for projects that can close a gap.
    package func search(for market: Market) -> MarketQuery {
        var query: MarketQuery = MarketQuery()
        query.origin.countries = Set(market.countries.compactMap { CountryCode($0) })
        query.origin.vintages = Set(
            UInt32(forecast.period.firstDay.year)...UInt32(forecast.period.lastDay.year))
        query.origin.minGrade = forecast.policy.minGrade?.grade
        query.isOnGrid = !forecast.policy.offGrid
        query.commissionedSince = forecast.policy.maxPlantYears.map {
            UInt16(forecast.period.lastDay.year - $0)
        }
        return query
    }
}

extension ClaimPlan.Market {
    package var exclusions: [Phrase] {
        Exclusion.allCases.compactMap { reason in
            guard let amount = excluded[reason]?.asKilowattHours else { return nil }
            return switch reason {
            case .market, .period:
                Phrase(
                    "{amount} kWh of your certificates were generated outside the period.",
                    ["amount": amount])
            case .age:
                Phrase(
                    "{amount} kWh of your certificates are from devices that are too old.",
                    ["amount": amount])
            case .offGrid:
                Phrase(
                    "{amount} kWh of your certificates are from devices off the grid.",
                    ["amount": amount])
            case .derived:
                Phrase(
                    "{amount} kWh of your certificates are derived from payments.",
                    ["amount": amount])
            case .grade:
                Phrase(
                    "{amount} kWh of your certificates have too low a grade.", ["amount": amount])
            case .unregistered:
                Phrase(
                    "{amount} kWh of your certificates have no registry’s number.",
                    ["amount": amount])
            }
        }
    }
}
