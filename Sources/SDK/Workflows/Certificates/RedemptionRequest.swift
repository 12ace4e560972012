import Client
import Ledger
package import LedgerSchema
import Localization
import Primitives
import Wire

/// A public and permanent claim to the energy of certificates.
package struct RedemptionRequest: Equatable, Sendable {
    package var certificates: CertificateSelection
    package let claim: Claim
    /// The time of consumption.
    package let period: Period
    /// A year of generation that named ranges may have besides the period's. An amount has its
    /// vintage in its origin.
    package let vintage: UInt32?
    /// Only a monthly order can ask for this.
    var takesAnyYear: Bool = false

    package init(
        _ certificates: CertificateSelection, _ claim: Claim, period: Period,
        vintage: UInt32? = nil
    ) {
        self.certificates = certificates
        self.claim = claim
        self.period = period
        self.vintage = vintage
    }

    package init(parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let (certificates, claim) = (reader.selection(), reader.claim())
        let period = reader.required(.period, Phrase("Enter a year, such as 2025.")) { Period($0) }
        let vintage: UInt32? = reader.origin().vintage
        guard let certificates, let claim, let period else { throw reader.invalid }
        try reader.invalid.check()
        self.init(certificates, claim, period: period, vintage: vintage)
    }

    var use: CertificateUse {
        .redemption(in: claim.location, years: takesAnyYear ? nil : period.years)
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
package struct RedemptionPreview: MovePreview {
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

extension RedemptionRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> RedemptionPreview {
        var invalid = problems(at: trading.now)
        // The period chooses the D-RECs, so a wrong one would be reported as a shortage too.
        guard invalid.problems[.period] == nil else { throw invalid }
        let certificates = try await invalid.attempt(self.certificates.field) {
            try await trading.select(self.certificates, for: use, naming: vintage)
        }
        guard let certificates, invalid.problems.isEmpty else { throw invalid }
        let scope = ClaimScope(
            of: certificates.ranges, generatedIn: certificates.countries.map(\.description),
            usedIn: claim.location.description, from: period.start,
            to: period.end, laterYears: try await trading.client.laterYears(of: certificates.ranges)
        )
        return RedemptionPreview(
            certificates: certificates, claim: claim, period: period, scope: scope)
    }
}
