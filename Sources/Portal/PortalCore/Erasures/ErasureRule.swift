import Primitives

/// A kind of data that users erase in the portal, and how a restored database erases it again.
///
/// A trigger notices the erasure, so no page, route or command can forget to list it.
struct ErasureRule: Sendable {
    let kind: String
    /// The event and condition of the trigger; nil if the code calls ``PortalStore/listErasure``.
    var event: String?
    /// An expression of the `old` row that identifies it at every member. It has no space, and no
    /// personal data.
    var id: String = ""
    /// The statements that erase the row of the id `?1`.
    let statements: [String]

    /// Part of a released migration.
    static let table: String =
        "CREATE TABLE erased (id INTEGER PRIMARY KEY, entry TEXT NOT NULL UNIQUE) STRICT"

    private static func isKey(_ column: String) -> String { "hex(\(column)) = ?1" }

    private static func mail(to column: String) -> String {
        "DELETE FROM delivery WHERE address IN "
            + "(SELECT \(column) FROM mailbox WHERE \(isKey("public_key")))"
    }

    /// The id of a job, which is unique although its number can be used again.
    static let job: String = "hex(public_key) || '-' || id || '-' || made"

    static let all: [ErasureRule] = [
        ErasureRule(
            kind: "user", event: "DELETE ON person_key", id: "hex(old.public_key)",
            statements: [
                """
                INSERT OR IGNORE INTO former_key (public_key, account, name)
                SELECT public_key, account, name FROM person_key JOIN person ON person.id = person
                WHERE \(isKey("public_key")) AND account > 0
                """,
                mail(to: "address"), mail(to: "pending"),
                "DELETE FROM mailbox WHERE \(isKey("public_key"))",
                // The upload key's row stays, so that the user's unfinished work is paused.
                "DELETE FROM person_key WHERE \(isKey("public_key"))",
                "DELETE FROM person WHERE id NOT IN (SELECT person FROM person_key)",
            ]),
        ErasureRule(
            kind: "address",
            event: """
                UPDATE OF address ON mailbox
                WHEN old.address NOTNULL AND new.address IS NOT old.address
                """, id: "hex(old.public_key)",
            statements: [
                mail(to: "address"),
                "UPDATE mailbox SET address = NULL WHERE \(isKey("public_key"))",
            ]),
        ErasureRule(
            kind: "unconfirmed-address",
            event: """
                UPDATE OF pending ON mailbox WHEN old.pending NOTNULL
                AND new.pending IS NOT old.pending AND new.address IS NOT old.pending
                """, id: "hex(old.public_key)",
            statements: [
                mail(to: "pending"),
                "UPDATE mailbox SET pending = NULL, code = NULL WHERE \(isKey("public_key"))",
            ]),
        // An accepted application's papers become a case, which its author can erase.
        ErasureRule(
            kind: "application", event: "DELETE ON application", id: "hex(old.public_key)",
            statements: [
                papers, "UPDATE application SET details = NULL WHERE \(isKey("public_key"))",
            ]
        ),
        ErasureRule(
            kind: "papers", event: "UPDATE OF declined ON application WHEN new.declined NOTNULL",
            id: "hex(old.public_key)", statements: [papers]),
        ErasureRule(
            kind: "source", event: "DELETE ON connection",
            id: "json_extract(old.keys, '$[0]')",
            statements: ["DELETE FROM connection WHERE json_extract(keys, '$[0]') = ?1"]),
        // The delegate who confirms a restored order cannot know that its client has ended it.
        ErasureRule(
            kind: "order", event: "DELETE ON standing_order", id: "hex(old.public_key)",
            statements: [
                """
                INSERT OR IGNORE INTO former_key (public_key, account, name, kind)
                SELECT public_key, account, '', iif(next = \(Timestamp.maximum.rawValue),
                    \(KeyHolder.Kind.standingApproval.rawValue), \(KeyHolder.Kind.order.rawValue))
                FROM standing_order WHERE \(isKey("public_key"))
                """,
                "DELETE FROM standing_order WHERE \(isKey("public_key"))",
            ]),
        // The encrypted secret begins with its nonce, which is random and never changes.
        ErasureRule(
            kind: "webhook", event: "DELETE ON webhook", id: "hex(substr(old.secret, 1, 16))",
            statements: ["DELETE FROM webhook WHERE hex(substr(secret, 1, 16)) = ?1"]),
        ErasureRule(
            kind: "abuse-report", event: "DELETE ON report", id: "old.id || '-' || old.time",
            statements: ["DELETE FROM report WHERE id || '-' || time = ?1"]),
        // Jobs also go when they expire, which a restored portal repeats by itself.
        ErasureRule(kind: "upload", statements: ["DELETE FROM job WHERE \(job) = ?1"]),
    ]

    private static let papers: String = """
        DELETE FROM application_file
        WHERE person IN (SELECT person FROM application WHERE \(isKey("public_key")))
        """

    /// A temporary trigger is not lost when a migration rebuilds its table, and it is absent while
    /// erasures are repeated.
    var trigger: String? {
        event.map {
            """
            CREATE TEMP TRIGGER IF NOT EXISTS "erased \(kind)" AFTER \($0) BEGIN
                INSERT INTO erased (entry)
                VALUES ('\(kind) ' || ifnull(\(id), '-') || ' ' || hex(randomblob(8)));
            END
            """
        }
    }
}
