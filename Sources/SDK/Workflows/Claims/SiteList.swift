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
    /// The identities of the earlier sites that the file leaves as they are.
    private var untouched: Set<String> = []
    private var renamed: [Phrase] = []
    private var changed: [PhraseValue] = []
    private var replacedWattHours: Int = 0

    /// - Parameter earlier: of several versions of a named site, the first counts.
    init(joining earlier: [ConsumptionSite]) throws {
        for site in earlier {
            let known: ConsumptionSite? = indices[site.identity].map { sites[$0] }
            if known?.country == site.country, !site.isUnnamed { continue }
            try add(site, isNamed: !site.isUnnamed)
        }
    }

    var notes: [Phrase] {
        let replacement = Phrase(
            "This file replaces {amount} kWh of earlier consumption at {sites}.",
            ["amount": replacedWattHours.asKilowattHours, "sites": PhraseValue.abridged(changed)])
        let kept: [PhraseValue] = sites.filter { untouched.contains($0.identity) }.map {
            .user($0.name)
        }
        let keeping = Phrase(
            "The claim keeps these sites of earlier files: {sites}.",
            ["sites": PhraseValue.abridged(kept)])
        return renamed + (changed.isEmpty ? [] : [replacement]) + (kept.isEmpty ? [] : [keeping])
    }

    /// Adds the sites of one file.
    ///
    /// - Parameters:
    ///   - name: the buyer's name for the site of a file that has only one.
    ///   - isAnotherSite: whether a site without a name is known to be a new one.
    /// - Throws: ``Intake/ImportProblem`` if the file could be a correction or another site.
    mutating func add(_ new: [ConsumptionSite], name: String?, isAnotherSite: Bool) throws {
        untouched = Set(indices.keys)
        if let name, new.count == 1 { return try add(new[0].renamed(spelled(name)), isNamed: true) }
        // The rows of a file without a column of sites are named after their country.
        func isNamed(_ site: ConsumptionSite) -> Bool {
            !site.isUnnamed && (new.count > 1 || !site.hasCountrysName)
        }
        for site in new where !isNamed(site) && !isAnotherSite { try requireUnambiguous(site) }
        for site in new { try add(site, isNamed: isNamed(site)) }
    }

    /// A typed name loses its accents, unless the claim has it as typed.
    private func spelled(_ name: String) -> String {
        indices[name.lowercased()].map { sites[$0].name } ?? ExternalID(written: name)?.text ?? name
    }

    private func requireUnambiguous(_ site: ConsumptionSite) throws {
        guard indices[placed(site, isNamed: false).identity] == nil else { return }
        let time: RangeSet<Int> = site.coveredTime
        let rivals: [ConsumptionSite] = sites.filter {
            $0.country == site.country && !$0.coveredTime.isDisjoint(time)
        }
        guard !rivals.isEmpty else { return }
        throw ImportProblem(
            Phrase(
                """
                The file names no site, and the claim already has consumption for its time at \
                {sites}. Name the file’s site: an earlier name corrects that site, and a new \
                name adds one.
                """,
                ["sites": PhraseValue.abridged(rivals.map { PhraseValue.user($0.name) })]),
            remedy: .choose([ReadAnswer(.device)]))
    }

    /// The site under the name of the one that it joins, or else under a free name.
    private func placed(_ site: ConsumptionSite, isNamed: Bool) -> ConsumptionSite {
        var number: Int = 1
        var named: ConsumptionSite = site
        while let index = indices[named.identity] {
            // Companies use one name in several countries, and all files without names share one.
            let old: ConsumptionSite = sites[index]
            if old.country == site.country, isNamed || site.agrees(with: old) { break }
            number += 1
            named = site.renamed("\(site.name) \(number)")
        }
        return named
    }

    private mutating func add(_ site: ConsumptionSite, isNamed: Bool) throws {
        let named: ConsumptionSite = placed(site, isNamed: isNamed)
        untouched.remove(named.identity)
        guard let index = indices[named.identity] else {
            indices[named.identity] = sites.count
            sites.append(named)
            if named.name != site.name {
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
}

extension [ConsumptionSite.Row] {
    fileprivate var wattHours: Int { reduce(0) { $0 + $1.wattHours } }
}
