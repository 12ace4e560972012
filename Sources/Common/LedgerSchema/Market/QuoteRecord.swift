package import Ledger

/// What some units of an offer cost now.
package struct QuoteRecord: Described {
    package let units: UInt64
    package let settlement: Settlement

    package init(units: UInt64, settlement: Settlement) {
        self.units = units
        self.settlement = settlement
    }

    package static let fields = Fields<QuoteRecord>("Quotation") {
        Field("units", "Units", .number) { $0.units }
        Field("gross", "Price", .units) { $0.settlement.gross }
        Field("buyerFee", "Buyer’s fee", .units) { $0.settlement.buyerFee }
        Field("sellerFee", "Seller’s fee", .units) { $0.settlement.sellerFee }
        Field("total", "The buyer pays", .units) {
            $0.settlement.gross &+ $0.settlement.buyerFee
        }
    }
}
