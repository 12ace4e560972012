import Client
import Ledger
package import LedgerSchema
import Localization
import Primitives
import Wire

/// A public and permanent claim to the energy of certificates.
package struct RedemptionRequest: Equatable, Sendable {
    /// The certificates that an amount takes before the oldest ones, if there are enough of them.
    package enum Preference: Sendable {
        case oldest
        /// Generated in the country of consumption.
        case country
        /// Generated in the year and the country of consumption, or else in one of the two.
        case yearAndCountry
    }

    package var certificates: CertificateSelection
    package let claim: Claim
    /// The time of consumption.
    package let period: Period
    package let preference: Preference

    package init(
        _ certificates: CertificateSelection, _ claim: Claim, period: Period,
        preferring preference: Preference = .oldest
    ) {
        self.certificates = certificates
        self.claim = claim
        self.period = period
        self.preference = preference
    }

    package init(
        preferring preference: Preference = .oldest, parsing text: @escaping RequestText
    ) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let (certificates, claim) = (reader.selection(), reader.claim())
        let period = reader.required(.period, Phrase("Enter a year, such as 2025.")) { Period($0) }
        guard let certificates, let claim, let period else { throw reader.invalid }
        try reader.invalid.check()
        self.init(certificates, claim, period: period, preferring: preference)
    }

    /// Narrower origins to try first, the best match first.
    var preferredOrigins: [EnergyOrigin] {
        guard case .amount(_, let origin) = certificates, preference != .oldest else { return [] }
        var origins = [origin]
        if origin.country == nil, origin.kind == nil, origin.offTaker == nil {
            origins.insert(origin, at: 0)
            origins[0].country = claim.location
        }
        if preference == .yearAndCountry, origin.vintage == nil {
            var timely = origins
            for index in timely.indices { timely[index].vintage = UInt32(period.firstDay.year) }
            origins = timely + origins
        }
        return origins.dropLast()
    }

    func problems(at now: Timestamp) -> InvalidRequest {
        var invalid = InvalidRequest()
        invalid.checkClaim(beneficiary: claim.beneficiary, purpose: claim.purpose)
        if period.end <= period.start {
            invalid.problems[.period] = Phrase("The period must end after its start.")
        } else if period.start > now {
            invalid.problems[.period] = Phrase("That period is in the future.")
        }
        return invalid
    }
}

/// A checked redemption.
package struct RedemptionPreview: Sendable {
    package let certificates: SelectedCertificates
    package let claim: Claim
    package let period: Period
    /// Has a warning if the energy is from another market or year.
    package let scope: ClaimScope

    /// Each has a statement of its own.
    package var actions: [AnyAction] {
        certificates.portions.map { ranges in
            var action: ProtoRedeem = ProtoRedeem()
            action.ranges = ranges.map { ProtoRange($0) }
            action.beneficiary = claim.beneficiary
            action.location = claim.location.description
            action.purpose = claim.purpose
            action.periodStart = period.start.rawValue
            action.periodEnd = period.end.rawValue
            return .redeem(action)
        }
    }
}

extension Trading {
    package func preview(_ request: RedemptionRequest) async throws -> RedemptionPreview {
        var invalid = request.problems(at: now)
        let certificates = try await invalid.attempt(request.certificates.field) {
            try await select(request.certificates, preferring: request.preferredOrigins)
        }
        guard let certificates, invalid.problems.isEmpty else { throw invalid }
        let scope = ClaimScope(
            of: certificates.ranges, generatedIn: certificates.countries.map(\.description),
            usedIn: request.claim.location.description, from: request.period.start,
            to: request.period.end, laterYears: try await client.laterYears(of: certificates.ranges)
        )
        return RedemptionPreview(
            certificates: certificates, claim: request.claim, period: request.period, scope: scope)
    }
}
