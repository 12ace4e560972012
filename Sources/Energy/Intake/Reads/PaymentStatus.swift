/// The column that says whether a payment arrived. Providers also list failed and reversed ones.
struct PaymentStatus {
    private static let names: Set = ["status", "state", "result", "statut", "estado", "outcome"]
    private static let successes: Set = [
        "success", "successful", "succeeded", "paid", "complete", "completed", "confirmed", "ok",
        "settled", "approved", "received", "processed",
    ]
    private static let failures: Set = [
        "failed", "failure", "reversed", "reversal", "refunded", "refund", "cancelled", "canceled",
        "declined", "rejected", "pending", "expired", "error", "void", "voided", "unpaid",
    ]

    /// The columns of status that the row filter does not settle.
    private let places: [Int]

    /// - Throws: a question if a row has a status that is neither a success nor a failure.
    init(_ rows: [TableRecord], _ reader: RowReader) throws(IntakeError) {
        let columns = reader.columns
        places = columns.names.indices.filter { place in
            ColumnName([columns.names[place]]).has(PaymentStatus.names)
                && !columns.conditions.contains { $0.column == place }
        }
        for place in places {
            let texts = Set(rows.map { reader.text(place, $0) })
            let known = PaymentStatus.successes.union(PaymentStatus.failures).union([""])
            guard !texts.allSatisfy({ known.contains($0.nameKey) }) else { continue }
            throw .question(.paymentStatus(column: columns.names[place], texts: texts.sorted()))
        }
    }

    func isFailure(_ row: TableRecord, _ reader: RowReader) -> Bool {
        places.contains { PaymentStatus.failures.contains(reader.text($0, row).nameKey) }
    }
}
