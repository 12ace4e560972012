import Primitives
import Wire

/// What official registries issued for the subject's energy, and what they retired.
extension LineageReplay {
    private func failure(_ reason: String) -> ProofFailure { ProofFailure(.lineage, reason) }

    /// Certificates of the file with their registrars' words, and their retirements.
    mutating func collectCertificates() throws(ProofFailure) {
        let programmes = leaves.ids(of: .programme)
        var runs: [(run: CertificateRun, programme: UInt64)] = []
        for key in leaves.ids(of: .certificate) {
            guard let leaf = try leaves.value(ProtoCertificateValue.self, key) else { continue }
            let run = try self.run(key, to: leaf.last)
            let isAnswer = leaf.issued > 0
            guard let entry = entries[leaf.entry],
                isAnswer ? leaf.isAnchored(by: entry, run) : leaf.isRequested(by: entry, run)
            else { throw failure("entry #\(leaf.entry) does not match the record of \(run)") }
            use(entry.index)
            let programme = try programme(leaf.programme, at: entry, programmes)
            guard !isAnswer || programme.registrars.contains(entry.body.account) else {
                throw failure("A\(entry.body.account) is not a registrar of \(programme.code)")
            }
            runs.append((run, leaf.programme))
            statement.certificates.append(
                ProofStatement.Certificate(
                    run: run, programme: programme.title, registry: programme.registry,
                    block: leaf.block,
                    number: leaf.number, issued: isAnswer ? Timestamp(leaf.issued) : nil))
        }
        for key in leaves.ids(of: .registryRetirement) {
            guard let leaf = try leaves.value(ProtoRegistryRetirementValue.self, key)
            else { continue }
            let run = try self.run(key, to: leaf.last)
            guard let entry = entries[leaf.entry], leaf.isAnchored(by: entry, run) else {
                throw failure("entry #\(leaf.entry) does not match the record of \(run)")
            }
            use(entry.index)
            let retired = runs.filter { $0.run.range.common(with: run.range) != nil }
            guard !retired.isEmpty else { throw failure("no certificate of \(run)") }
            for number in Set(retired.map { $0.programme }) {
                guard
                    try programme(number, at: entry, programmes).registrars.contains(
                        entry.body.account)
                else { throw failure("A\(entry.body.account) is not a registrar of \(run)") }
            }
            statement.registryRetirements.append(
                ProofStatement.RegistryRetirement(
                    run: run, id: leaf.id, retired: Timestamp(leaf.retired)))
        }
        for holding in statement.holdings where holding.status == "registry locked" {
            var next = holding.range.first
            for (run, _) in runs where run.range.series == holding.range.series {
                if run.range.first <= next, next <= run.range.last {
                    next = DRECSerial(run.range.last.rawValue + 1)
                }
            }
            guard next > holding.range.last else {
                throw failure("no certificate of \(holding.range)")
            }
        }
    }

    /// The certificates that a leaf is about, some of the subject's among them.
    private func run(
        _ key: ProvenLeaves.Key, to last: UInt64
    ) throws(ProofFailure) -> CertificateRun {
        guard let vintage = UInt32(exactly: key.words[1]),
            let run = CertificateRun(key.words[0], vintage, key.words[2], last),
            statement.ranges.contains(where: { $0.common(with: run.range) != nil })
        else { throw failure("a leaf (\(key.kind.name)) that the proof does not need") }
        return run
    }

    /// A programme as it was when an entry was written.
    private mutating func programme(
        _ number: UInt64, at entry: ProvenEntry, _ keys: [ProvenLeaves.Key]
    ) throws(ProofFailure) -> ProtoProgramme {
        let key = keys.last {
            $0.words[0] == number && $0.words[1] <= entry.receipt.time
        }
        guard let key, let leaf = try leaves.value(ProtoProgramme.self, key) else {
            throw failure("no leaf of programme \(number)")
        }
        return leaf
    }
}

extension ProtoCertificateValue {
    fileprivate func isRequested(by entry: ProvenEntry, _ run: CertificateRun) -> Bool {
        guard case .requestCertificates(let action) = entry.body.action else { return false }
        return action.programme == programme
            && CertificateRun(action)?.range.covers(run.range) == true
    }

    fileprivate func isAnchored(by entry: ProvenEntry, _ run: CertificateRun) -> Bool {
        guard case .anchorCertificates(let action) = entry.body.action else { return false }
        return !action.refused && CertificateRun(action) == run && action.block.isSpelled(block)
            && action.number == number && action.issued == issued && action.document == document
    }
}

extension ProtoRegistryRetirementValue {
    fileprivate func isAnchored(by entry: ProvenEntry, _ run: CertificateRun) -> Bool {
        guard case .anchorRetirement(let action) = entry.body.action else { return false }
        return CertificateRun(action) == run && action.id.isSpelled(id)
            && action.retired == retired && action.document == document
    }
}
