import Primitives

/// A user's own login: its second factor and its sessions.
struct SettingsModel {
    /// A browser in which the user is logged in.
    struct Session {
        let id: String
        let start: Timestamp
        let lastActive: Timestamp
        let isCurrent: Bool
    }

    let name: String
    let login: String
    /// The secret to offer to an authenticator app; nil if the user has set one up.
    var newSecret: [UInt8]?
    var requiresCodes: Bool
    let sessions: [Session]
}
