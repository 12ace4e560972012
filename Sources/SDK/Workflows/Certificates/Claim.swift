import Ledger
import LedgerSchema
import Localization
package import Primitives

/// The public statement of a redemption: who used the energy, where and why.
package struct Claim: Equatable, Sendable {
    package let beneficiary: String
    package let location: CountryCode
    package let purpose: String

    package init(beneficiary: String, location: CountryCode, purpose: String) {
        self.beneficiary = beneficiary
        self.location = location
        self.purpose = purpose
    }
}

extension InvalidRequest {
    mutating func checkClaim(beneficiary: String, purpose: String) {
        problems[.beneficiary] = LedgerText.problem(beneficiary, limit: LedgerLimits.nameBytes)
        problems[.purpose] = LedgerText.problem(purpose, limit: LedgerLimits.purposeBytes)
    }
}

extension RequestReader {
    mutating func claim() -> Claim? {
        let (beneficiary, purpose) = (text(.beneficiary) ?? "", text(.purpose) ?? "")
        invalid.checkClaim(beneficiary: beneficiary, purpose: purpose)
        return country(.location).map {
            Claim(beneficiary: beneficiary, location: $0, purpose: purpose)
        }
    }
}
