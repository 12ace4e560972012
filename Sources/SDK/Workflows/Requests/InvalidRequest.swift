import Client
package import LedgerSchema
package import Localization

/// The problems of a request, by field. Nothing was signed.
package struct InvalidRequest: RequestProblem, Equatable, CustomStringConvertible {
    package var problems: [RequestField: Phrase]

    package init(_ problems: [RequestField: Phrase] = [:]) { self.problems = problems }

    /// All problems in a stable order.
    package var phrase: Phrase {
        Phrase(sentences: RequestField.allCases.compactMap { problems[$0] })
    }

    package var description: String { phrase.description }

    /// Throws unless there is no problem.
    func check() throws(InvalidRequest) {
        if !problems.isEmpty { throw self }
    }

    /// Runs a look-up, and throws its refusal as the problem of a field.
    static func checking<Value>(_ field: RequestField, _ lookUp: () async throws -> Value)
        async throws -> Value
    {
        var invalid: InvalidRequest = .init()
        guard let value = try await invalid.attempt(field, lookUp) else { throw invalid }
        return value
    }

    /// Runs a look-up, and records its refusal as the problem of a field.
    mutating func attempt<Value>(
        _ field: RequestField, _ lookUp: () async throws -> Value
    ) async throws -> Value? {
        do {
            return try await lookUp()
        } catch ClientFailure.refused(let reason) {
            problems[field] = reason.phrase
        } catch let unclear as UnclearName {
            problems[field] = unclear.phrase
        }
        return nil
    }
}
