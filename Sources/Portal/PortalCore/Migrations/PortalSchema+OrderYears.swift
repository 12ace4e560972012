extension PortalSchema {
    /// Orders without `anyYear` redeemed energy of any year. Version 0.12.0 stored an order that
    /// asked for this just like an older one that did not, so each owner is notified.
    static let orderYearChanges: [String] = [
        """
        INSERT INTO notice
            (account, kind, party, client, source, time, amount, client_name, due, sent)
        SELECT DISTINCT account, 'orderChanged', 0, 0, 'order years', unixepoch(), 0, '', 0, 0
        FROM standing_order WHERE \(redeemsAnyYear)
        """,
        """
        UPDATE standing_order SET terms = json_set(terms, '$.anyYear', 'no')
        WHERE \(redeemsAnyYear)
        """,
    ]

    private static let redeemsAnyYear: String =
        "json_extract(terms, '$.deed') = 'use' AND json_extract(terms, '$.anyYear') IS NULL"
}
