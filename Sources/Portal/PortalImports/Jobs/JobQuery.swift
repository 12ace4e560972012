package import Ledger
package import Primitives

/// A selection of an account's files.
package struct JobQuery: Sendable {
    package let account: AccountID
    /// The user's roles, which limit the kinds of files.
    package let roles: KeyRoles
    package var kind: Job.Kind?
    package var state: Job.State?
    /// A part of the file's name.
    package var text: String
    package var isOldestFirst: Bool

    package init(
        account: AccountID, roles: KeyRoles, kind: Job.Kind? = nil, state: Job.State? = nil,
        text: String = "", isOldestFirst: Bool = false
    ) {
        self.account = account
        self.roles = roles
        self.kind = kind
        self.state = state
        self.text = text
        self.isOldestFirst = isOldestFirst
    }
}
