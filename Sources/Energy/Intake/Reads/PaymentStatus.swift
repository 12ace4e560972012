/// The column that says whether a payment arrived. Providers also list failed and reversed ones.
enum PaymentStatus {
    private static let names: Set = ["status", "state", "result", "statut", "estado", "outcome"]
    private static let successes: Set = [
        "success", "successful", "succeeded", "paid", "complete", "completed", "confirmed", "ok",
        "settled", "approved", "received", "processed",
    ]
    private static let failures: Set = [
        "failed", "failure", "reversed", "reversal", "refunded", "refund", "cancelled", "canceled",
        "declined", "rejected", "pending", "expired", "error", "void", "voided", "unpaid",
    ]

    /// The rows without a failure in any column of status that the row filter does not settle.
    ///
    /// - Throws: a question if a row has a status that is neither a success nor a failure.
    static func arrived(_ rows: [TableRecord], _ reader: RowReader) throws(IntakeError)
        -> [TableRecord]
    {
        let columns = reader.columns
        let places: [Int] = columns.names.indices.filter {
            ColumnName([columns.names[$0]]).has(names) && !columns.isFiltered($0)
        }
        for place in places {
            let texts = Set(rows.map { reader.text(place, $0) })
            let known = PaymentStatus.successes.union(PaymentStatus.failures).union([""])
            guard !texts.allSatisfy({ known.contains($0.nameKey) }) else { continue }
            throw .question(.paymentStatus(column: columns.names[place], texts: texts.sorted()))
        }
        return rows.filter { row in
            !places.contains { failures.contains(reader.text($0, row).nameKey) }
        }
    }
}
