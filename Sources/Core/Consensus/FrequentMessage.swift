import Foundation
import Primitives
import Wire

/// The messages that a node gets several of for every block, read field by field. Protobuf's
/// general decoder, with the encoding that shows a message to be canonical, takes half as long as
/// the check of a vote's signature.
enum FrequentMessage {
    case proposal(ProtoVote, block: Data)
    case vote(ProtoVote)
    case transactions([Data])
    case profileQuestion(Data)
    case profileAnswer(Data)

    /// Nil for any other message, and for one that is not canonical: the general decoder says why.
    init?(_ bytes: Data) {
        let found = bytes.withUnsafeBytes { buffer -> FrequentMessage? in
            var reader = MessageReader(buffer)
            let found: FrequentMessage? =
                reader.message(1, FrequentMessage.proposal(in:))
                ?? reader.message(2) { .vote(ProtoVote(&$0)) }
                ?? reader.message(20, FrequentMessage.transactions(in:))
                ?? FrequentMessage.profile(in: &reader)
            return reader.isComplete ? found : nil
        }
        guard let found else { return nil }
        self = found
    }

    private static func proposal(in reader: inout MessageReader) -> FrequentMessage {
        .proposal(reader.message(1) { ProtoVote(&$0) } ?? ProtoVote(), block: reader.bytes(2))
    }

    private static func profile(in reader: inout MessageReader) -> FrequentMessage? {
        let question: Data = reader.bytes(30)
        guard question.isEmpty else { return .profileQuestion(question) }
        let answer: Data = reader.bytes(31)
        return answer.isEmpty ? nil : .profileAnswer(answer)
    }

    private static func transactions(in reader: inout MessageReader) -> FrequentMessage {
        var list: [Data] = []
        while let content = reader.content(1) { list.append(Data(content)) }
        return .transactions(list)
    }
}

extension ProtoVote {
    fileprivate init(_ reader: inout MessageReader) {
        self.init()
        kind = ProtoVoteKind(rawValue: Int(reader.number(1, atMost: 3) & 3)) ?? kind
        epoch = reader.number(2)
        view = reader.number(3)
        parentView = reader.number(4)
        blockHash = reader.bytes(5)
        signer = UInt32(truncatingIfNeeded: reader.number(6, atMost: UInt64(UInt32.max)))
        signature = reader.bytes(7)
    }
}
