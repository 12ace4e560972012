import Primitives
import Verifier

/// Who vouches for energy, what is frozen, and what official registries say.
extension ProofStatement {
    func tellEvidence() {
        if !verifications.isEmpty { Output.line("\nVerified by") }
        for attestor in verifications.flatMap(\.attestors) {
            let name = attestor.name.isEmpty ? "an individual" : attestor.name
            Output.line(
                "  \(attestor.time)  \(attestor.account)  \(name), \(attestor.kind)"
                    + "  (entry \(attestor.entry))"
                    + (attestor.isBanned ? "  banned by the initiative since" : ""))
        }
        if !frozen.isEmpty { Output.line("\nFrozen: this energy is no longer attested") }
        for one in frozen {
            Output.line("  since \(one.time)  \(one.range)  (entry \(one.entry))")
        }
        if !certificates.isEmpty { Output.line("\nRegistry certificates") }
        for certificate in certificates {
            Output.line(
                "  \(certificate.run)  \(certificate.registry), \(certificate.programme)  "
                    + certificate.answer)
        }
        for retirement in registryRetirements {
            Output.line(
                "  \(retirement.run)  retired there \(retirement.retired) as "
                    + retirement.id)
        }
    }
}

extension ProofStatement.Certificate {
    fileprivate var answer: String {
        guard let issued else { return "requested, not answered yet" }
        let last = number &+ (run.last - run.first)
        let numbers = number == last ? "\(number)" : "\(number) to \(last)"
        return "number \(block.isEmpty ? "" : "\(block) ")\(numbers), issued \(issued)"
    }

    var json: CanonicalJSON {
        [
            "range": .string(run.description), "registry": .string(registry),
            "programme": .string(programme),
            "block": .string(block), "number": .unsigned(number),
            "issued": issued.map { .string($0.description) } ?? .null,
        ]
    }
}

extension ProofStatement.RegistryRetirement {
    var json: CanonicalJSON {
        [
            "range": .string(run.description), "id": .string(id),
            "retired": .string(retired.description),
        ]
    }
}

extension ProofStatement.Verification {
    var json: CanonicalJSON {
        [
            "entry": .unsigned(entry.rawValue), "account": .string(account.description),
            "attestors": .array(
                attestors.map {
                    [
                        "account": .string($0.account.description), "name": .string($0.name),
                        "kind": .string($0.kind), "entry": .unsigned($0.entry.rawValue),
                        "time": .string($0.time.description), "banned": .boolean($0.isBanned),
                    ]
                }),
        ]
    }
}

extension ProofStatement.Frozen {
    var json: CanonicalJSON {
        [
            "range": .string(range.description), "entry": .unsigned(entry.rawValue),
            "since": .string(time.description),
        ]
    }
}
