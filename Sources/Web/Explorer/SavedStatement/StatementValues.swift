import Claims
import Primitives
import Verifier
import Wire

/// The patterns that a proof gives to the placeholders of a statement's lines.
///
/// A page with a checksum may not show a fact that its proofs omit. In earlier pages, any value
/// fits.
struct StatementValues {
    private typealias Formats = StatementRules.Formats
    private static let anything: String = "[^\\t]+"
    private static let hour: UInt64 = 3_600

    let statement: ProofStatement
    let redemption: ProofStatement.Redemption
    let genesis: FoundingDocument
    let formats: StatementRules.Formats
    let page: PageText
    let further: FurtherProofs

    var all: [String: String] {
        let last: Timestamp = .init(max(redemption.end.rawValue, 1) - 1)
        let provedName: String? = name.isEmpty ? nil : Formats.literal(name)
        var values: [String: String] = [
            "entry": String(redemption.entry.rawValue), "account": redemption.account.description,
            "beneficiary": Formats.literal(redemption.beneficiary), "purpose": purpose,
            "location": formats.country(redemption.location),
            "period": formats.period(CivilDay(redemption.start), CivilDay(last)),
            "start": formats.moment(redemption.start), "end": formats.moment(redemption.end),
            "redeemed": formats.moment(redemption.time),
            "kWh": formats.number(statement.kilowattHours),
            "MWh": formats.thousandths(statement.kilowattHours),
            "origins": origins, "years": years, "grade": grade, "generated": generated,
            "device": device, "network": Formats.literal(genesis.name),
            "genesis": genesis.network.hex, "decimalMark": Formats.literal(formats.decimalMark),
            "name": isCurrent ? provedName ?? "(?!)" : ".+",
            "agent": isCurrent ? provedName ?? redemption.account.description : ".+",
            "described": described, "notedAmounts": notedAmounts,
            "allDevices": formats.number(deviceCount),
            "moreDevices": formats.number(moreDevices),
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
    private var name: String { further.name }
    private var sources: [ProofStatement.Source] { statement.allSources }
    private var deviceCount: UInt64 { UInt64(Set(sources.map(\.device)).count) }
    private var moreDevices: UInt64 { deviceCount - UInt64(further.devices.count) }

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
            "Estimated": isEstimated, "Noted": !statement.notedAmounts.isEmpty,
            "Sourced": !sources.isEmpty, "Described": !further.revisions.isEmpty,
            "AllDescribed": moreDevices == 0,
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

    /// The cell with the registry's numbers. Earlier pages have names in it that the proof lacks.
    private func serials(of range: DRECRange) -> String {
        guard statement.depth.hasHistory else { return isCurrent ? "" : "(?:\\t[^\\t]*)?" }
        let numbers: [String] = statement.certificates.filter { $0.issued != nil }.flatMap { one in
            (range.intersection(one.run.range).map { [$0.first, $0.last] } ?? []).map { serial in
                let place: UInt64 = serial.rawValue - one.run.range.first.rawValue
                return String(one.number &+ place / WattHours.drecsPerEAC)
            }
        }
        guard !numbers.isEmpty else { return "" }
        var needed: [String] = numbers.map { "(?<![0-9])\($0)(?![0-9])" }
        if statement.registryRetirements.isEmpty { needed.append(formats.unretired) }
        let names: [String] =
            statement.certificates.flatMap { [$0.registry, $0.block] }
            + statement.registryRetirements.map(\.id)
        let text: String = isCurrent ? Formats.text(withNumbersOf: numbers + names) : "[^\\t]*"
        return "\\t" + needed.map { "(?=.*\($0))" }.joined() + text
    }

    private var notedAmounts: String {
        statement.notedAmounts.map { "(?=.*\\t\(formats.number($0.kilowattHours)) kWh)" }.joined()
    }

    /// A cell for each device that has a proof.
    private var described: String {
        further.devices.map { "\\t(?:\($0.map(formats.description).joined(separator: "|")))" }
            .joined()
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
        guard let projects else { return isCurrent ? "(?!)" : "[^0-9\\t]+" }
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
        guard let projects else { return isCurrent ? "(?!)" : Self.anything }
        var amounts: [String: UInt64] = [:]
        for (project, range) in zip(projects, statement.ranges) {
            amounts["\(project.grade)", default: 0] &+= range.count
        }
        return ["attested", "signed", "reviewed", "declared"].compactMap { grade in
            guard let amount = amounts[grade], let words = formats.grades[grade] else { return nil }
            return amounts.count == 1 ? words[1] : "\(words[0]) ?: \(formats.number(amount)) kWh"
        }.joined(separator: "; ")
    }

    private var device: String {
        sources.isEmpty
            ? "D[0-9]+" : statement.sourceDevices.map(\.description).joined(separator: "|")
    }

    /// Pages show UTC days or the device's own, whose time zone the ledger does not know.
    private var generated: String {
        guard let period = statement.generationPeriod else {
            return isCurrent ? "(?!)" : Self.anything
        }
        let (start, end) = (period.lowerBound, period.upperBound)
        var firsts: [CivilDay?] = [start, start + 14 * Self.hour].map { CivilDay(Timestamp($0)) }
        // Earlier pages show the start of a counter's reading that was cut at midnight, which its
        // record lacks.
        if !isCurrent, start.isMultiple(of: Timestamp.secondsPerDay) { firsts.append(nil) }
        let lasts: [CivilDay] = [1, 13 * Self.hour].map { CivilDay(Timestamp(end - min(end, $0))) }
        return firsts.flatMap { first in lasts.map { formats.period(first, $0) } }
            .joined(separator: "|")
    }
}
