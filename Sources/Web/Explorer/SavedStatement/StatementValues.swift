import Claims
import Primitives
import Verifier
import Wire

/// The patterns that a proof gives to the placeholders of a statement's lines.
///
/// A fact that a proof's version or depth omits gets a pattern that any value fits.
struct StatementValues {
    private typealias Formats = StatementRules.Formats
    private static let anything: String = "[^\\t]+"
    private static let hour: UInt64 = 3_600

    let statement: ProofStatement
    let redemption: ProofStatement.Redemption
    let genesis: FoundingDocument
    let formats: StatementRules.Formats
    let page: PageText
    /// The redeemer's legal name; empty unless the page proves it.
    let name: String

    var all: [String: String] {
        let last: Timestamp = .init(max(redemption.end.rawValue, 1) - 1)
        let redeemed: Timestamp? = statement.steps.first { $0.entry == redemption.entry }?.time
        let provedName: String? = name.isEmpty ? nil : Formats.literal(name)
        var values: [String: String] = [
            "entry": String(redemption.entry.rawValue), "account": redemption.account.description,
            "beneficiary": Formats.literal(redemption.beneficiary), "purpose": purpose,
            "location": formats.country(redemption.location),
            "period": formats.period(CivilDay(redemption.start), CivilDay(last)),
            "start": formats.moment(redemption.start), "end": formats.moment(redemption.end),
            "redeemed": redeemed.map(formats.moment) ?? Self.anything,
            "kWh": formats.number(statement.kilowattHours),
            "MWh": formats.thousandths(statement.kilowattHours),
            "origins": origins, "years": years, "grade": grade, "generated": generated,
            "device": device, "network": Formats.literal(genesis.name),
            "genesis": genesis.network.hex, "decimalMark": Formats.literal(formats.decimalMark),
            "name": isCurrent ? provedName ?? "(?!)" : ".+",
            "agent": isCurrent ? provedName ?? redemption.account.description : ".+",
            "mostKWh": formats.atMost("\(statement.kilowattHours)"),
            "mostWh": formats.atMost("\(statement.kilowattHours)000"),
        ]
        for (fact, isTrue) in facts {
            values["is" + fact] = isTrue == false ? "(?!)" : ""
            values["not" + fact] = isTrue == true ? "(?!)" : ""
        }
        values = values.mapValues { "(?:\($0))" }
        let terms: [String: String] = StatementRules.all.terms.mapValues {
            "(?:\(Formats.filled($0, values)))"
        }
        return values.merging(terms) { own, _ in own }
    }

    func row(of range: DRECRange) -> [String: String] {
        [
            "range": Formats.literal(range.description), "count": formats.number(range.count),
            "digits": String(range.count), "vintage": String(range.series.vintage),
            "serials": serials(of: range),
        ]
    }

    private var isCurrent: Bool { page.statedChecksum != nil }

    /// The facts that decide which sentences a page needs; nil if the proof cannot tell.
    private var facts: [String: Bool?] {
        let isEstimated: Bool = statement.standing.contains { $0.notes.contains(.estimated) }
        return [
            "Current": isCurrent,
            "Release10": !isCurrent && page.scripts == [StatementRules.all.release10Script],
            "Faulty": statement.worst?.verdict.isFault == true || page.warning != nil,
            "Self": isCurrent ? name == redemption.beneficiary : nil,
            "Contribution": ClaimFile.isContribution(redemption.purpose),
            "OutsideMarket": isOutsideMarket, "OutsidePeriod": isOutsidePeriod,
            "Estimated": isEstimated, "Refilled": !statement.refills.isEmpty,
            "Sourced": !sources.isEmpty,
        ]
    }

    private var isOutsideMarket: Bool? {
        let market: Set<String> =
            StatementRules.all.markets.first { $0.contains(redemption.location) }
            ?? [redemption.location]
        return projects.map { !market.isSuperset(of: $0.map(\.country)) }
    }

    private var isOutsidePeriod: Bool? {
        let last: Timestamp = .init(max(redemption.end.rawValue, 1) - 1)
        let first: Int = CivilDay(redemption.start).year
        let period: ClosedRange<Int> = first...max(first, CivilDay(last).year)
        if statement.ranges.contains(where: { !period.contains(Int($0.series.vintage)) }) {
            return true
        }
        guard statement.projects.contains(where: \.isAttested) else { return false }
        // Attested D-RECs can have later energy, whose year near New Year depends on the time zone.
        let latest: UInt64 = sources.map(\.start.rawValue).max() ?? 0
        let year: Int = CivilDay(Timestamp(latest - min(latest, 14 * Self.hour))).year
        return year > period.upperBound ? true : nil
    }

    /// The cell with the registry's numbers, which also has names that the proof lacks.
    private func serials(of range: DRECRange) -> String {
        guard statement.depth.hasHistory else { return "(?:\\t[^\\t]*)?" }
        var needed: [String] = statement.certificates.filter { $0.issued != nil }.flatMap { one in
            (range.intersection(one.run.range).map { [$0.first, $0.last] } ?? []).map { serial in
                let place: UInt64 = serial.rawValue - one.run.range.first.rawValue
                return "(?<![0-9])\(one.number &+ place / WattHours.drecsPerEAC)(?![0-9])"
            }
        }
        guard !needed.isEmpty else { return "" }
        if statement.registryRetirements.isEmpty { needed.append(formats.unretired) }
        return "\\t" + needed.map { "(?=.*\($0))" }.joined() + "[^\\t]*"
    }

    private var purpose: String {
        let text: String = redemption.purpose
        let kind: String? =
            ClaimFile.isContribution(text)
            ? "Contribution" : ClaimFile.isConsumption(text) ? "Electricity consumption" : nil
        let label: String? = kind.flatMap { formats.claimPurposes[$0] }
        return Formats.literal(text) + (label.map { "|" + $0 } ?? "")
    }

    /// Nil unless the proof has the project of each range.
    private var projects: [ProofStatement.Project]? {
        let known: [PoolID: [ProofStatement.Project]] = .init(
            grouping: statement.projects, by: \.id)
        let all: [ProofStatement.Project] =
            statement.ranges.compactMap { known[$0.series.project]?.first }
        return all.count == statement.ranges.count ? all : nil
    }

    private var origins: String {
        guard let projects else { return "[^0-9\\t]+" }
        return Set(projects.map(\.country)).sorted().map(formats.country)
            .joined(separator: formats.separator)
    }

    private var years: String {
        // Attested D-RECs can have energy of the years after their vintage.
        let later: String =
            statement.projects.contains(where: \.isAttested)
            ? "(?:\(formats.separator)[0-9]{4})*" : ""
        return Set(statement.ranges.map(\.series.vintage)).sorted().map { "\($0)\(later)" }
            .joined(separator: formats.separator)
    }

    private var grade: String {
        guard let projects else { return Self.anything }
        var amounts: [String: UInt64] = [:]
        for (project, range) in zip(projects, statement.ranges) {
            amounts["\(project.grade)", default: 0] &+= range.count
        }
        return ["attested", "signed", "reviewed", "declared"].compactMap { grade in
            guard let amount = amounts[grade], let words = formats.grades[grade] else { return nil }
            return amounts.count == 1 ? words[1] : "\(words[0]) ?: \(formats.number(amount)) kWh"
        }.joined(separator: "; ")
    }

    /// The readings, if they are all that ever backed the D-RECs. Otherwise a node lists others.
    private var sources: [ProofStatement.Source] {
        let isChanged: Bool =
            statement.worst?.verdict.isFault == true || !statement.refills.isEmpty
            || statement.sources.contains(where: \.isWithdrawn)
        return isChanged ? [] : statement.sources
    }

    private var device: String {
        sources.isEmpty
            ? "D[0-9]+" : statement.sourceDevices.map(\.description).joined(separator: "|")
    }

    /// Pages show UTC days or the device's own, whose time zone the ledger does not know.
    private var generated: String {
        guard let start = sources.map(\.wholeWindow.lowerBound).min(),
            let end = sources.map(\.wholeWindow.upperBound).max()
        else { return Self.anything }
        var firsts: [CivilDay?] = [start, start + 14 * Self.hour].map { CivilDay(Timestamp($0)) }
        // A counter's reading may have been cut at midnight, and its record has no start.
        if start.isMultiple(of: Timestamp.secondsPerDay) { firsts.append(nil) }
        let lasts: [CivilDay] = [1, 13 * Self.hour].map { CivilDay(Timestamp(end - min(end, $0))) }
        return firsts.flatMap { first in lasts.map { formats.period(first, $0) } }
            .joined(separator: "|")
    }
}
