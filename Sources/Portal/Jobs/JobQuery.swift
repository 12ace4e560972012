import Ledger
import Primitives

/// A selection of an account's files.
struct JobQuery: Sendable {
    let account: AccountID
    /// The user's roles, which limit the kinds of files.
    let roles: KeyRoles
    var kind: Job.Kind?
    var state: Job.State?
    /// A part of the file's name.
    var text = ""
    var isOldestFirst = false
}
