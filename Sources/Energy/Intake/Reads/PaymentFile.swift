package import Localization
package import Primitives

/// Payments for devices that measure nothing (L19): `deviceExternalId,paidAt,paidDays`.
///
/// All rows are in memory, since a payment ends with its device's next one wherever that stands.
package struct PaymentFile: Sendable {
    /// One row.
    package struct Payment: Sendable {
        package let line: Int
        package let device: ExternalID
        package let start: Timestamp
        /// Not above 0 for one of the ``reversals``.
        package fileprivate(set) var days: Int
        package let id: UInt64
        package let namesDays: Bool

        package var end: Timestamp {
            Timestamp(start.rawValue + UInt64(days) * Timestamp.secondsPerDay)
        }

        package func entry(from sender: AccountID) -> PaymentHistory.Payment {
            .init(id: id, paid: start, days: days, sender: sender)
        }
    }

    /// What a payment is for where it does not say so.
    package static let usualDays: UInt64 = 31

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
    package var overlapSeconds: UInt64 = 0
    /// The rows that take back an earlier payment.
    package private(set) var reversals: [Payment] = []
    package private(set) var ignoredColumns: [String] = []

    /// Nil for a table of another kind.
    package init?(_ table: TableFile, _ options: ReadOptions) throws(IntakeError) {
        guard let (header, rows) = try PaymentFile.rows(of: table) else { return nil }
        let names = header.fields.map(\.nameKey)
        guard let time = names.firstIndex(of: "paidat") else { return nil }
        var columns = ReadColumns(
            headerLine: header.line, names: Header(header).names, start: .init(column: time),
            hasWindows: true, isOwn: true)
        columns.device = names.firstIndex(of: "deviceexternalid") ?? names.firstIndex(of: "device")
        if columns.device == nil { columns.device = PaymentField.device.index(among: names) }
        try columns.findClient(options)
        guard columns.device != nil || options.deviceExternalID != nil else { throw .noDevice }
        try columns.findConditions(options)
        columns.zone = PaymentFile.zoneColumn(under: header, in: rows)
        self.table = table
        let plain = RowReader(columns: columns, options: options, decimal: .plain, prepared: [:])
        reader = plain
        let chosen = rows.filter { plain.isChosen($0) && !plain.isRemark($0) }
        let arrived: [TableRecord] = try PaymentStatus.arrived(chosen, plain)
        var dates = DateSurvey()
        for row in rows { dates.add(reader.text(time, row)) }
        reader.order = try dates.order(unless: options.dateOrder)
        let places: [PaymentField: Int] = PaymentField.allCases.reduce(into: [:]) {
            $0[$1] = $1.index(among: names)
        }
        let statuses: [Int] = PaymentStatus.columns(columns)
        let used: [Int?] =
            Array(places.values) + statuses + [columns.device, columns.client, columns.zone]
        ignoredColumns = names.indices.filter {
            !used.contains($0) && !columns.isFiltered($0) && !names[$0].isEmpty
        }.map { header.fields[$0] }
        read(chosen, arrived: Set(arrived.map(\.line)), places, statuses: statuses)
        refuseConflicts()
    }

    /// A column of that name can also hold sales areas, so it must name a time zone somewhere.
    private static func zoneColumn(under header: TableRecord, in rows: [TableRecord]) -> Int? {
        header.fields.indices.first { column in
            ColumnName([header.fields[column]]).has(ColumnName.zone)
                && rows.contains { Zone($0.text(column)) != nil }
        }
    }

    private mutating func read(
        _ rows: [TableRecord], arrived: Set<Int>, _ places: [PaymentField: Int], statuses: [Int]
    ) {
        let zones: [String] = rows.map { reader.text(reader.columns.zone, $0) }
        for name in Set(zones) { reader.zones[name] = try? Zone.named(name) }
        for row in rows {
            let isReversed: Bool =
                !reader.text(places[.reversal], row).isEmpty
                || statuses.contains { PaymentStatus.isReversal(reader.text($0, row)) }
            guard arrived.contains(row.line), !isReversed else {
                failedRows += 1
                let hasFailed: Bool = statuses.contains {
                    PaymentStatus.isFailure(reader.text($0, row))
                }
                // Without an id, a failure may be another attempt of the same day.
                if var reversal = try? payment(row, places),
                    isReversed || hasFailed && reversal.id > 0
                {
                    reversal.days = isReversed ? 0 : PaymentHistory.Payment.failed
                    reversals.append(reversal)
                }
                continue
            }
            do {
                payments.append(try payment(row, places))
                if payments.last?.namesDays == false { assumedRows += 1 }
            } catch {
                reader.prepared?[row.line] = .failure(error)
            }
        }
    }

    /// The rows that are left out or have a result, whatever that is.
    package var rowCount: Int { failedRows + (reader.prepared?.count ?? 0) }

    /// Leaves out a payment that another row has reversed or corrected.
    package mutating func skipPayment() { failedRows += 1 }

    /// Refuses a table that was meant as payments. Readings may have a column of payment ids too,
    /// so call this only after the table has failed as readings.
    package static func refuseIfTimeIsMissing(in table: TableFile) throws(IntakeError) {
        var hasPaymentIDs: Bool = false
        try table.forEachRecord(below: 0) { header in
            hasPaymentIDs = header.fields.contains { $0.nameKey == "paymentid" }
            return false
        }
        guard hasPaymentIDs else { return }
        throw table.unsuitable(Phrase("Payments need the field paidAt, also to reverse them."))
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

    private func payment(_ row: TableRecord, _ places: [PaymentField: Int]) throws(RowProblem)
        -> Payment
    {
        let days: Int? = places[.days]
        let id: String = reader.text(places[.id], row)
        let device = try reader.device(of: row)
        let zone: Zone = try reader.zone(of: row)
        let start = try reader.told(places[.time], row) { text throws(ValueProblem) in
            try WrittenTime(text, order: reader.order).moment(in: zone)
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
            days: Int(count),
            id: PaymentHistory.Payment.hash(ofID: id),
            namesDays: !reader.text(days, row).isEmpty)
    }

    /// Without ids, two rows of one time are one payment, and must agree.
    private mutating func refuseConflicts() {
        var kept: [Payment] = []
        payments.sort { ($0.device, $0.start, $0.line) < ($1.device, $1.start, $1.line) }
        for payment in payments {
            if let last = kept.last, last.device == payment.device {
                guard
                    last.start < payment.start || last.days == payment.days || last.id != payment.id
                else {
                    refuse(
                        payment,
                        Phrase(
                            "line {line} is paid at the same time: add the days there",
                            ["line": last.line]))
                    continue
                }
            }
            kept.append(payment)
        }
        payments = kept
    }

    package mutating func refuse(_ payment: Payment, _ reason: Phrase) {
        reader.prepared?[payment.line] = .failure(RowProblem(line: payment.line, message: reason))
    }

    /// - Parameter readings: none while the payment's time is not over.
    package mutating func derive(
        _ readings: [(period: Range<Timestamp>, energy: WattHours)], from payment: Payment
    ) {
        let values: [RowReader.Outcome] = readings.map {
            .value(
                RowReader.Value(
                    line: payment.line, device: payment.device, start: WrittenTime($0.lowerBound),
                    end: WrittenTime($0.upperBound), energy: NanoWattHours($1),
                    kind: reader.options.kind, zone: .utc))
        }
        reader.prepared?[payment.line] = .success(values.isEmpty ? [.blank(nil)] : values)
    }
}
