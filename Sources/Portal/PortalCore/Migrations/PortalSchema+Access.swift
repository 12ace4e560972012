extension PortalSchema {
    static let accessChanges: [String] = [
        // The restored keys that may have been ended in blocks that the ledger has lost.
        "CREATE TABLE paused_key (public_key BLOB PRIMARY KEY) STRICT, WITHOUT ROWID",
        // The accounts whose access no administrator has reviewed since such a restore.
        "CREATE TABLE restored_account (account INTEGER PRIMARY KEY) STRICT",
        // The latest ledger entry, known here, that dates an account's choice to require codes.
        "CREATE TABLE code_rule_entry (account INTEGER PRIMARY KEY, entry INTEGER NOT NULL) STRICT",
        // When the password was last typed in the session.
        "ALTER TABLE session ADD COLUMN password_time INTEGER NOT NULL DEFAULT 0",
        // The sponsor's key that has seen the link to a client's first key.
        "ALTER TABLE invitation ADD COLUMN inviter BLOB",
    ]
}
