import Claims
import Client
import Intake
import Localization

/// Joins the sites of several consumption files, so that none takes another's place unnoticed.
/// Adding a file again changes nothing.
struct SiteList {
    /// In the order in which they first came.
    private(set) var sites: [ConsumptionSite] = []
    private var indices: [String: Int] = [:]
    private var renamed: [Phrase] = []
    private var changed: [PhraseValue] = []
    private var replacedWattHours: Int = 0

    /// - Parameter earlier: of several versions of a site, the first counts.
    init(_ earlier: [ConsumptionSite]) throws {
        for site in earlier {
            if let index = indices[site.identity], sites[index].country == site.country { continue }
            try add(site)
        }
    }

    var notes: [Phrase] {
        guard !changed.isEmpty else { return renamed }
        let replacement = Phrase(
            "This file replaces {amount} kWh of earlier consumption at {sites}.",
            ["amount": replacedWattHours.asKilowattHours, "sites": PhraseValue.abridged(changed)])
        return renamed + [replacement]
    }

    mutating func add(_ site: ConsumptionSite) throws {
        var number: Int = 1
        var named: ConsumptionSite = site
        while let index = indices[named.identity], !isSamePlace(sites[index], site) {
            number += 1
            named = site.with(name: "\(site.name) \(number)", rows: site.rows)
        }
        guard let index = indices[named.identity] else {
            append(named)
            if number > 1 {
                renamed.append(
                    Phrase(
                        "The claim has another {name}, so this one is added as {site}.",
                        ["name": PhraseValue.user(site.name), "site": PhraseValue.user(named.name)])
                )
            }
            return
        }
        let old: ConsumptionSite = sites[index]
        let span: Range<Int> = site.span
        let kept: [ConsumptionSite.Row] =
            old.rows(within: site.start..<max(site.start, span.lowerBound))
            + old.rows(within: max(site.start, span.upperBound)..<site.end)
        var joined: ConsumptionSite = named.with(
            name: named.name,
            rows: (kept + site.rows).sorted { $0.time.lowerBound < $1.time.lowerBound })
        for factor in [\ConsumptionSite.average, \.residual] {
            guard let earlier = old[keyPath: factor] else { continue }
            if joined[keyPath: factor] == nil { joined[keyPath: factor] = earlier }
            guard !kept.isEmpty, joined[keyPath: factor] != earlier else { continue }
            throw ClientFailure.refused(
                Phrase(
                    "{site} has another emission factor in the earlier file. Give it only one.",
                    ["site": PhraseValue.user(old.name)]))
        }
        if !joined.includes(old) {
            changed.append(.user(old.name))
            replacedWattHours += old.rows.wattHours - kept.wattHours
        }
        sites[index] = joined
    }

    /// Companies use one name in several countries, and files without names all have the same.
    private func isSamePlace(_ old: ConsumptionSite, _ new: ConsumptionSite) -> Bool {
        old.country == new.country && (!new.isUnnamed || new.agrees(with: old))
    }

    private mutating func append(_ site: ConsumptionSite) {
        indices[site.identity] = sites.count
        sites.append(site)
    }
}

extension ConsumptionSite {
    /// The sites of a claim must differ in their names, whatever their countries.
    var identity: String { name.lowercased() }

    /// Whether it comes from a file that names no site.
    var isUnnamed: Bool { name == ConsumptionFile.unnamedSite }

    func includes(_ other: ConsumptionSite) -> Bool {
        agrees(with: other) && (other.span.isEmpty || other.span.clamped(to: span) == other.span)
    }

    /// Whether it has all of another's rows within its own time.
    func agrees(with other: ConsumptionSite) -> Bool {
        let own: [Range<Int>: Int] = Dictionary(
            rows.map { ($0.time, $0.wattHours) }, uniquingKeysWith: +)
        let span: Range<Int> = span
        return other.rows.allSatisfy { !$0.time.overlaps(span) || own[$0.time] == $0.wattHours }
    }

    /// From its first row to its last.
    fileprivate var span: Range<Int> {
        let rows: [Row] = rows
        return (rows.first?.time.lowerBound ?? 0)..<(rows.last?.time.upperBound ?? 0)
    }

    /// A row that crosses an end is shared by time.
    fileprivate func rows(within period: Range<Int>) -> [Row] {
        ConsumptionSite(name: name, country: country, period: period, rows: rows).rows
    }

    fileprivate func with(name: String, rows: [Row]) -> ConsumptionSite {
        var site: ConsumptionSite = .init(
            name: name, country: country, period: start..<end, rows: rows)
        site.average = average
        site.residual = residual
        site.monthShifts = monthShifts
        return site
    }
}

extension [ConsumptionSite.Row] {
    fileprivate var wattHours: Int { reduce(0) { $0 + $1.wattHours } }
}
