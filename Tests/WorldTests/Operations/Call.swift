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

    init(_ line: String, _ names: [String: String]) {
        let parts = Self.words(of: line, names)
        account = parts[0]
        words = Array(parts.dropFirst())
    }

    /// - Parameter names: the values of `$name`.
    static func words(of line: String, _ names: [String: String]) -> [String] {
        let filled = line.replacing(/\$(\w+)/) { names[String($0.1)] ?? String($0.0) }
        return filled.split(separator: " ").map(String.init)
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
        let files = fields["file"].map { [DocumentFile(name: $0, bytes: Array("%PDF-1.4".utf8))] }
        do {
            let outcome = try await business.perform(
                procedure, { fields[$0.rawValue] }, files: files ?? [], as: request)
            return .done(number: "\(outcome.number.rawValue)")
        } catch let failure as ClientFailure where !failure.isRefusal {
            return .unknown("\(failure)")
        } catch {
            return .refused("\(error)")
        }
    }
}
