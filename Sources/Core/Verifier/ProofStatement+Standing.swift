package import Primitives

extension ProofStatement {
    /// The worst verdict on any of the D-RECs, and their number; nil for an account or a device.
    package var worst: (verdict: Standing.Verdict, kilowattHours: UInt64)? {
        standing.map(\.worst).min().map { verdict in
            let sum = standing.reduce(UInt128(0)) { $0 + UInt128($1.count(of: verdict)) }
            return (verdict, UInt64(clamping: sum))
        }
    }

    /// A sentence for each withdrawn part whose registry numbers were not cancelled.
    package var warnings: [String] {
        standing.flatMap(\.parts).filter { $0.verdict == .withdrawn }.flatMap { part in
            certificates.compactMap { certificate -> String? in
                guard certificate.issued != nil,
                    let shared = part.range.intersection(certificate.run.range)
                else { return nil }
                let (first, last) = (
                    certificate.number(of: shared.first), certificate.number(of: shared.last)
                )
                let numbers =
                    first == last
                    ? "number \(first) still stands" : "numbers \(first) to \(last) still stand"
                return "\(shared): withdrawn, but registry \(numbers)."
            }
        }
    }

    /// A sentence for each thing that a reader might wrongly take as proved.
    package var limits: [String] {
        switch subject {
        case .account, .claims: []
        case .device, .devices:
            ["A proof of a device omits its reviews and suspensions, and those of its owner."]
        case .drecs, .redemption, .energy:
            depthLimits + [
                "A proof of D-RECs omits reviews and suspensions of accounts and devices.",
                "A proof cannot show that no other range has the same energy.",
            ]
        }
    }

    private var depthLimits: [String] {
        switch depth {
        case .readings: return subject.isPart ? ["This file shows no earlier owners."] : []
        case .issuance:
            return [
                "This file stops at the entries that issued the energy. It shows no readings, "
                    + "devices or dates of generation; proofs of smaller ranges do."
            ]
        case .holdings, .totals:
            let frozen = unlocated.sorted { $0.key < $1.key }.map { series, energy in
                "\(energy) Wh of DREC\(series) are frozen, and this file does not show where. "
                    + "So it counts these D-RECs as doubted; the node and smaller proofs can tell."
            }
            return frozen + [
                "This file shows only the present state. It shows no readings, earlier owners, "
                    + "attestors, or registry numbers of redeemed D-RECs; "
                    + "proofs of smaller ranges do."
            ]
        }
    }
}

extension ProofStatement.Certificate {
    /// The registry's number of the certificate that has a D-REC of the run.
    fileprivate func number(of serial: DRECSerial) -> UInt64 {
        number &+ (serial.rawValue - run.range.first.rawValue) / WattHours.drecsPerEAC
    }
}
