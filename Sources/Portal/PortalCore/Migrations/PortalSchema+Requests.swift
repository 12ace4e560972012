extension PortalSchema {
    static let requestTables: [String] = [
        // See `RequestRow`.
        """
        CREATE TABLE request (
            name BLOB NOT NULL, roles INTEGER NOT NULL, signer BLOB NOT NULL, input BLOB NOT NULL,
            journal BLOB NOT NULL, result BLOB, changed INTEGER NOT NULL, PRIMARY KEY (name, roles)
        ) STRICT, WITHOUT ROWID
        """,
        // The transactions that were not final in time, and that a user may be watching.
        """
        CREATE TABLE late_transaction (
            id BLOB NOT NULL UNIQUE, name BLOB NOT NULL, roles INTEGER NOT NULL,
            log_size INTEGER NOT NULL,
            FOREIGN KEY (name, roles) REFERENCES request ON DELETE CASCADE
        ) STRICT
        """,
        "CREATE INDEX late_transaction_by_request ON late_transaction (name, roles)",
        // The number that a request answers with if this is its last step; null for the step's own.
        "ALTER TABLE outbox ADD COLUMN result INTEGER",
    ]
}
