import Consensus
import Ledger
import Primitives
import Wire

/// D1: what is kept, and with what.
extension ReplicaMachine {
    mutating func persist(_ record: Record) {
        switch record {
        case .vote(let vote):
            keepCertificates()
            if let subject = vote.subject { keepBlock(subject) }
            keep(.consensus(record))
        case .certificate(let certificate):
            if certificate.kind == .nullify,
                let place = ownProposals.firstIndex(of: certificate.view)
            {
                ownProposals.remove(at: place)
                effort.viewWasLost()
            }
            // It promises nothing, and others have it: a crash may lose it, but for no vote that
            // stands on it.
            unkeptCertificates.append(record)
            if unkeptCertificates.count >= ReplicaLimits.unkeptCertificates { keepCertificates() }
        }
    }

    /// Hands the certificates out that are not kept yet.
    mutating func keepCertificates() {
        for record in unkeptCertificates { keep(.consensus(record)) }
        unkeptCertificates.removeAll(keepingCapacity: true)
    }

    /// A chain that is ahead of all records looks as if votes had been lost (D5). A vote for the
    /// last of the blocks is not enough, because it is deleted once that block is written.
    mutating func keepCertificates(before blocks: [FinalBlock]) {
        guard let header = blocks.last?.header else { return }
        let end = Position(epoch: Epoch(header.epoch), view: View(header.view))
        if newestCertificate.map({ $0 < end }) ?? true { keepCertificates() }
    }

    /// The block that a vote names is durable no later than the vote.
    private mutating func keepBlock(_ subject: VoteSubject) {
        guard !keptBlocks.contains(where: { $0.hash == subject.blockHash }),
            let block = executed[subject.blockHash]
        else { return }
        keptBlocks.append((block.hash, block.height.rawValue))
        keep(
            .block(
                position: Position(epoch: subject.epoch, view: subject.view),
                hash: block.hash, bytes: block.bytes))
    }

    private mutating func keep(_ record: ReplicaRecord) {
        if case .consensus(.certificate) = record {
            newestCertificate = max(newestCertificate ?? record.position, record.position)
        }
        effects.append(.persist(record))
    }
}
