package import Verifier

extension LedgerGateway {
    /// A proof in the form that the node chooses.
    package func proof(
        of subject: ProofSubject, goingOnFrom earlier: UInt64?
    ) async throws -> ProofFile? {
        try await proof(of: subject, goingOnFrom: earlier, form: ProofForm())
    }
}
