import Foundation
import Mutations
import Primitives
import Replica
import SwiftProtobuf
import Testing
import Wire

@Suite struct BlockEnvelopeTests {
    @Test func `a block is taken apart as Protobuf's own code does it, or not at all`() {
        let header = ProtoHeader.with { ($0.version, $0.height, $0.view) = (1, 300, 7) }
        let corpus = [[], [Data()], [Data([1, 2]), Data(count: 200)]].map { transactions in
            let block = ProtoBlock.with {
                $0.header = header.canonicalBytes
                $0.transactions = transactions
            }
            return Array(block.canonicalBytes)
        }
        var mutator = Mutator(seed: 13, corpus: corpus)
        var taken = 0
        for input in corpus + (0..<5_000).map({ _ in mutator.next() }) {
            let block = try? ProtoBlock(canonical: Data(input), limit: .max)
            let header = block.flatMap { try? ProtoHeader(canonical: $0.header, limit: .max) }
            let envelope = try? BlockEnvelope(decoding: Data(input))
            #expect(envelope?.header == header, "\(input.hex)")
            guard let envelope else { continue }
            #expect(envelope.transactionBytes == block?.transactions, "\(input.hex)")
            taken += 1
        }
        #expect(taken > 10 * corpus.count)
    }
}
