import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import Primitives
import SwiftProtobuf
import Wire

extension MemberRoutes {
    /// Transactions in one request: as many as one key can have on the way.
    static let transactionLimit = Int(LedgerLimits.nonceWindow)
    /// The body of several transactions in bytes, in either media type.
    static let transactionsLimit = jsonLimit

    /// Takes a transaction in: 202, or 200 where the client waits and it becomes final in time.
    func submit(_ request: Request) async throws -> Response {
        let preferences = Preferences(request)
        let bytes = try await MemberRoutes.transaction(in: request)
        let result = await gateway.submit([bytes]).first ?? .failure(Problem.internalError)
        return try await SubmissionAnswer(
            result, of: bytes, preferences, withinMilliseconds: preferences.waitMilliseconds,
            gateway
        ).response(to: request, preferences)
    }

    /// Takes several in, in their order: 200 with an answer for each, which is status and body of
    /// what ``submit(_:)`` would have answered. One that is refused keeps no other one back.
    func submitAll(_ request: Request) async throws -> Response {
        let preferences = Preferences(request)
        let items = try await MemberRoutes.transactions(in: request)
        guard items.count <= MemberRoutes.transactionLimit else {
            throw Problem.badBody(
                "#/transactions", "At most \(MemberRoutes.transactionLimit) at once.")
        }
        var results = await gateway.submit(items.compactMap { try? $0.get() })[...]
        // They are waited for together.
        let end = ContinuousClock.now + .milliseconds(preferences.waitMilliseconds)
        var answers: [CanonicalJSON] = []
        for item in items {
            let answer: SubmissionAnswer
            switch item {
            case .failure(let problem): answer = .problem(problem)
            case .success(let bytes):
                let left = (end - .now) / .milliseconds(1)
                answer = await SubmissionAnswer(
                    results.popFirst() ?? .failure(Problem.internalError), of: bytes, preferences,
                    withinMilliseconds: max(0, Int(left)), gateway)
            }
            answers.append([
                "status": .integer(Int64(answer.status.code)), "body": answer.json,
            ])
        }
        var answer = Answer(["results": .array(answers)], .none)
        preferences.tell(in: &answer.headers)
        return answer.response(to: request)
    }

    // MARK: Bodies

    /// The canonical bytes of the transaction that a request brings, in either media type.
    private static func transaction(in request: Request) async throws -> [UInt8] {
        switch mediaType(of: request) {
        case "application/protobuf":
            let bytes: [UInt8] = try await body(of: request, limit: LedgerLimits.groupBytes)
            guard bytes.count <= LedgerLimits.transactionBytes || SubmissionAnswer.isGroup(bytes)
            else { throw Problem.bodyTooLarge(limit: LedgerLimits.transactionBytes) }
            return bytes
        case "application/json":
            let bytes = try await body(of: request, limit: jsonLimit)
            guard let json = try? CanonicalJSON(parsing: bytes, limit: jsonLimit) else {
                throw notATransaction
            }
            return try transaction(json)
        default:
            throw Problem.unsupportedMediaType("application/protobuf, application/json")
        }
    }

    /// The same of several: a `Transactions` of Protobuf, or `{"transactions": […]}`.
    private static func transactions(
        in request: Request
    ) async throws -> [Result<[UInt8], Problem>] {
        let type = mediaType(of: request)
        guard ["application/protobuf", "application/json"].contains(type) else {
            throw Problem.unsupportedMediaType("application/protobuf, application/json")
        }
        let bytes = try await body(of: request, limit: transactionsLimit)
        if type == "application/protobuf" {
            guard let batch = try? ProtoTransactions(serializedBytes: bytes),
                batch.unknownFields.data.isEmpty
            else { throw Problem.badBody("#", "It is not a Transactions message of Protobuf.") }
            return batch.transactions.map { .success(Array($0)) }
        }
        let members = try JSONMembers(parsing: bytes, names: ["transactions"])
        let items = try members.value("transactions", "a list of transactions", \.array)
        return items.map { item in
            Result { () throws(Problem) in try transaction(item) }
        }
    }

    /// - Parameter json: read strictly: SwiftProtobuf lets the last of two members of one name win.
    private static func transaction(_ json: CanonicalJSON) throws(Problem) -> [UInt8] {
        var options = JSONDecodingOptions()
        options.messageDepthLimit = messageDepthLimit
        guard
            let envelope = try? ProtoSignedTransaction(
                jsonUTF8Data: Data(json.canonicalBytes), options: options)
        else { throw notATransaction }
        guard envelope.hasEnumsOf32Bits else {
            let step: Int? = envelope.steps.firstIndex { !$0.hasEnumsOf32Bits }
            let pointer: String = step.map { "#/steps/\($0)" } ?? "#"
            throw Problem.badBody("\(pointer)/reads/kind", "A kind exceeds 32 bits.")
        }
        return Array(envelope.canonicalBytes)
    }

    private static let notATransaction = Problem.badBody(
        "#", "It is not a SignedTransaction in Protobuf's JSON, or it has duplicate names.")
}
