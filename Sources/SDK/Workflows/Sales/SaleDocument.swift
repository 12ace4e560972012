package import Client
import LedgerSchema
package import Primitives

/// The typed fields of a sale's request or message. It keeps them as they are stored, since another
/// program may have written them, and a commitment covers their bytes.
package struct SaleDocument: Equatable, Sendable {
    static let disputeField: String = "case"
    private static let utcOffsets: ClosedRange<Int> = -14 * 3_600...14 * 3_600

    private(set) var fields: [String: String]

    init(_ terms: SaleTerms? = nil) { fields = terms?.fields ?? [:] }
    init(stored: [String: String]) { fields = stored }

    package var terms: SaleTerms? { SaleTerms(fields) }

    var type: MessageType? {
        get { fields["type"].flatMap(MessageType.init) }
        set { fields["type"] = newValue?.rawValue }
    }

    /// The request or the invoice that a message is about.
    var refers: LogIndex? {
        get { self[entry: "refers"] }
        set { self[entry: "refers"] = newValue }
    }

    /// The case that a dispute has opened.
    package var dispute: LogIndex? {
        get { self[entry: Self.disputeField] }
        set { self[entry: Self.disputeField] = newValue }
    }

    package var note: String? {
        get { fields["note"] }
        set { fields["note"] = newValue }
    }

    package var billing: String? {
        get { fields["billing"] }
        set { fields["billing"] = newValue }
    }

    /// The buyer's order number.
    package var order: String? {
        get { fields["order"] }
        set { fields["order"] = newValue }
    }

    /// The seller's number of an invoice, a credit note or a request for a deposit.
    package var number: String? {
        get { fields["number"] }
        set { fields["number"] = newValue }
    }

    package var address: String? {
        get { fields["address"] }
        set { fields["address"] = newValue }
    }

    package var bank: String? {
        get { fields["bank"] }
        set { fields["bank"] = newValue }
    }

    package var taxNote: String? {
        get { fields["taxNote"] }
        set { fields["taxNote"] = newValue }
    }

    /// The series of a forward sale, as its invoice prints them.
    package var series: String? {
        get { fields["series"] }
        set { fields["series"] = newValue }
    }

    /// The facilities and the registry's numbers, as an invoice prints them.
    package var irecs: String? {
        get { fields["irecs"] }
        set { fields["irecs"] = newValue }
    }

    /// In hundredths of a percent; nil if it is invalid.
    var taxRate: UInt64? {
        get { UInt64(decimal: fields["taxRate"] ?? "0") }
        set { fields["taxRate"] = newValue?.description }
    }

    var due: Timestamp? {
        get { fields["due"].flatMap { Moment(argument: $0)?.timestamp } }
        set { fields["due"] = newValue?.description }
    }

    /// With tax, in minor units.
    var amount: Int128? {
        get {
            fields["amount"].flatMap { UInt64(decimal: $0) }.flatMap { $0 > 0 ? Int128($0) : nil }
        }
        set { fields["amount"] = newValue?.description }
    }

    var bankDay: CivilDay? {
        get { fields["day"].flatMap { Moment(argument: $0)?.timestamp }.map { CivilDay($0) } }
        set { fields["day"] = newValue?.text }
    }

    /// The seconds by which the seller's clocks were ahead of UTC; nil from release 0.10.0.
    var utcOffset: Int? {
        get {
            fields["utcOffset"].flatMap { Int($0) }.flatMap {
                Self.utcOffsets.contains($0) ? $0 : nil
            }
        }
        set { fields["utcOffset"] = newValue?.description }
    }

    /// Whether its author saw the sale marked as paid.
    var sawPaid: Bool {
        get { fields["marked"] == "yes" }
        set { fields["marked"] = newValue ? "yes" : nil }
    }

    /// Whether its author saw the escrow closed.
    var sawClosed: Bool {
        get { fields["closed"] == "yes" }
        set { fields["closed"] = newValue ? "yes" : nil }
    }

    /// Whether the seller marked the sale as paid on the ledger with this receipt.
    var bindsSeller: Bool {
        get { fields["binds"] == "yes" }
        set { fields["binds"] = newValue ? "yes" : nil }
    }

    /// Whether its author books only stated payments. Up to release 0.12.0, a seller's delivery
    /// stated that the invoice was paid.
    var statesPayments: Bool {
        get { fields["payments"] == "stated" }
        set { fields["payments"] = newValue ? "stated" : nil }
    }

    /// The D-RECs of each line. Empty for a single line of a sale whose escrow names them.
    package var serials: [[DRECRange]] {
        get {
            (0..<SaleTerms.lineLimit).compactMap { fields["serials.\($0)"] }.map {
                $0.split(separator: " ").compactMap { DRECRange($0) }
            }
        }
        set {
            fields = fields.filter { !$0.key.hasPrefix("serials.") }
            for (index, ranges) in newValue.enumerated() {
                fields["serials.\(index)"] = ranges.map(\.description).joined(separator: " ")
            }
        }
    }

    /// In a sale across clients: the Wh of each producer, for each line of an invoice. They are
    /// negative where it deducts a correction.
    var producers: [[AccountID: Int64]] {
        get {
            (0..<SaleTerms.lineLimit).lazy.map { fields["producers.\($0)"] }.prefix { $0 != nil }
                .map { text in
                    (text ?? "").split(separator: " ").reduce(into: [:]) { all, item in
                        let parts: [String] = item.split(separator: ":").map { String($0) }
                        guard parts.count == 2, let id = AccountID(argument: parts[0]),
                            let energy = Int64(parts[1]),
                            energy.magnitude <= SaleTerms.kilowattHours.upperBound
                                * WattHours.perDREC
                        else { return }
                        all[id] = energy
                    }
                }
        }
        set {
            for (index, line) in newValue.enumerated() {
                fields["producers.\(index)"] = line.sorted { $0.key < $1.key }.map { "\($0):\($1)" }
                    .joined(separator: " ")
            }
        }
    }

    /// The clients whose devices the seller commits with an acceptance of future energy.
    var clients: [AccountID] {
        get {
            (fields["clients"] ?? "").split(separator: " ").compactMap {
                AccountID(argument: String($0))
            }
        }
        set {
            fields["clients"] =
                newValue.isEmpty ? nil : newValue.map(\.description).joined(separator: " ")
        }
    }

    private subscript(entry name: String) -> LogIndex? {
        get { fields[name].flatMap { LogIndex(argument: $0) } }
        set { fields[name] = newValue.map { "\($0.rawValue)" } }
    }
}

extension OpenedDocument {
    package var sale: SaleDocument { SaleDocument(stored: fields) }
}
