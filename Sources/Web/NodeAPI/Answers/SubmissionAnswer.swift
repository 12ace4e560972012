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
    /// With the other steps of its group, if it has one.
    case final(TransactionRecord, later: [TransactionRecord])
    /// The same for those who do not want to know what it did.
    case settled(Digest, TransactionPlace, later: [Digest])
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
                id = try Self.ids(in: bytes).first ?? .zero
                limit = 0
                guard try await gateway.transaction(id) != nil else { throw refusal }
            }
            let later: [Digest] =
                Self.isGroup(bytes) ? Array(try Self.ids(in: bytes).dropFirst()) : []
            self = try await SubmissionAnswer(
                id, later: later, preferences, withinMilliseconds: limit, gateway)
        } catch {
            self = .problem(Problem(error))
        }
    }

    private init(
        _ id: Digest, later: [Digest], _ preferences: Preferences, withinMilliseconds limit: Int,
        _ gateway: any LedgerGateway
    ) async throws {
        do {
            if preferences.isMinimal {
                let settled = try await gateway.settled(id, withinMilliseconds: limit)
                self = settled.map { .settled(id, $0.place, later: later) } ?? .received(id, nil)
            } else if let record = try await gateway.final(id, withinMilliseconds: limit) {
                let entries: [UInt64] = later.isEmpty ? [] : Array(record.groupEntries.dropFirst())
                self = .final(
                    record, later: entries.isEmpty ? [] : try await gateway.items(entries))
            } else {
                self = .received(id, nil)
            }
        } catch let error as GatewayError {
            guard case .refusedForNow = error else { throw error }
            self = .received(id, Problem(error))
        }
    }

    /// A canonical group starts with the tag of `steps`, and nothing else does.
    static func isGroup(_ bytes: [UInt8]) -> Bool { bytes.first == 0x22 }

    /// The ids of a group's steps, or the one of a single transaction.
    private static func ids(in bytes: [UInt8]) throws -> [Digest] {
        let envelope: ProtoSignedTransaction = try .init(
            canonical: Data(bytes), limit: LedgerLimits.groupBytes)
        return (envelope.steps.isEmpty ? [envelope] : envelope.steps).map {
            Digest.tagged(.transaction, Array($0.body))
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
        case .final(let record, let later):
            return Self.joining(
                CanonicalJSON(final: record), later.map { CanonicalJSON(final: $0) })
        case .settled(let id, let place, let later):
            func json(_ id: Digest, _ position: UInt64) -> CanonicalJSON {
                [
                    "id": .id(id), "status": "final", "block": .unsigned(place.height.rawValue),
                    "entry": .unsigned(place.index.rawValue + position),
                ]
            }
            return Self.joining(json(id, 0), zip(later, 1...).map(json))
        case .received(let id, let problem):
            var members: [String: CanonicalJSON] = ["id": .id(id), "status": "received"]
            if let problem { members["problem"] = problem.json }
            return .object(members)
        case .problem(let problem): return problem.json
        }
    }

    private static func joining(_ first: CanonicalJSON, _ later: [CanonicalJSON]) -> CanonicalJSON {
        later.isEmpty ? first : first.with(["laterSteps": .array(later)])
    }

    private var id: Digest? {
        switch self {
        case .final(let record, _): record.id
        case .settled(let id, _, _), .received(let id, _): id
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
