import Ledger
package import Localization
package import Primitives
package import Wire

/// A sale through escrow. Its price is in private documents.
package struct SaleRecord: Sendable {
    package let entry: LogIndex
    package let value: ProtoSaleValue
    /// The standing of the D-RECs in escrow; empty once the sale is closed.
    package var parts: [Standing.Part] = []

    package init(entry: LogIndex, value: ProtoSaleValue) {
        self.entry = entry
        self.value = value
    }
}

extension SaleRecord: NumberedItem {
    package static let fields: Fields<SaleRecord> = Fields("Sale") {
        Field("entry", "Sale", .entry) { $0.entry.rawValue }
        Field("seller", "Seller", .account) { $0.value.seller }
        Field("buyer", "Buyer", .account) { $0.value.buyer }
        Field("status", "Status", .choice) { $0.value.status }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.value.count }
        Field("request", "Purchase request", .entry) { $0.value.request }
        Field("opened", "Opened", .time) { $0.value.opened }
        Field("payBy", "Payment due", .time) { $0.value.payBy }
        Field("paid", "Marked as paid", .timeOrNone) { $0.value.paid }
        Field("closed", "Closed on", .timeOrNone) { $0.value.closed }
        Field("ranges", "D-RECs", .list(.drecs), about: "While they are in escrow.") {
            $0.value.ranges
        }
        Field("standing", "Standing", .optional(.verdict)) { $0.parts.map(\.verdict).min() }
        Field("standingParts", "Parts", .list(.record(Standing.Part.fields))) { $0.parts }
        Field("certified", "Registry certificates", Kind.flag.later { !$0 }) { $0.value.certified }
    }

    package static let list: ListDescription<SaleRecord> = ListDescription(
        "sales", Phrase("Sales"), verb: "sale escrows",
        count: { Phrase("{count} sale", plural: "{count} sales", count: $0) },
        filters: [
            Filter(.saleSeller, "seller", "Seller", .account) { [.number($0.value.seller)] },
            Filter(.saleBuyer, "buyer", "Buyer", .account) { [.number($0.value.buyer)] },
            Filter(.saleStatus, "status", "Status", .choice(ProtoSaleStatus.self)) {
                [.choice($0.value.status)]
            },
        ])

    package static let numbers: ItemNumbers = .leaves(.sale)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> SaleRecord? {
        let entry: LogIndex = LogIndex(number)
        guard let value = try records.message(ProtoSaleValue.self, for: .sale(entry)) else {
            return nil
        }
        var sale: SaleRecord = SaleRecord(entry: entry, value: value)
        for range in value.ranges.compactMap({ DRECRange($0) }) {
            var lot: LotRecord = LotRecord(
                range: range, owner: AccountID(value.seller), status: .listed, entry: entry)
            lot.findings = try records.findings(about: lot)
            sale.parts += lot.standing.parts
        }
        return sale
    }
}

/// The actions of a sale, and their event.
enum SaleActions {
    static let open: Action<ProtoOpenSale> = Action(
        AnyAction.openSale, Phrase("Open a sale"),
        sentence: Phrase("{who} accepted a purchase request")
    ) {
        Field("request", "Purchase request", .entry) { $0.request }
        Field("buyer", "Buyer", .account) { $0.buyer }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.ranges }
        Field("payBy", "Payment due", .time) { $0.payBy }
    }

    static let settle: Action<ProtoSettleSale> = Action(
        AnyAction.settleSale, Phrase("Update a sale"), sentence: Phrase("{who} updated a sale")
    ) {
        Field("sale", "Sale", .entry) { $0.sale }
        Field("step", "Step", .choice) { $0.step }
    }

    static let changed: Event<ProtoSaleChanged> = Event<ProtoSaleChanged>(
        .saleChanged, Phrase("Sale changed"), .sale
    ) {
        Field("sale", "Sale", .entry) { $0.sale }
        Field("seller", "Seller", .account) { $0.seller }
        Field("buyer", "Buyer", .account) { $0.buyer }
        Field("request", "Purchase request", .entry) { $0.request }
        Field("status", "Status", .choice) { $0.status }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.count }
    }.inHistories { [$0.seller, $0.buyer] }
}

extension ProtoSaleStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .unpaid: Phrase("Awaiting payment")
        case .paid: Phrase("Marked as paid")
        case .delivered: Phrase("Delivered", context: "sale")
        case .cancelled: Phrase("Sale cancelled")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoSaleStep: Labelled {
    package var phrase: Phrase {
        switch self {
        case .paid: Phrase("Mark as paid")
        case .deliver: Phrase("Deliver the certificates")
        case .cancel: Phrase("Cancel the sale")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
