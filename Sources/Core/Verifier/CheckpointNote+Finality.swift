import Primitives
import Wire

extension CheckpointNote {
    /// Checks that a quorum of authorities cosigned this log, and that a final block extends it.
    ///
    /// - Parameter proof: any proof file that goes on from this log. It has the changes of
    ///   authorities since the genesis file, which a checkpoint lacks.
    package func checkFinal(by proof: [UInt8], genesis: [UInt8], witnesses: Int = 0)
        throws(ProofFailure)
    {
        var demands: ProofCheck.Demands = ProofCheck.Demands()
        if size > 0 { demands.minimum = (size, root) }
        let report: ProofReport = ProofCheck.report(on: proof, genesis: genesis, demands: demands)
        guard report.holds else {
            let line: ProofReport.Line? = report.lines.first { $0.verdict == .fails }
            throw ProofFailure(line?.step ?? .format, line?.detail ?? "the proof does not hold")
        }
        let founding: FoundingDocument = try FoundingDocument(parsing: genesis)
        var chain: AuthorityChain = AuthorityChain(founding)
        var epochs: [AuthorityChain] = [chain]
        for change in try ProofFile(parsing: proof).transitions {
            try chain.follow(
                header: change.block.header, certificate: change.block.certificate,
                next: change.nextAuthorities)
            // Authorities cannot vouch for entries after their epoch.
            if chain.last?.logSize ?? 0 < size { epochs = [] }
            epochs.append(chain)
        }
        guard origin == Self.origin(of: founding),
            epochs.contains(where: { cosigners(among: $0.authorities) >= max($0.quorum, witnesses) }
            )
        else { throw ProofFailure(.witnesses, "too few authorities have cosigned the checkpoint") }
    }

    private func cosigners(among authorities: [ProtoAuthorityValue]) -> Int {
        let seats: [Int] = signatures.compactMap { name, id, signature in
            guard let (seat, type) = Self.signer(name, id, among: authorities, of: origin),
                type == Self.cosignature,
                WitnessCheck.isSigned(text, by: authorities[seat], type, signature)
            else { return nil }
            return seat
        }
        return Set(seats).count
    }
}
