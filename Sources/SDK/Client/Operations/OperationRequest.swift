package import Ledger
package import Localization
package import Primitives

/// A user's request, which is carried out once however often it is made with the same key.
package struct OperationRequest: Sendable {
    /// The procedure or the command.
    package let name: String
    /// The user's key for repetitions.
    package let key: String
    /// All of the input, to tell a repetition from another request with the same key.
    package let input: [UInt8]
    /// The roles of which the work needs one. Only keys with such a role can use up its id.
    package let roles: KeyRoles
    /// Whether an earlier run may have left an attempt in some node's pool.
    package var isResumed: Bool = false
    /// Called before each round is sent. From then on, only a run with the same key is safe.
    package var willSend: @Sendable () -> Void = {}
    /// A portal's memory of its requests.
    package var store: (any OperationStore)?
    /// The final steps of earlier runs that sent them singly; nil if none has signed that way.
    package var singleSteps: [SingleStep]?

    /// - Parameter key: nil for work that nobody will repeat.
    package init(_ name: String, key: String? = nil, input: [UInt8] = [], roles: KeyRoles = .all) {
        self.name = name
        self.key = key ?? Self.randomKey()
        self.input = input
        self.roles = roles
    }

    package static func randomKey() -> String {
        (0..<16).map { _ in UInt8.random(in: .min ... .max) }.hex
    }

    /// It is public, so it covers none of the input.
    func id(for account: AccountID) -> [UInt8] {
        let parts: CanonicalJSON = [.string(name), .unsigned(account.rawValue), .string(key)]
        let hash: Digest = .tagged(.operation, parts.canonicalBytes)
        return Array(hash.bytes.prefix(LedgerLimits.operationIDBytes))
    }

    /// The key's roles that the id can belong to, the preferred one first.
    func idRoles(ofKeyWith held: KeyRoles) -> [KeyRoles] {
        let usable: KeyRoles = held.isDisjoint(with: roles) ? held : held.intersection(roles)
        return [.admin, .trading, .attesting, .devices, .metering].filter(usable.contains)
    }
}

/// The key has served another request. Nothing was signed.
package struct KeyOfOtherRequest: Error, CustomStringConvertible {
    /// The other request's result, if it is known.
    package let entry: LogIndex?

    package init(entry: LogIndex? = nil) { self.entry = entry }

    package var phrase: Phrase {
        Phrase("This idempotency key was used for another request. Use a new key.")
    }

    package var description: String { phrase.description }
}

/// An error that a plan throws for a request that cannot be carried out.
package protocol RequestProblem: Error {
    var phrase: Phrase { get }
}
