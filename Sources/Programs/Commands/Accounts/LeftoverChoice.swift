import ArgumentParser
import Client
import Ledger
import Primitives
import Wire
import Workflows

/// Whether the keys and delegations that a removed key added end with it.
enum LeftoverChoice: String, ExpressibleByArgument, CaseIterable {
    case end, keep

    static var help: ArgumentHelp {
        """
        Whether the keys and delegations that a removed key added end too. They do, unless you \
        replace your own key.
        """
    }
}

extension OperationCommand {
    /// Removes keys with a ``KeyRemoval``, and reports what has ended with them.
    func remove(
        _ arguments: [PublicKeyArgument], option: String, leftovers choice: LeftoverChoice?,
        adding new: [KeyRemoval.NewKey] = [], saying sentence: String
    ) async throws {
        let keys: [PublicKey] = try arguments.map { try $0.key(option) }
        let signer: Signer = try signing.signer()
        let request: OperationRequest = try await operation(.admin)
        var removal: KeyRemoval = KeyRemoval(of: keys, by: signer, channel: .cli)
        let found: KeyRemoval.Leftovers = try await removal.leftovers()
        let added: [String] = found.keys.map(\.hex) + found.delegates.map(\.description)
        var keeps: Bool = choice == .keep
        if choice == nil, !added.isEmpty, try await removal.removesSignersOrigin() {
            // A user who has the old key replaces it. Without it, a predecessor may have left.
            keeps = zip(arguments, keys).allSatisfy {
                $0.isFile || $1 == signer.keys.first?.publicKey
            }
            guard keeps else { throw Self.undecided(added) }
        }
        if keeps {
            removal.sparedKeys = Set(found.keys)
            removal.sparedDelegates = Set(found.delegates)
        }
        let (receipt, ended) = try await removal.run(as: request, adding: new)
        if let receipt {
            signing.report(receipt, sentence)
        } else {
            signing.node.answer([:], or: "the keys were removed before")
        }
        for name in keeps ? added : [] {
            Output.note("kept, although a removed key added it: \(name)")
        }
        Self.note(ended)
    }

    private static func undecided(_ added: [String]) -> ClientFailure {
        .refused(
            """
            the removed key added your key, and also \(added.joined(separator: ", ")). Give \
            --added end if its holder has left, or --added keep if it was your own
            """)
    }

    private static func note(_ ended: KeyRemoval.Leftovers) {
        for name in ended.keys.map(\.hex) + ended.delegates.map(\.description) {
            Output.note("ended too, because a removed key added it: \(name)")
        }
        for account in ended.recoveries {
            Output.note(
                "cancelled the pending recovery of \(account), which a removed key proposed")
        }
        guard ended.includesTakeoverKey else { return }
        Output.note(
            """
            unsafe: a removed key named the account's takeover key. If its holder has left, use \
            it with drec account take-over, or replace it with drec account recover
            """)
    }
}
