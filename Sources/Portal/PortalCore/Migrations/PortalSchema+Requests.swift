extension PortalSchema {
    static let requestTables: [String] = [
        // See `RequestRow`.
        """
        CREATE TABLE request (
            name BLOB NOT NULL, roles INTEGER NOT NULL, signer BLOB NOT NULL, input BLOB NOT NULL,
            journal BLOB NOT NULL, result BLOB, changed INTEGER NOT NULL, PRIMARY KEY (name, roles)
        ) STRICT, WITHOUT ROWID
        """
    ]
}
