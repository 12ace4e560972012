package import Primitives

/// A beneficiary's consumption in a period, and the policy by which energy counts towards it.
package struct EnergyClaim: ClaimDocument, Equatable {
    package private(set) var format: Int = 1
    /// Keeps the public id from revealing consumption that somebody has guessed.
    package var salt: String = Digest.zero.hex
    package let beneficiary: String
    /// The period's days, as midnights in UTC.
    package let start: Int
    package let end: Int
    package let policy: ClaimPolicy
    package let sites: [ConsumptionSite]
    /// The ids of the claims that it replaces, ascending.
    package var restates: [String] = []

    package init(
        beneficiary: String, period: Range<Int>, policy: ClaimPolicy, sites: [ConsumptionSite]
    ) {
        (self.beneficiary, self.policy, self.sites) = (beneficiary, policy, sites)
        (start, end) = (period.lowerBound, period.upperBound)
    }

    package var violation: String? {
        guard format == 1, salt.isDigest, beneficiary.isName,
            restates.count <= ClaimLimits.restatements,
            restates.allSatisfy(\.isDigest), restates.ascendsStrictly
        else { return "format, salt, beneficiary or restates is invalid" }
        guard
            [start, end].allSatisfy({
                ClaimLimits.times.contains($0) && $0.isMultiple(of: Seconds.day)
            }),
            (1...ClaimLimits.days).contains((end - start) / Seconds.day)
        else { return "the period must have 1 to 550 whole days" }
        if let violation = policy.violation { return violation }
        guard (1...ClaimLimits.sites).contains(sites.count),
            Set(sites.map { Array($0.name.utf8) }).count == sites.count
        else { return "it needs 1 to 10000 sites with different names" }
        if let index = sites.firstIndex(where: { !$0.isValid(in: start..<end) }) {
            return "site \(index + 1) is invalid"
        }
        let values = sites.lazy.flatMap(\.runs).flatMap(\.wattHours)
        guard values.count <= ClaimLimits.rows,
            values.reduce(Int128(0), { $0 + Int128($1) }) <= ClaimLimits.wattHours,
            markets.count <= ClaimLimits.markets
        else { return "it has too many rows, watt-hours or markets" }
        return siteWithOtherHours == nil ? nil : "the sites of a market do not share their hours"
    }

    /// The sites of each market, in the order of their first ones.
    package var markets: [[ConsumptionSite]] {
        let groups: [String: String] = Dictionary(
            policy.markets.flatMap { group in group.map { ($0, group[0]) } }
        ) { $1 }
        return Dictionary(grouping: sites.indices) {
            groups[sites[$0].country] ?? sites[$0].country
        }.values.sorted { $0[0] < $1[0] }.map { $0.map { sites[$0] } }
    }

    /// A site with a short row that crosses a boundary of its market's hours.
    package var siteWithOtherHours: ConsumptionSite? {
        markets.lazy.compactMap { sites in
            let origin: Int = sites.map(\.start).min() ?? start
            return sites.first { site in
                site.rows.contains {
                    $0.isHourly
                        && ($0.time.lowerBound - origin) % Seconds.hour + $0.time.count
                            > Seconds.hour
                }
            }
        }.first
    }

    package func hasSameSubject(as other: EnergyClaim) -> Bool {
        beneficiary.isIdentical(to: other.beneficiary) && start == other.start && end == other.end
    }

    /// Whether a redemption is for this beneficiary and inside this period.
    package func covers(beneficiary name: String, from: Timestamp, to: Timestamp) -> Bool {
        name.isIdentical(to: beneficiary) && from.rawValue >= start - Seconds.zone
            && to.rawValue <= end + Seconds.zone
    }
}

/// A valid claim with its exact bytes, whose hash binds redemptions to it.
package struct ClaimFile: Sendable {
    private static let consumption: String = "Electricity consumption "
    private static let marker: String = "claim:"
    private static let contribution: String = "Contribution "

    package let claim: EnergyClaim
    package let bytes: [UInt8]
    package let id: String

    package init(parsing bytes: [UInt8], name: String = ReportFiles.claim) throws(ClaimFailure) {
        (claim, self.bytes, id) = (
            try EnergyClaim(parsing: bytes, name: name), bytes, Digest.sha256(bytes).hex
        )
    }

    /// The end of a redemption's purpose.
    package var binding: String { Self.marker + id }

    /// The purpose of one of its redemptions.
    package func purpose(isContribution: Bool) -> String {
        (isContribution ? Self.contribution : Self.consumption) + binding
    }

    /// Whether a purpose is the one that drec writes for a claim's consumption.
    package static func isConsumption(_ purpose: String) -> Bool {
        id(in: purpose).map { purpose.isIdentical(to: consumption + marker + $0) } == true
    }

    /// Whether a purpose gives its energy for impact only.
    package static func isContribution(_ purpose: String) -> Bool {
        id(in: purpose).map { purpose.isIdentical(to: contribution + marker + $0) } == true
    }

    /// Its own id and those of the claims that it restates, ascending.
    package var ids: [String] { (claim.restates + [id]).sorted() }

    package func includes(claim other: String) -> Bool {
        other == id || claim.restates.contains(other)
    }

    /// The id at the end of a purpose; nil if there is none.
    package static func id(in purpose: String) -> String? {
        let id: String = String(decoding: purpose.utf8.suffix(64), as: UTF8.self)
        return id.isDigest
            && purpose.utf8.dropLast(64).suffix(marker.count).elementsEqual(marker.utf8) ? id : nil
    }
}
