import Localization
package import Primitives

extension NodeClient {
    /// When the MWh of a range were generated, in as many parts as the node's answers need.
    ///
    /// - Throws: where the node does not know the range, or not all of its history.
    package func periods(of range: DRECRange) async throws -> [V1.GenerationPeriod] {
        var periods: [V1.GenerationPeriod] = []
        var rest: DRECRange? = range
        while let asked = rest {
            let answer: V1.GenerationPeriods = try await get(.periods(of: asked))
            guard answer.complete else { throw ClientFailure.missingHistory(of: asked) }
            periods += answer.periods
            // A node that names the same rest again must not keep the client here.
            rest = answer.next.flatMap { $0.first > asked.first ? $0.intersection(asked) : nil }
        }
        return periods
    }
}

extension ClientFailure {
    static func missingHistory(of range: DRECRange) -> ClientFailure {
        .failed(
            Phrase("This node does not hold the history of {range}.", ["range": "\(range)"]),
            advice: "Ask one that does, with --public.")
    }
}
