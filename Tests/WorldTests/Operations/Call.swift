import Client
import Foundation
import LedgerSchema
import Primitives
import Wire
import Workflows

/// A line of a script: an account, and then a procedure with its fields or `drec` with a command.
struct Call: Hashable, CustomStringConvertible {
    enum Answer: Equatable {
        case done(number: String)
        case refused(String)
        case unknown(String)

        var isDone: Bool { if case .done = self { true } else { false } }
    }

    let account: String
    let words: [String]
    var key = OperationRequest.randomKey()

    /// - Parameter names: the values of `$name`.
    init(_ line: String, _ names: [String: String]) {
        let filled = line.replacing(/\$(\w+)/) { names[String($0.1)] ?? String($0.0) }
        let parts = filled.split(separator: " ").map(String.init)
        account = parts[0]
        words = Array(parts.dropFirst())
    }

    var procedure: Procedure? { Procedure(rawValue: words[0]) }
    var description: String { ([account] + words).joined(separator: " ") }

    /// - Parameter hasKey: false for a command that may take none.
    func run(in folder: String, _ clock: MovableClock, port: Int, hasKey: Bool = true) async throws
        -> Answer
    {
        let node = "http://127.0.0.1:\(port)"
        let keyFile = "\(folder)/\(account).key"
        if let procedure {
            let client = NodeClient(publicURL: node, memberURL: node, clock: clock.wall)
            let signer = Signer(
                client: client, account: AccountID(UInt64(account.dropFirst()) ?? 0),
                keys: [try KeyFile.load(keyFile)], path: keyFile)
            return await perform(procedure, Business(signer, channel: .api) { $0 })
        }
        let options = ["--key", keyFile, "--account", account, "--public", node, "--member", node]
        let outcome = try await clock.attempt(
            words.dropFirst().map { $0.replacing("@", with: folder + "/") } + options
                + (hasKey ? ["--idempotency-key", key] : []))
        guard outcome.code < 2 else { return .unknown(outcome.text) }
        guard outcome.isAccepted else { return .refused(outcome.text) }
        return .done(number: outcome.text.firstMatch(of: /entry #(\d+)/).map { "\($0.1)" } ?? "")
    }

    private func perform(_ procedure: Procedure, _ business: Business) async -> Answer {
        let pairs = words.dropFirst().map { $0.split(separator: "=").map(String.init) }
        let fields = Dictionary(uniqueKeysWithValues: pairs.map { ($0[0], $0[1]) })
        let request = OperationRequest(
            procedure.rawValue, key: key, input: Array(description.utf8), roles: procedure.roles)
        do {
            let outcome = try await business.perform(
                procedure, { fields[$0.rawValue] }, as: request)
            return .done(number: "\(outcome.number.rawValue)")
        } catch let failure as ClientFailure where !failure.isRefusal {
            return .unknown("\(failure)")
        } catch {
            return .refused("\(error)")
        }
    }
}
