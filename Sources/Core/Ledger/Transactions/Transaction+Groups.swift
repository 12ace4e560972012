package import Foundation
package import Primitives
import Wire

/// A group is submitted as one transaction, and stands in a block as its steps (L83).
extension Transaction {
    private static let stepsField: UInt64 = 4
    private static let stepsTag: UInt8 = 0x22

    /// The transaction alone, or the steps of a group.
    package var steps: [Transaction] { isGroup ? groupSteps : [self] }

    package var isGroup: Bool { !groupSteps.isEmpty }

    /// The last second in which a block can take it.
    package var notAfter: Timestamp {
        Timestamp(groupSteps.reduce(body.notAfter) { min($0, $1.body.notAfter) })
    }

    /// Signatures of signers, of meters and of consenting keys, in all steps.
    package var signatureCount: Int {
        guard !isGroup else { return groupSteps.reduce(0) { $0 + $1.signatureCount } }
        return signers.count + meterSignatureCount + (body.action?.consent?.signatures.count ?? 0)
    }

    /// Readings in all steps.
    package var readCount: Int {
        isGroup ? groupSteps.reduce(0) { $0 + $1.reads.count } : reads.count
    }

    /// Decodes what is submitted: a transaction of its own or a whole group (L10, L83).
    ///
    /// A first step has the id of its group. If it could wait in a pool alone, it would keep the
    /// group out.
    ///
    /// - Throws: a refusal of group 1.
    package convenience init(decoding bytes: Data, network: Digest) throws(Refusal) {
        if Transaction.isGroup(bytes) {
            let steps: [Transaction] = try Transaction.steps(of: bytes, network: network)
            self.init(steps[0], bytes: bytes, steps: steps)
            return
        }
        try self.init(single: bytes, network: network)
        guard !usesOperations || !body.hasGroup else {
            throw Refusal(.groupInvalid, "group", "A step is submitted with its whole group.")
        }
    }

    /// Decodes an entry of the log, which may be a step. Its body has the reference resolved.
    ///
    /// - Throws: a refusal of group 1.
    package convenience init(entry bytes: Data, at index: LogIndex, network: Digest) throws(Refusal)
    {
        let signed: Transaction = try Transaction(single: bytes, network: network)
        self.init(signed, body: signed.body.resolved(at: index))
    }

    /// Joins the entries of a block into what was submitted. The decoder then refuses a group that
    /// is torn, reordered or mixed.
    ///
    /// - Returns: nil if an entry is a whole group, since a block has only one encoding.
    package static func submissions(ofEntries entries: [Data]) -> [Data]? {
        var submissions: [Data] = []
        submissions.reserveCapacity(entries.count)
        var start: Int = 0
        while start < entries.count {
            guard !isGroup(entries[start]) else { return nil }
            let count: Int = min(announcedSteps(in: entries[start]), entries.count - start)
            let end: Int = start + max(count, 1)
            submissions.append(count > 1 ? envelope(of: entries[start..<end]) : entries[start])
            start = end
        }
        return submissions
    }

    private static func isGroup(_ bytes: Data) -> Bool { bytes.first == stepsTag }

    private static func envelope(of steps: ArraySlice<Data>) -> Data {
        var writer: MessageWriter = .init(capacity: steps.reduce(0) { $0 + $1.count + 4 })
        for step in steps { writer.message(stepsField, encoded: step) }
        return Data(writer.bytes)
    }

    /// Reads only the head of the body, since every entry of every block comes by. 0 for no step.
    private static func announcedSteps(in entry: Data) -> Int {
        entry.withUnsafeBytes { buffer in
            var envelope: MessageReader = .init(buffer)
            guard let content = envelope.content(1) else { return 0 }
            var body: MessageReader = .init(content)
            _ = body.number(1)
            _ = body.content(2)
            _ = body.number(3)
            while body.content(4) != nil {}
            _ = body.number(5)
            _ = body.number(6)
            _ = body.content(7)
            _ = body.number(8)
            guard let group = body.content(9) else { return 0 }
            var place: MessageReader = .init(group)
            _ = place.content(1)
            _ = place.number(2)
            return Int(clamping: place.number(3))
        }
    }

    private static func steps(of bytes: Data, network: Digest) throws(Refusal) -> [Transaction] {
        var steps: [Transaction] = []
        let parts: [Data] = try stepBytes(of: bytes)
        for (position, part) in parts.enumerated() {
            do throws(Refusal) {
                let step: Transaction = try Transaction(single: part, network: network)
                guard step.body.group.position == position, step.body.group.steps == parts.count
                else {
                    throw Refusal(
                        .groupInvalid, "group", "It stands at \(position) among \(parts.count).")
                }
                steps.append(step)
            } catch {
                throw error.within(step: position)
            }
        }
        let hash: Data = Data(groupHash(of: steps.map(\.body)).bytes)
        if let position = steps.firstIndex(where: { $0.body.group.hash != hash }) {
            throw Refusal(.groupInvalid, "group.hash", "It was signed with other steps.")
                .within(step: position)
        }
        return steps
    }

    private static func stepBytes(of bytes: Data) throws(Refusal) -> [Data] {
        guard bytes.count <= LedgerLimits.groupBytes else {
            throw refusal(for: .tooLarge(limit: LedgerLimits.groupBytes))
        }
        let most: Int = LedgerLimits.groupSteps
        var parts: [Data] = []
        let isComplete: Bool = bytes.withUnsafeBytes { buffer in
            var reader: MessageReader = .init(buffer)
            while parts.count <= most, let part = reader.content(stepsField) {
                parts.append(Data(part))
            }
            return reader.isComplete
        }
        guard isComplete || parts.count > most else { throw Refusal(.notCanonical) }
        guard (2...most).contains(parts.count) else {
            throw Refusal(
                .groupInvalid, "steps", "A group has 2 to \(most) steps.", limit: UInt64(most))
        }
        return parts
    }
}

extension Refusal {
    func within(step position: Int) -> Refusal { within("steps[\(position)]") }
}
