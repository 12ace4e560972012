/// The user's word on which of the platform's files shows the certified energy.
package enum CertifiedEvidence: String, CaseIterable, Sendable {
    /// `issued.csv` is complete, and the readings' column `certified` is ignored.
    case issued
    /// Energy is certified if either file says so.
    case either
}
