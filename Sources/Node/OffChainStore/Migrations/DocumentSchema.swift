import GRDB

/// The migrations of `documents.sqlite`. A released one never changes.
enum DocumentSchema {
    /// The condition of a partial index. A query must repeat it to use that index.
    static let lacksCopy: String =
        "holders IS NULL AND original IS NULL AND NOT is_public AND number IS NOT NULL"

    private static let tables: String = """
        CREATE TABLE document (
            id INTEGER PRIMARY KEY, author INTEGER NOT NULL, commitment BLOB NOT NULL,
            is_public INTEGER NOT NULL, bytes INTEGER NOT NULL, stored INTEGER NOT NULL,
            number INTEGER, entry INTEGER, UNIQUE (author, commitment)) STRICT;
        CREATE INDEX document_number ON document (number);
        CREATE TABLE chunk (
            document INTEGER NOT NULL REFERENCES document ON DELETE CASCADE, part INTEGER NOT NULL,
            offset INTEGER NOT NULL, data BLOB NOT NULL, UNIQUE (document, part, offset)) STRICT;
        CREATE TABLE upload (author INTEGER NOT NULL, time INTEGER NOT NULL) STRICT;
        CREATE INDEX upload_author ON upload (author, time);
        """

    private static let copyColumns: String = """
        ALTER TABLE document ADD COLUMN original BLOB;
        ALTER TABLE document ADD COLUMN holders BLOB;
        CREATE INDEX document_original ON document (original) WHERE original IS NOT NULL;
        CREATE INDEX document_without_copy ON document (number) WHERE \(lacksCopy);
        """

    private static let invoiceNumbers: String = """
        CREATE TABLE invoice_number (
            author INTEGER NOT NULL, document INTEGER NOT NULL, commitment BLOB NOT NULL, hash BLOB,
            PRIMARY KEY (author, document)) STRICT;
        CREATE INDEX invoice_number_hash ON invoice_number (author, hash);
        """

    static var migrator: DatabaseMigrator {
        var migrator: DatabaseMigrator = DatabaseMigrator()
        migrator.registerMigration("1: documents") { try $0.execute(sql: tables) }
        migrator.registerMigration("2: second copies") { try $0.execute(sql: copyColumns) }
        migrator.registerMigration("3: invoice numbers") { try $0.execute(sql: invoiceNumbers) }
        return migrator
    }
}
