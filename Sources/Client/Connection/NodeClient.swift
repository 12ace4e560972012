import Foundation
package import Ledger
package import NIOCore
import NIOHTTP1
package import Primitives
import SwiftProtobuf
import Wire

/// The verbs' connection to a node: its public port for questions, its member port for submissions.
package struct NodeClient: Sendable {
    package let publicURL: String
    package let memberURL: String
    /// How long an answer may take to begin, and then may pause.
    let patience: TimeAmount
    /// Whether refusals are told with the ledger's number and the request's field.
    let namesCodes: Bool
    /// Told what a person should know while an answer is waited for.
    let note: @Sendable (String) -> Void

    package init(
        publicURL: String, memberURL: String, patience: TimeAmount = .seconds(60),
        namesCodes: Bool = true,
        note: @escaping @Sendable (String) -> Void = { _ in }
    ) {
        self.publicURL = publicURL
        self.memberURL = memberURL
        self.patience = patience
        self.namesCodes = namesCodes
        self.note = note
    }

    /// Largest answer that is read, in bytes.
    package static let answerLimit = 64 * 1_024 * 1_024

    /// What a node answered, whatever it means.
    package struct Answer {
        package let status: UInt
        package let bytes: [UInt8]
        /// In how many seconds the node wants to be asked again, if it says so.
        let retryAfter: UInt64?

        package init(status: UInt, bytes: [UInt8], retryAfter: UInt64? = nil) {
            self.status = status
            self.bytes = bytes
            self.retryAfter = retryAfter
        }

        /// The body as a JSON object; empty where it is none.
        package var object: [String: Any] {
            (try? JSONSerialization.jsonObject(with: Data(bytes))) as? [String: Any] ?? [:]
        }
    }

    // MARK: Questions

    /// The bytes of a public resource, nil where there is none.
    package func find(_ path: String) async throws -> [UInt8]? {
        try found(in: await send(.GET, publicURL + path), path)
    }

    private func found(in answer: Answer, _ path: String) throws -> [UInt8]? {
        switch answer.status {
        case 200: return answer.bytes
        case 404: return nil
        default: throw failure(answer, path)
        }
    }

    package func get(_ path: String) async throws -> [UInt8] {
        let answer = try await send(.GET, publicURL + path)
        guard answer.status == 200 else { throw failure(answer, path) }
        return answer.bytes
    }

    /// As ``get(_:)``, parsed.
    package func json(_ path: String) async throws -> CanonicalJSON {
        try NodeClient.json(try await get(path), path)
    }

    package static func json(_ bytes: [UInt8], _ path: String) throws -> CanonicalJSON {
        guard let value = try? CanonicalJSON(parsing: bytes, limit: answerLimit) else {
            throw ClientFailure.failed("the answer at \(path) is not a node's JSON")
        }
        return value
    }

    /// What operators are told, at the member port; nil where that is not reached.
    package func operation() async throws -> CanonicalJSON? {
        guard let answer = try? await send(.GET, memberURL + "/v1/operation"),
            answer.status == 200
        else { return nil }
        return try NodeClient.json(answer.bytes, "/v1/operation")
    }

    /// The network's hash, which every transaction names.
    package func network() async throws -> Digest { try await genesis().hash }

    func genesis() async throws -> GenesisDocument {
        let genesis = try await get("/v1/genesis")
        do {
            return try GenesisDocument(parsing: genesis)
        } catch {
            throw ClientFailure.failed("the node's genesis document is not valid: \(error)")
        }
    }

    /// The nonce that a key uses next.
    ///
    /// - Parameter gap: how many are left out before it, where there are so many.
    package func nextNonce(of key: PublicKey, leavingOut gap: UInt64 = 0) async throws -> Nonce {
        guard let bytes = try await find("/v1/keys/\(key.hex)") else { return Nonce(1 + gap) }
        let object = Answer(status: 200, bytes: bytes).object
        guard let highest = NodeClient.number(object["highestNonce"]) else {
            throw ClientFailure.failed("the node's answer about the key has no nonce")
        }
        guard highest < .max else {
            throw ClientFailure.failed("the key has used its last nonce; take another key")
        }
        return Nonce(highest + 1 + min(gap, .max - highest - 1))
    }

    // MARK: Submissions

    /// Submits a signed transaction and waits until it is final.
    ///
    /// - Parameter list: whose items are sent, such as `devices`.
    /// - Throws: ``ClientFailure/refused(_:)`` with the ledger's reason, ``ItemRefused`` where one
    ///   item of the list is to blame, ``NonceTaken``.
    func submit(_ bytes: Data, itemsOf list: String? = nil) async throws -> FinalReceipt {
        let answer = try await sayingWhatFor {
            try await send(
                .POST, memberURL + "/v1/transactions", body: Array(bytes),
                type: "application/protobuf", prefer: "wait=30")
        }
        try requireFinal(answer, itemsOf: list)
        return try FinalReceipt(answer)
    }

    /// - Throws: what ``submit(_:itemsOf:)`` does, for an answer that is not "final".
    func requireFinal(_ answer: Answer, itemsOf list: String? = nil) throws {
        switch answer.status {
        case 200: return
        case 202:
            let id = answer.object["id"] as? String ?? ""
            if let problem = answer.object["problem"] as? [String: Any] {
                let words = ["title", "detail"].compactMap { problem[$0] as? String }
                throw ClientFailure.unsettled(
                    transaction: id,
                    "received, but not final: \(words.joined(separator: " ")) \(id)")
            }
            throw ClientFailure.unsettled(
                transaction: id,
                "received, but not final within 30 s: \(id). It waits up to an hour, in the "
                    + "nodes' memory: see “drec show” with this id, and retry only "
                    + "if the ledger does not know it")
        default:
            let code = NodeClient.number(answer.object["refusal"])
            let taken = [RefusalCode.nonceUsed, .nonceTooOld].map { UInt64($0.rawValue) }
            let failure = failure(answer, "/v1/transactions")
            if let code, taken.contains(code) { throw NonceTaken(failure: failure) }
            if let list, let index = answer.index(of: list), failure.isRefusal {
                throw ItemRefused(index: index, reason: failure.description)
            }
            throw failure
        }
    }

    /// Which rows the node would refuse now.
    func dryRun(_ reads: [ReadRow], account: AccountID) async throws -> [[String: Any]] {
        let answer = try await tryOut(reads, account: account, replacing: [])
        guard answer.status == 200,
            let items = answer.object["refused"] as? [[String: Any]]
        else { throw failure(answer, "/v1/dry-run") }
        return items
    }

    /// The node's answer to a dry run, which first withdraws the replaced rows.
    func tryOut(
        _ reads: [ReadRow], account: AccountID, replacing replaced: [ProtoReplacedReads]
    ) async throws -> Answer {
        var body =
            "{\"account\":\"\(account)\",\"reads\":\(try ProtoReadColumns(reads).jsonString())"
        if !replaced.isEmpty {
            body += ",\"replaces\":\(try ProtoReplacedReads.jsonString(from: replaced))"
        }
        return try await send(
            .POST, memberURL + "/v1/dry-run", body: Array((body + "}").utf8),
            type: "application/json")
    }

    package func putProfile(_ profile: Profile) async throws {
        let answer = try await send(
            .PUT, memberURL + "/v1/profiles", body: profile.json.canonicalBytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, "/v1/profiles") }
    }

    /// A profile that the node keeps, nil where it has none or it was erased.
    ///
    /// - Parameter key: of the owner, a delegate or the initiative; others may not read it.
    package func profile(root: Digest, by key: SigningKey) async throws -> [UInt8]? {
        // Good for some minutes.
        let request = ProfileRequest(
            root: root, time: SystemClock.now, network: try await network(), signedBy: key)
        let answer = try await send(
            .GET, "\(memberURL)/v1/profiles/\(root)", authorization: request.authorization)
        return try found(in: answer, "/v1/profiles")
    }

    /// Has a profile erased on the owner's word.
    package func eraseProfile(root: Digest, by key: SigningKey) async throws {
        let payload = try await network().bytes + root.bytes
        let body: CanonicalJSON = [
            "publicKey": .string(key.publicKey.hex),
            "signature": .string(key.sign(.profileErasure, payload).bytes.hex),
        ]
        let answer = try await send(
            .POST, "\(memberURL)/v1/profiles/\(root)/erase", body: body.canonicalBytes,
            type: "application/json")
        guard answer.status == 204 else { throw failure(answer, "/v1/profiles") }
    }
}

/// Another transaction of the key used the nonce meanwhile, so this one can never become final.
struct NonceTaken: Error {
    let failure: ClientFailure
}

/// A transaction that is refused for one of its many items; the others may be right.
struct ItemRefused: Error {
    let index: Int
    let reason: String
}

/// A transaction that became final, with what the rules assigned.
package struct FinalReceipt {
    package let id: String
    package let index: LogIndex
    /// What happened, in order.
    let events: [[String: Any]]
    package let bytes: [UInt8]

    /// - Parameter isMinimal: whether the answer was asked for without its events.
    init(_ answer: NodeClient.Answer, isMinimal: Bool = false) throws {
        let object = answer.object
        guard let id = object["id"] as? String, let index = NodeClient.number(object["entry"]),
            let events = object["events"] as? [[String: Any]] ?? (isMinimal ? [] : nil)
        else { throw ClientFailure.failed("the node's answer is not a transaction") }
        self.id = id
        self.events = events
        self.index = LogIndex(index)
        bytes = answer.bytes
    }

    /// The log index with its mark: `#12`.
    package var entry: String { index.description }

    /// The first event of a name.
    package func event(_ name: String) -> [String: Any]? {
        events.first { $0["name"] as? String == name }
    }
}
