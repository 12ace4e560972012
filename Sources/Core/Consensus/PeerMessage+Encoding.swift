package import Foundation
import Primitives
import SwiftProtobuf
package import Wire

extension PeerMessage {
    private static func wrapping(_ bytes: Data, in field: UInt64) -> Data {
        var writer: MessageWriter = MessageWriter(capacity: bytes.count + 8)
        writer.message(field, encoded: bytes)
        return Data(writer.bytes)
    }

    /// The canonical encoding.
    package var bytes: Data {
        var message = ProtoPeerMessage()
        switch self {
        case .proposal(let vote, let block):
            return PeerMessage.written(1, size: block.count) { writer in
                writer.message(1, vote.write(to:))
                if !block.isEmpty { writer.message(2, encoded: block) }
            }
        case .vote(let vote): return PeerMessage.written(2, vote.write(to:))
        case .certificate(let certificate):
            return PeerMessage.written(certificate.field, certificate.write(to:))
        case .transactions(let list):
            return PeerMessage.written(20, size: list.reduce(0) { $0 + $1.count + 4 }) { writer in
                for bytes in list { writer.message(1, encoded: bytes) }
            }
        case .hello(let hello): message.hello = ProtoHello(hello)
        case .fetch(let key):
            message.fetchCertificate.kind = ProtoVoteKind(key.kind)
            message.fetchCertificate.epoch = key.epoch.rawValue
            message.fetchCertificate.view = key.view.rawValue
        case .fetchBlocks(.hash(let hash)): message.fetchBlocks.hash = Data(hash.bytes)
        case .fetchBlocks(.run(let first, let count)):
            message.fetchBlocks.firstHeight = first.rawValue
            message.fetchBlocks.count = UInt32(clamping: count)
        case .blocks(let run):
            message.blocks.blocks = run.blocks
            if let finalization = run.finalization {
                message.blocks.finalization = ProtoFinalization(finalization)
            }
        case .cosign(let cosignature): message.cosign = ProtoCosign(cosignature)
        case .profileQuestion(let bytes): return PeerMessage.wrapping(bytes, in: 30)
        case .profileAnswer(let bytes): return PeerMessage.wrapping(bytes, in: 31)
        case .erasureQuestion(let bytes): message.fetchErasures = bytes
        case .documentRequest(let bytes): message.fetchDocument = bytes
        case .documentChunk(let bytes): message.documentChunk = bytes
        case .documentCopy(let bytes): message.documentCopy = bytes
        case .memberReport(let bytes): message.memberReport = bytes
        case .erasures(let bytes): message.erasures = bytes
        case .erase(let bytes): message.erase = bytes
        }
        return message.canonicalBytes
    }

    /// What is sent or kept for every block is written field by field.
    ///
    /// - Parameter size: of what it holds beyond a vote or a certificate.
    private static func written(
        _ field: UInt64, size: Int = 0, _ body: (inout MessageWriter) -> Void
    ) -> Data {
        var writer = MessageWriter(capacity: size + 320)
        writer.message(field, body)
        return Data(writer.bytes)
    }
}

extension Vote {
    fileprivate func write(to writer: inout MessageWriter) {
        writer.number(1, enumeration: ProtoVoteKind(kind).rawValue)
        writer.number(2, epoch.rawValue)
        writer.number(3, view.rawValue)
        writer.number(4, subject?.parentView.rawValue ?? 0)
        writer.bytes(5, subject?.blockHash.bytes ?? [])
        writer.number(6, UInt64(UInt32(clamping: signer)))
        writer.bytes(7, signature.bytes)
    }
}

extension Certificate {
    /// Its place in a peer's message.
    fileprivate var field: UInt64 {
        switch kind {
        case .notarize: 3
        case .nullify: 4
        case .finalize: 5
        }
    }

    fileprivate func write(to writer: inout MessageWriter) {
        writer.number(1, epoch.rawValue)
        writer.number(2, view.rawValue)
        if let subject {
            writer.number(3, subject.parentView.rawValue)
            writer.bytes(4, subject.blockHash.bytes)
        }
        // A nullification names no block, and its numbers go on without a gap.
        let next: UInt64 = subject == nil ? 3 : 5
        writer.bytes(next, signers.bytes)
        for signature in signatures { writer.bytes(next + 1, signature.bytes) }
    }
}

extension ProtoVoteKind {
    init(_ kind: Statement.Kind) {
        switch kind {
        case .notarize: self = .notarize
        case .nullify: self = .nullify
        case .finalize: self = .finalize
        }
    }
}

extension ProtoVote {
    init(_ vote: Vote) {
        self.init()
        kind = ProtoVoteKind(vote.kind)
        epoch = vote.epoch.rawValue
        view = vote.view.rawValue
        parentView = vote.subject?.parentView.rawValue ?? 0
        blockHash = Data(vote.subject?.blockHash.bytes ?? [])
        signer = UInt32(clamping: vote.signer)
        signature = Data(vote.signature.bytes)
    }
}

extension ProtoNotarization {
    init(_ certificate: Certificate) {
        self.init()
        epoch = certificate.epoch.rawValue
        view = certificate.view.rawValue
        parentView = certificate.subject?.parentView.rawValue ?? 0
        blockHash = Data(certificate.subject?.blockHash.bytes ?? [])
        signers = Data(certificate.signers.bytes)
        signatures = certificate.signatures.map { Data($0.bytes) }
    }
}

extension ProtoNullification {
    init(_ certificate: Certificate) {
        self.init()
        epoch = certificate.epoch.rawValue
        view = certificate.view.rawValue
        signers = Data(certificate.signers.bytes)
        signatures = certificate.signatures.map { Data($0.bytes) }
    }
}

extension ProtoFinalization {
    /// As a block keeps it; for certificates of other kinds use their own messages.
    package init(_ certificate: Certificate) {
        self.init()
        epoch = certificate.epoch.rawValue
        view = certificate.view.rawValue
        parentView = certificate.subject?.parentView.rawValue ?? 0
        blockHash = Data(certificate.subject?.blockHash.bytes ?? [])
        signers = Data(certificate.signers.bytes)
        signatures = certificate.signatures.map { Data($0.bytes) }
    }
}

extension ProtoHello {
    init(_ hello: Hello) {
        self.init()
        network = Data(hello.network.bytes)
        epoch = hello.epoch.rawValue
        view = hello.view.rawValue
        height = hello.height.rawValue
        answers = hello.answers
        if let certificate = hello.finalization { finalization = ProtoFinalization(certificate) }
        guard let entry = hello.entry else { return }
        switch entry.kind {
        case .notarize: notarization = ProtoNotarization(entry)
        case .nullify: nullification = ProtoNullification(entry)
        case .finalize: break
        }
    }
}

extension ProtoCosign {
    package init(_ cosignature: Cosignature) {
        self.init()
        signer = UInt32(clamping: cosignature.signer)
        size = cosignature.size.rawValue
        root = Data(cosignature.root.bytes)
        time = cosignature.time.rawValue
        signature = Data(cosignature.signature.bytes)
    }
}
