package import Primitives

/// Somebody who uses a node's resources.
package enum Consumer: Hashable, Sendable {
    /// All users, tokens, inboxes and keys of an account.
    case account(AccountID)
    /// An anonymous client, by a hash of its address.
    case visitor(Int)

    /// The sender of the request that the task works for; nil for the node's own machine.
    @TaskLocal package static var current: Consumer?

    /// All anonymous clients whose addresses the node does not learn.
    package static let unknownVisitor: Consumer = .visitor(0)

    /// An account has a visitor's share of what only visitors do, such as applying.
    package var asVisitor: Consumer { isVisitor ? self : .visitor(hashValue) }

    package var isVisitor: Bool {
        if case .visitor = self { true } else { false }
    }
}
