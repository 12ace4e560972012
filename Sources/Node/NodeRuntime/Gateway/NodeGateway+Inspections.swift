import Gateway
import Ledger
package import LedgerSchema
package import Primitives
import Store
import Synchronization
package import Wire

/// The latest samples. Each takes a pass over the period's energy, and an inspector asks for the
/// same one at every visit.
final class SampleCache: Sendable {
    struct Question: Equatable {
        let plan: ProtoInspectionPlan
        let entry: LogIndex
        let seed: Digest
    }

    private static let limit: Int = 32
    private let kept: Mutex<[(question: Question, sample: ProtoInspectionSample)]> = Mutex([])

    func sample(for question: Question) -> ProtoInspectionSample? {
        kept.withLock { $0.last { $0.question == question }?.sample }
    }

    func keep(_ sample: ProtoInspectionSample, for question: Question) {
        kept.withLock { $0 = $0.suffix(Self.limit - 1) + [(question, sample)] }
    }
}

extension NodeGateway {
    package func sample(of plan: ProtoInspectionPlan, before entry: LogIndex?, seed: Digest)
        async throws -> ProtoInspectionSample
    {
        try requireAllReadings()
        let size: LogIndex = LogIndex(try await status().logSize)
        guard entry ?? size <= size else {
            throw GatewayError.unavailable("this node has not reached that entry")
        }
        let question: SampleCache.Question = SampleCache.Question(
            plan: plan, entry: entry ?? size, seed: seed)
        if let known = samples.sample(for: question) { return known }
        let sample: ProtoInspectionSample = try await read {
            try $0.sample(of: plan, before: question.entry, seed: seed)
        }
        samples.keep(sample, for: question)
        return sample
    }

    package func inspections(covering ranges: [DRECRange]) async throws -> InspectionCoverage {
        try await readNow { try $0.inspections(covering: ranges, at: $1) }
    }

    func requireAllReadings() throws {
        guard store.base == nil else {
            throw GatewayError.unavailable("this node lacks the readings before its snapshot")
        }
    }
}
