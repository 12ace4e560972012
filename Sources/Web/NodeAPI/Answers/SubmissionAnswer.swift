import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import Primitives
import Wire

/// What is answered about one transaction that was submitted.
enum SubmissionAnswer {
    case final(TransactionRecord)
    /// The same for those who do not want to know what it did.
    case settled(Digest, TransactionPlace)
    /// Nothing is certain yet. With a problem there is nothing to wait for either: the rules refuse
    /// it as things stand, and others have it.
    case received(Digest, Problem?)
    case problem(Problem)

    /// What became of a transaction that the gateway has taken in, or of one that it has not.
    ///
    /// Without a wait the answer does not depend on how much waits before it; what the rules then
    /// say is found at the transaction's address.
    ///
    /// The transaction's id makes sending it again harmless: what is final already is answered as
    /// it is.
    init(
        _ result: Result<Digest, any Error>, of bytes: [UInt8], _ preferences: Preferences,
        withinMilliseconds limit: Int, _ gateway: any LedgerGateway
    ) async {
        do {
            let id: Digest
            var limit = limit
            do {
                id = try result.get()
            } catch let refusal as Refusal where refusal.code == .alreadyFinal {
                let envelope = try ProtoSignedTransaction(
                    canonical: Data(bytes), limit: LedgerLimits.transactionBytes)
                id = Digest.tagged(.transaction, Array(envelope.body))
                limit = 0
                guard try await gateway.transaction(id) != nil else { throw refusal }
            }
            self = try await SubmissionAnswer(id, preferences, withinMilliseconds: limit, gateway)
        } catch {
            self = .problem(Problem(error))
        }
    }

    private init(
        _ id: Digest, _ preferences: Preferences, withinMilliseconds limit: Int,
        _ gateway: any LedgerGateway
    ) async throws {
        do {
            if preferences.isMinimal {
                let settled = try await gateway.settled(id, withinMilliseconds: limit)
                self = settled.map { .settled(id, $0.place) } ?? .received(id, nil)
            } else {
                let record = try await gateway.final(id, withinMilliseconds: limit)
                self = record.map { .final($0) } ?? .received(id, nil)
            }
        } catch let error as GatewayError {
            guard case .refusedForNow = error else { throw error }
            self = .received(id, Problem(error))
        }
    }

    var status: HTTPResponse.Status {
        switch self {
        case .final, .settled: .ok
        case .received: .accepted
        case .problem(let problem): problem.status
        }
    }

    var json: CanonicalJSON {
        switch self {
        case .final(let record): return CanonicalJSON(final: record)
        case .settled(let id, let place):
            return [
                "id": .id(id), "status": "final", "entry": .unsigned(place.index.rawValue),
                "block": .unsigned(place.height.rawValue),
            ]
        case .received(let id, let problem):
            var members: [String: CanonicalJSON] = ["id": .id(id), "status": "received"]
            if let problem { members["problem"] = problem.json }
            return .object(members)
        case .problem(let problem): return problem.json
        }
    }

    private var id: Digest? {
        switch self {
        case .final(let record): record.id
        case .settled(let id, _), .received(let id, _): id
        case .problem: nil
        }
    }

    /// The answer to a request that brought this transaction alone.
    ///
    /// - Throws: the problem, which is told as all are.
    func response(to request: Request, _ preferences: Preferences) throws -> Response {
        if case .problem(let problem) = self { throw problem }
        var answer = Answer(json, .none)
        if let id { answer.headers[.location] = "/v1/transactions/\(id)" }
        preferences.tell(in: &answer.headers)
        return answer.response(to: request, status: status)
    }
}
