package import Client
package import LedgerSchema
package import Primitives

/// An invoice or a request for a deposit, and how much of it is settled.
package struct Invoice: Sendable {
    /// A credit note for all or a part of an invoice.
    package struct CreditNote: Sendable {
        package let document: OpenedDocument
        package let net: Money
        package let total: Money
        /// Whether it cancels the rest of the invoice.
        package let isFinal: Bool
    }

    /// In hundredths of a percent.
    static let taxRates: ClosedRange<UInt64> = 0...10_000

    package let document: OpenedDocument
    package let terms: SaleTerms
    package let net: Money
    package let total: Money
    package let taxRate: UInt64
    package let due: Timestamp
    package internal(set) var creditNotes: [CreditNote] = []
    /// The buyer's money that the seller held when it wrote this invoice.
    package internal(set) var prepaid: Money
    /// By a credit note or with its sale. A request for a deposit lapses with the next invoice.
    package internal(set) var isCancelled: Bool = false
    /// With tax, in minor units.
    var credited: Int128 = 0
    var paid: Int128 = 0

    package init?(_ document: OpenedDocument) {
        let stated: SaleDocument = document.sale
        guard document.type == .invoice || document.type == .deposit,
            let terms = stated.terms, let cost = terms.total,
            let rate = stated.taxRate, Self.taxRates.contains(rate),
            let due = stated.due
        else { return nil }
        if document.type == .deposit {
            guard let amount = document.sale.amount else { return nil }
            total = Money(amount, cost.currency)
            net = Money(amount.scaled(by: 10_000, over: 10_000 + Int128(rate)), cost.currency)
        } else {
            net = cost
            total = Self.total(of: cost, taxRate: rate)
        }
        self.document = document
        self.terms = terms
        self.due = due
        taxRate = rate
        prepaid = Money(0, cost.currency)
    }

    static func total(of net: Money, taxRate: UInt64) -> Money {
        Money(net.minor + net.minor.scaled(by: Int128(taxRate), over: 10_000), net.currency)
    }

    package var number: String { document.sale.number ?? "" }
    package var bank: String { document.sale.bank ?? "" }
    package var isDeposit: Bool { document.type == .deposit }
    package var tax: Money { Money(total.minor - net.minor, net.currency) }
    /// The buyer's money that counts towards it.
    package var received: Money { Money(paid, net.currency) }
    /// The amount that is left to pay.
    package var balance: Money {
        Money(isCancelled ? 0 : total.minor - credited - paid, net.currency)
    }
    package var isCredited: Bool { creditNotes.last?.isFinal == true }
    package var isOpen: Bool { balance.minor > 0 }
    package var isPartlyPaid: Bool { isOpen && paid > 0 }

    /// The amount that a further credit note can cover.
    package var creditable: Money {
        Money(creditNotes.reduce(total.minor) { $0 - $1.total.minor }, net.currency)
    }

    /// The part of an amount with tax that is not tax.
    func beforeTax(_ amount: Int128) -> Int128 { amount.scaled(by: net.minor, over: total.minor) }

    /// Divides an amount before tax among the lines, by their cost.
    func shares(of amount: Int128) -> [Int128] {
        let cost: Int128 = terms.cost(of: terms.lines[...]).minor
        // Differences of rounded running totals add up to the amount exactly.
        let running: [Int128] = terms.lines.indices.dropLast().map {
            amount.scaled(by: terms.cost(of: terms.lines[...$0]).minor, over: cost)
        }
        return zip(running + [amount], [0] + running).map { $0 - $1 }
    }

    /// The D-RECs of each line; nil unless the invoice names exactly those of the escrow.
    package func serials(in escrow: [DRECRange]) -> [[DRECRange]]? {
        guard terms.lines.count > 1 else { return [escrow] }
        let named: [[DRECRange]] = document.sale.serials
        let isInside: Bool = named.joined().allSatisfy { range in
            escrow.contains { $0.intersection(range) == range }
        }
        guard isInside, Array(named.joined()).merged == escrow.merged,
            named.map(\.kilowattHours) == terms.lines.map(\.kilowattHours)
        else { return nil }
        return named
    }
}

extension Int128 {
    /// A fraction of at most 1 of an amount that is not negative, rounded half up.
    func scaled(by numerator: Int128, over denominator: Int128) -> Int128 {
        guard denominator > 0 else { return 0 }
        let result = denominator.dividingFullWidth(multipliedFullWidth(by: numerator))
        return result.quotient + (2 * result.remainder >= denominator ? 1 : 0)
    }
}
