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
            named = site.renamed("\(site.name) \(number)")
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
        let kept: [ConsumptionSite.Row] = old.rows(outside: site.coveredTime)
        var joined: ConsumptionSite = old.joined(with: site, keeping: kept)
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
            replacedWattHours += old.rows.wattHours + site.rows.wattHours - joined.rows.wattHours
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

extension [ConsumptionSite.Row] {
    fileprivate var wattHours: Int { reduce(0) { $0 + $1.wattHours } }
}
