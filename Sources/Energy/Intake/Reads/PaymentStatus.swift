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

    private static let reversals: Set<String> = [
        "reversed", "reversal", "refunded", "void", "voided",
    ]

    static func columns(_ columns: ReadColumns) -> [Int] {
        columns.names.indices.filter {
            ColumnName([columns.names[$0]]).has(names) && !columns.isFiltered($0)
        }
    }

    /// Whether a status takes back a payment that may have been sent before.
    static func isReversal(_ text: String) -> Bool { reversals.contains(text.nameKey) }

    /// Whether a payment is yet to arrive. An older export can say so of one that has.
    static func isPending(_ text: String) -> Bool { ["pending", "unpaid"].contains(text.nameKey) }

    static func isFailure(_ text: String) -> Bool {
        failures.contains(text.nameKey) && !isPending(text)
    }

    /// The rows without a failure in any column of status that the row filter does not settle.
    ///
    /// - Throws: a question if a row has a status that is neither a success nor a failure.
    static func arrived(_ rows: [TableRecord], _ reader: RowReader) throws(IntakeError)
        -> [TableRecord]
    {
        let columns = reader.columns
        let places: [Int] = Self.columns(columns)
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
