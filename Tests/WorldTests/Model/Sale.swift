import Foundation

/// A project page, as its owner means it.
final class ProjectPage {
    let number: Int
    let owner: String
    /// In cents per MWh.
    let price: Int
    /// Without the devices that the owner has moved to a later page.
    var devices: [String]

    init(_ number: Int, owner: String, price: Int, devices: [String]) {
        (self.number, self.owner, self.price, self.devices) = (number, owner, price, devices)
    }
}

/// The terms that a buyer and a seller agreed on, and their steps since.
final class Sale {
    enum Stage: String { case requested, accepting, unpaid, paid, delivered, cancelled, forward }

    let page: ProjectPage
    let buyer: String
    var kilowattHours: Int
    /// In cents per MWh.
    var price: Int
    /// The years that the page offered when the buyer ordered.
    var vintages: Set<Int> = []
    /// The document with the final terms.
    var request = 0
    var stage = Stage.requested
    /// The D-RECs that were set aside for the buyer.
    var ranges: [Span] = []
    /// The Wh of each reading in them at that time.
    var shares: [Reading.ID: Int] = [:]
    /// The devices whose future energy was promised.
    var devices: [String] = []
    /// The Wh of each invoice.
    var invoices: [Int] = []
    /// The time of each invoice for future energy.
    var invoiceTimes: [Date] = []
    /// In hundredths of a percent, on the invoices that are valid.
    var taxRate = 0
    var wasEverTaxed = false
    /// The cents that the seller has taken off the valid invoices.
    var discount = 0
    /// The day by which a corrected invoice is to be paid.
    var correctedDue: Date?
    /// The cents that went to the seller on the bank's statement; negative for a refund.
    var transfers: [Int] = []
    /// The cents on the statement that the seller has not looked at yet.
    var unnoticed = 0
    var hasReceipts = false
    /// The time at which it reached its stage.
    var since = Date.distantFuture

    init(from page: ProjectPage, to buyer: String, kilowattHours: Int) {
        (self.page, self.buyer, self.kilowattHours) = (page, buyer, kilowattHours)
        price = page.price
    }

    var seller: String { page.owner }
    var isInEscrow: Bool { stage == .unpaid || stage == .paid }
    var invoicedCents: Int { invoices.map(cents).reduce(0, +) - discount }
    var paidCents: Int { transfers.reduce(0, +) }

    /// With tax. Negative if the seller holds money of the buyer.
    var owedCents: Int {
        let tax = invoices.map { (cents(for: $0) * taxRate + 5_000) / 10_000 }.reduce(0, +)
        return (stage == .cancelled ? 0 : invoicedCents + tax) - paidCents
    }

    /// The day on which the seller's promise to wait ends, or the request lapses.
    var deadline: Date? {
        switch stage {
        case .requested, .accepting, .unpaid, .forward: since.startOfDay + 30 * .day
        case .paid: since.startOfDay + 90 * .day
        case .delivered, .cancelled: nil
        }
    }

    func cents(for wattHours: Int) -> Int { (wattHours * price + 500_000) / 1_000_000 }
}
