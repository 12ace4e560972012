import ArgumentParser
import Primitives
import Verifier

/// The options by which a user chooses the form of a proof of D-RECs.
struct ProofFormOptions: ParsableArguments {
    @Option(
        help: """
            With --proof: how far back it goes: readings, issuance, holdings or totals. By \
            default, as far as fits 1 MB.
            """,
        transform: { text in
            guard let depth = ProofDepth(rawValue: text) else {
                throw ValidationError("must be readings, issuance, holdings or totals")
            }
            return depth
        })
    var depth: ProofDepth?
    @Flag(
        inversion: .prefixedNo,
        help: """
            With --proof: prove the country, which drec before 0.7.0 cannot verify. By default, \
            only for redemptions made under rules 7. Proofs of format 6 or later always have it.
            """)
    var country: Bool?

    func validate(for id: String, isProved: Bool) throws {
        guard depth != nil || country != nil else { return }
        guard isProved else { throw ValidationError("--depth and --country belong to --proof") }
        switch Identifier(id) {
        case .account, .device:
            throw ValidationError("--depth and --country apply only to D-RECs and redemptions")
        default: break
        }
    }
}
