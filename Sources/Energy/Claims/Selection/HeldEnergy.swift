package import Primitives
package import Verifier

/// Remembers what proofs showed of an account's D-RECs, so that the chosen ones need no second
/// proof.
package struct HeldEnergy: Sendable {
    /// The content of one proof.
    struct Part: Sendable {
        let ranges: [DRECRange]
        let energy: PackedEnergy
        var certificates: [ProofStatement.Certificate] = []
        var retirements: [ProofStatement.RegistryRetirement] = []
    }

    /// Enough for about 800,000 readings.
    private static let byteLimit: Int = 8_000_000

    private var parts: [Part] = []
    private var bytesLeft: Int

    package init() { self.init(byteLimit: Self.byteLimit) }

    init(byteLimit: Int) { bytesLeft = byteLimit }

    /// The D-RECs that it remembers: the first ones, until it was full.
    package var ranges: [DRECRange] { parts.flatMap(\.ranges) }

    /// - Parameter statement: about D-RECs after all that were added before.
    package mutating func add(_ energy: [ProvedEnergy], of statement: ProofStatement) {
        add(
            Part(
                ranges: statement.ranges, energy: PackedEnergy(energy),
                certificates: statement.certificates, retirements: statement.registryRetirements))
    }

    mutating func add(_ part: Part) {
        bytesLeft -= part.energy.byteCount
        if bytesLeft >= 0 { parts.append(part) }
    }

    /// Counts the chosen D-RECs that it remembers, as if they were redeemed for a location.
    ///
    /// - Returns: their devices.
    package func count(_ chosen: [DRECRange], in tally: inout ClaimTally, location: String)
        throws(ClaimFailure) -> Set<DeviceID>
    {
        var devices: Set<DeviceID> = []
        for part in parts {
            let ranges: [DRECRange] = part.ranges.intersecting(chosen)
            func isChosen(_ run: CertificateRun) -> Bool {
                !ranges.intersecting([run.range]).isEmpty
            }
            try tally.note(
                kilowattHours: ranges.reduce(0) { $0 + $1.count },
                part.certificates.filter { isChosen($0.run) },
                part.retirements.filter { isChosen($0.run) })
            for energy in part.energy.energy(in: ranges) {
                devices.insert(energy.device)
                _ = tally.add(energy, location: location, isBound: true)
            }
        }
        return devices
    }
}
