import Foundation
import Merkle
import Primitives
import SwiftProtobuf
import Wire

/// An entry that is in the head's log.
struct ProvenEntry {
    let index: UInt64
    let body: ProtoTransactionBody
    let bodyBytes: [UInt8]
    let signatures: [Signature]
    let receipt: ProtoReceipt

    private static let signerLimit = 64

    /// The file's entries, each of them in the log of the head.
    ///
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/log``.
    static func all(
        of file: ProofFile, under head: ProvenHeader
    ) throws(ProofFailure) -> [ProvenEntry] {
        var entries: [ProvenEntry] = []
        for part in file.entries {
            if let last = entries.last, last.index >= part.index {
                throw ProofFailure(.log, "entry #\(part.index) does not ascend")
            }
            let entry = try ProvenEntry(part, under: head)
            guard let version = entry.version, version <= file.version else {
                throw ProofFailure(
                    .log, "entry #\(part.index) has fields unknown to this format")
            }
            if let last = entries.last, last.receipt.height > entry.receipt.height {
                throw ProofFailure(.log, "entry #\(part.index) is of an earlier block")
            }
            entries.append(entry)
        }
        // One file for one proof: the oldest programs that can know it shall. The sixth and the
        // ninth version may be needed for leaves instead, which the lineage step checks.
        let needed = entries.compactMap(\.version).max() ?? .first
        guard [needed, .sixth, .eighth, .ninth].contains(file.version) else {
            throw ProofFailure(.log, "an older version of the format can express all of this")
        }
        return entries
    }

    private init(_ part: ProofFile.Entry, under head: ProvenHeader) throws(ProofFailure) {
        do {
            body = try ProtoTransactionBody(canonical: part.body, limit: ProofFile.Entry.byteLimit)
            receipt = try ProtoReceipt(canonical: part.receipt, limit: ProofFile.Entry.byteLimit)
        } catch {
            throw ProofFailure(.log, "entry #\(part.index) is not written in canonical form")
        }
        index = part.index
        bodyBytes = Array(part.body)
        signatures = part.signatures
        var submission = bodyBytes
        for signature in signatures { submission += signature.bytes }
        let leaf = LogHash.leaf(
            Digest.sha256(submission).bytes + Digest.sha256(Array(part.receipt)).bytes)
        guard
            LogProof.verifyInclusion(
                of: leaf, at: index, size: head.logSize, proof: part.inclusion,
                root: head.logRoot)
        else { throw ProofFailure(.log, "entry #\(index) is not in the head's log") }
        guard receipt.logIndex == index, receipt.height >= 1, receipt.height <= head.height,
            receipt.time <= head.time.rawValue
        else { throw ProofFailure(.log, "entry #\(index) has the receipt of another entry") }
    }

    /// The signatures are those of exactly the signers that the body names, over the body, for this
    /// network.
    ///
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/signatures``.
    func checkSignatures(network: Digest) throws(ProofFailure) {
        guard body.version == 1, Digest(bytes: body.network) == network else {
            throw ProofFailure(.signatures, "entry #\(index) belongs to another network or version")
        }
        let keys = body.signers.compactMap { PublicKey(bytes: $0.publicKey) }
        guard (1...ProvenEntry.signerLimit).contains(keys.count), Set(keys).count == keys.count,
            keys.count == body.signers.count, keys.count == signatures.count
        else {
            throw ProofFailure(.signatures, "entry #\(index) has signers other than those named")
        }
        for (key, signature) in zip(keys, signatures) {
            guard key.verifies(signature, .transaction, bodyBytes) else {
                throw ProofFailure(.signatures, "entry #\(index) is not signed by \(key)")
            }
        }
        try checkConsent()
    }

    /// Each key that an account is registered with has signed its consent, if there is one.
    private func checkConsent() throws(ProofFailure) {
        guard case .registerAccount(let action) = body.action, action.hasConsent else { return }
        var signed: ProtoTransactionBody = ProtoTransactionBody()
        signed.network = body.network
        signed.account = body.account
        signed.notAfter = action.consent.notAfter
        signed.registerAccount = action
        signed.registerAccount.clearConsent()
        let payload: [UInt8] = Array(signed.canonicalBytes)
        let isSigned: Bool = zip(action.keys, action.consent.signatures).allSatisfy {
            guard let key = PublicKey(bytes: $0.publicKey), let signature = Signature(bytes: $1)
            else { return false }
            return key.verifies(signature, .consent, payload)
        }
        guard isSigned, action.keys.count == action.consent.signatures.count,
            receipt.time <= action.consent.notAfter
        else { throw ProofFailure(.signatures, "entry #\(index) lacks its new keys' consent") }
    }

    var version: ProofFile.Version? { body.proofVersion.map { max($0, receipt.proofVersion) } }

    /// The one event of a kind, nil where there is none or more.
    func only<Event>(_ event: (ProtoEvent.OneOf_Event) -> Event?) -> Event? {
        let found = receipt.events.compactMap { $0.event.flatMap(event) }
        return found.count == 1 ? found[0] : nil
    }

    /// Whether it proposes to settle a sale, or approves a proposal.
    var isOfProposal: Bool {
        let number: UInt64
        switch body.action {
        case .settleSale: number = index
        case .approveAuthorityChange(let action): number = action.change
        default: return false
        }
        return receipt.events.contains { event in
            guard case .proposalChanged(let change) = event.event else { return false }
            return change.proposal == number
        }
    }

    var placed: ProtoEnergyPlaced? {
        only { if case .energyPlaced(let event) = $0 { event } else { nil } }
    }

    var issued: ProtoEnergyIssued? {
        only { if case .energyIssued(let event) = $0 { event } else { nil } }
    }

    var accepted: ProtoReadsAccepted? {
        only { if case .readsAccepted(let event) = $0 { event } else { nil } }
    }

    /// Whether the entry withdraws readings, alone or in order to replace them.
    var withdraws: Bool {
        switch body.action {
        case .withdrawReads: true
        case .submitReads(let action): !action.replaces.isEmpty
        default: false
        }
    }

    /// Whether the D-RECs that the entry retired were retired as a correction.
    var isCorrection: Bool {
        if case .retire(let action) = body.action {
            action.reason == .correction
        } else {
            withdraws
        }
    }

    var moved: ProtoLotsMoved? {
        only { if case .lotsMoved(let event) = $0 { event } else { nil } }
    }
}
