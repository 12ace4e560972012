package import Localization
package import Primitives

/// Payments for devices that measure nothing (L19): `deviceExternalId,paidAt,paidDays`.
///
/// All rows are in memory, since a payment ends with its device's next one wherever that stands.
package struct PaymentFile: Sendable {
    /// The time that a payment stands for.
    package struct Payment: Sendable {
        package let line: Int
        package let device: ExternalID
        package let start: Timestamp
        /// The device's next payment, and no later than was paid for.
        package fileprivate(set) var end: Timestamp
        fileprivate let namesDays: Bool
    }

    /// What a payment is for where it does not say so.
    package static let usualDays: UInt64 = 31
    private static let dayNames = [
        "paiddays", "dayspaid", "paidday", "creditdays", "daysofcredit", "daysbought",
        "dayspurchased", "days",
    ]
    private static let rowLimit = 1_000_000

    let table: TableFile
    /// Knows the columns, and what became of the rows so far.
    private(set) var reader: RowReader
    /// By device and time.
    package private(set) var payments: [Payment] = []
    /// Payments that do not say for how many days they are.
    private(set) var assumedRows = 0
    /// Payments that failed or were reversed.
    private(set) var failedRows = 0
    /// Paid time that does not count, because the next payment came before it was over.
    private(set) var overlapSeconds: UInt64 = 0

    /// Nil for a table of another kind.
    package init?(_ table: TableFile, _ options: ReadOptions) throws(IntakeError) {
        guard let (header, rows) = try PaymentFile.rows(of: table) else { return nil }
        let names = header.fields.map(\.nameKey)
        guard let time = names.firstIndex(of: "paidat") else { return nil }
        var columns = ReadColumns(
            headerLine: header.line, names: Header(header).names, start: .init(column: time),
            hasWindows: true, isOwn: true)
        columns.device = names.firstIndex(of: "deviceexternalid") ?? names.firstIndex(of: "device")
        try columns.findClient(options)
        guard columns.device != nil || options.deviceExternalID != nil else { throw .noDevice }
        try columns.findConditions(options)
        self.table = table
        let plain = RowReader(columns: columns, options: options, decimal: .plain, prepared: [:])
        reader = plain
        let chosen = rows.filter { plain.isChosen($0) && !plain.isRemark($0) }
        let arrived: [TableRecord] = try PaymentStatus.arrived(chosen, plain)
        var dates = DateSurvey()
        for row in rows { dates.add(reader.text(time, row)) }
        reader.order = try dates.order(unless: options.dateOrder)
        let days = PaymentFile.dayNames.compactMap { names.firstIndex(of: $0) }.first
        failedRows = chosen.count - arrived.count
        for row in arrived {
            do {
                payments.append(try payment(row, time: time, days: days))
                if payments.last?.namesDays == false { assumedRows += 1 }
            } catch {
                reader.prepared?[row.line] = .failure(error)
            }
        }
        endWithTheNext()
    }

    /// A title may stand above the header.
    private static func rows(
        of table: TableFile
    ) throws(IntakeError) -> (header: TableRecord, rows: [TableRecord])? {
        var header: TableRecord?
        var rows: [TableRecord] = []
        try table.forEachRecord(below: 0) { record in
            rows.append(record)
            if header == nil, record.fields.contains(where: { $0.nameKey == "paidat" }) {
                header = record
                rows = []
            }
            return header == nil ? rows.count < 20 : rows.count <= rowLimit
        }
        guard rows.count <= rowLimit else {
            throw table.unsuitable(
                Phrase("This file has over a million payments: split it by devices."))
        }
        return header.map { ($0, rows) }
    }

    private func payment(_ row: TableRecord, time: Int, days: Int?) throws(RowProblem) -> Payment {
        let device = try reader.device(of: row)
        let start = try reader.told(time, row) { text throws(ValueProblem) in
            try WrittenTime(text, order: reader.order).moment(in: reader.options.timeZone)
        }
        let count = try reader.told(days, row) { text throws(ValueProblem) -> UInt64 in
            if text.isEmpty { return PaymentFile.usualDays }
            // Spreadsheets like to write 14.00; three zeros could be thousands.
            let digits = text.withPlainDigits.prefix(while: \.isNumber)
            guard ["", ".0", ",0", ".00", ",00"].contains(text.dropFirst(digits.count)),
                let count = UInt64(digits), (1...366).contains(count)
            else {
                throw ValueProblem(Phrase("“{text}” is not 1 to 366 days", ["text": text.cell]))
            }
            return count
        }
        return Payment(
            line: row.line, device: device, start: start,
            end: Timestamp(start.rawValue + count * Timestamp.secondsPerDay),
            namesDays: !reader.text(days, row).isEmpty)
    }

    private mutating func endWithTheNext() {
        var kept: [Payment] = []
        payments.sort { ($0.device, $0.start, $0.line) < ($1.device, $1.start, $1.line) }
        for payment in payments {
            if let last = kept.last, last.device == payment.device {
                guard last.start < payment.start else {
                    refuse(
                        payment,
                        Phrase(
                            "line {line} is paid at the same time: add the days there",
                            ["line": last.line]))
                    continue
                }
                if last.namesDays, last.end > payment.start {
                    overlapSeconds += last.end.rawValue - payment.start.rawValue
                }
                kept[kept.count - 1].end = min(last.end, payment.start)
            }
            kept.append(payment)
        }
        payments = kept
    }

    package mutating func refuse(_ payment: Payment, _ reason: Phrase) {
        reader.prepared?[payment.line] = .failure(RowProblem(line: payment.line, message: reason))
    }

    /// - Parameter energy: nil while the payment's time is not over.
    package mutating func derive(_ energy: WattHours?, from payment: Payment) {
        let value = energy.map {
            RowReader.Value(
                line: payment.line, device: payment.device, start: WrittenTime(payment.start),
                end: WrittenTime(payment.end), energy: NanoWattHours($0),
                kind: reader.options.kind, zone: .utc)
        }
        reader.prepared?[payment.line] = .success([value.map { .value($0) } ?? .blank(nil)])
    }
}
