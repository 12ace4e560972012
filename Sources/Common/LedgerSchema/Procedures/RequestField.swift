package import Localization
import Wire

/// A part of a request. A ``Procedure`` uses these names in commands, forms and JSON alike; older
/// requests have their own names in each.
package enum RequestField: String, CaseIterable, Sendable {
    case amount, ranges, vintage, country, offTaker, deviceKind, minGrade
    case recipient, beneficiary, location, purpose, period
    case price, minimumUnits, units, until
    case minimumSize, maximumSize, commissioned, firstDay, lastDay, frequency, answerBy
    case share, schedule, programme, serialNumber, retirementID, day, document
    case sale, seller, page, region, kilowattHours, currency, billing, note, reservation
    case invoice, invoiceNumber, taxRate, address, bank, paymentDays, afterDeposit
    case taxNote, deposit, orderNumber, overpaid
    case name, story, place, peopleServed, goals, devices, spot, forward, minimumOrder
    case removePhotos, consent, files
    case to, subject, thread, replaces, commitment, revoke, from, meters
    case device, reason, owner, takeoverKey, allowRecovery
    case recall, confirmed, ownAttributes, declineOthers, settled, declared
    case inspection, draws, producer, buyer, deadline, outcome, supported
    case irec, irecPrice, tradeAccount, notTraded, facility, attested, certificates, anyYear
    case client, creditAddsUp, addDevices, watts, deviceCount

    /// The field for one of ``OriginFilter/names``.
    package init(originName: String) { self = Self(rawValue: originName) ?? .deviceKind }

    /// The way in which a field is filled in.
    package enum Control: Sendable {
        case line, paragraphs, day
        /// `yes` or `no`.
        case flag
        case choice([Choice])
    }

    package var control: Control {
        switch self {
        case .billing, .note, .address, .bank, .story: .paragraphs
        case .firstDay, .lastDay, .day, .from, .until, .deadline: .day
        case .afterDeposit, .overpaid, .spot, .forward, .consent, .revoke, .allowRecovery, .meters,
            .confirmed, .ownAttributes, .declineOthers, .settled, .irec, .notTraded, .attested,
            .anyYear, .creditAddsUp, .declared:
            .flag
        case .reason: .choice(ProtoSuspensionReason.choices)
        case .minGrade: .choice(ProtoGrade.choices)
        case .outcome: .choice(ProtoVisitOutcome.choices)
        default: .line
        }
    }

    /// The label and the hint of a field that forms show.
    package var texts: (label: Phrase, hint: Phrase?)? {
        switch self {
        case .seller: (Phrase("Seller"), Phrase("A number such as A17, or a name."))
        case .kilowattHours: (Phrase("Quantity, kWh"), nil)
        case .price: (Phrase("Price per MWh"), nil)
        case .currency: (Phrase("Currency"), Phrase("Three letters, such as EUR, USD or KES."))
        case .vintage: (Phrase("Year generated"), nil)
        case .minGrade: (Phrase("Minimum grade"), nil)
        case .firstDay: (Phrase("First day"), Phrase("For future energy only."))
        case .lastDay: (Phrase("Last day"), nil)
        case .billing: (Phrase("Billing details"), Phrase("Name, address and tax number."))
        case .note: (Phrase("Message"), nil)
        case .invoiceNumber: (Phrase("Invoice number"), nil)
        case .orderNumber: (Phrase("Your order number"), Phrase("It appears on the invoice."))
        case .taxNote: (Phrase("Tax note"), Phrase("Such as a reverse charge or an exemption."))
        case .amount: (Phrase("Amount, with tax"), nil)
        case .overpaid: (Phrase("The buyer has paid more than is open"), nil)
        case .deposit: (Phrase("Deposit, with tax"), nil)
        case .day: (Phrase("Day on the bank statement"), nil)
        case .taxRate: (Phrase("Tax rate, %"), nil)
        case .address: (Phrase("Your business details"), Phrase("Name, address and tax number."))
        case .bank: (Phrase("Bank details"), Phrase("The buyer pays you directly."))
        case .paymentDays: (Phrase("Days to pay"), Phrase("From 7 to 59; usually 30."))
        case .afterDeposit: (Phrase("Commit the devices later, after a deposit"), nil)
        case .name: (Phrase("Project name"), nil)
        case .story: (Phrase("Story"), Phrase("Who uses the energy, and what has it changed?"))
        case .place: (Phrase("Area"), Phrase("A county or district, not an address."))
        case .peopleServed: (Phrase("People served"), nil)
        case .devices: (Phrase("Devices"), Phrase("Their numbers, such as D5..9, D12."))
        case .spot: (Phrase("Sell certificates that are already issued"), nil)
        case .forward: (Phrase("Sell future energy"), nil)
        case .minimumOrder: (Phrase("Minimum order, kWh"), nil)
        case .consent:
            (
                Phrase("The people shown have agreed to publication"),
                Phrase(
                    "You can erase the page, but nobody can recall copies that others have made.")
            )
        case .to: (Phrase("Recipient"), Phrase("A number such as A17, or a name."))
        case .subject: (Phrase("Subject"), nil)
        case .device: (Phrase("Device"), nil)
        case .reason: (Phrase("Reason"), Phrase("The public reason."))
        case .owner: (Phrase("Account"), Phrase("A number such as A17, or a name."))
        case .takeoverKey: (Phrase("Public key of the new recovery sheet"), nil)
        default: approvalTexts
        }
    }

    private var approvalTexts: (label: Phrase, hint: Phrase?)? {
        switch self {
        case .from:
            (
                Phrase("First day"),
                Phrase("Earlier readings are not covered. If empty: each device’s registration.")
            )
        case .meters:
            (
                Phrase("I have checked the meters’ keys"),
                Phrase("Each meter must then sign its readings.")
            )
        case .ownAttributes:
            (
                Phrase("The environmental attributes of this energy are ours"),
                Phrase("No lease, power contract or other registry gives them to anybody else.")
            )
        case .client: (Phrase("Client"), Phrase("A number such as A17, or a name."))
        case .creditAddsUp:
            (
                Phrase("Credit adds up"),
                Phrase("A customer who pays early keeps the unused days. This is public.")
            )
        case .declineOthers: (Phrase("Decline the devices that I do not approve"), nil)
        case .settled: (Phrase("The debt is settled, and I waive the replacements"), nil)
        default: inspectionTexts
        }
    }

    private var inspectionTexts: (label: Phrase, hint: Phrase?)? {
        switch self {
        case .draws:
            (
                Phrase("Draws"),
                Phrase("If all are confirmed, 59 give a bound of 5 %, and 299, the default, 1 %.")
            )
        case .producer:
            (Phrase("Only this producer’s energy"), Phrase("A number such as A17, or a name."))
        case .buyer:
            (Phrase("Only this buyer’s certificates"), Phrase("A number such as A17, or a name."))
        case .deadline: (Phrase("Last day for visits"), Phrase("By default in 30 days."))
        case .outcome: (Phrase("Outcome"), nil)
        case .supported:
            (
                Phrase("Supported energy, kWh"),
                Phrase("If it is smaller than reported: what the meter shows for the period.")
            )
        default: registryTexts
        }
    }

    private var registryTexts: (label: Phrase, hint: Phrase?)? {
        switch self {
        case .irec: (Phrase("With I-RECs"), Phrase("In whole MWh."))
        case .irecPrice: (Phrase("Price per MWh with I-RECs"), Phrase("If it differs."))
        case .tradeAccount:
            (
                Phrase("Trade account"),
                Phrase("Its code at the I-REC registry, if you have one. It is public.")
            )
        case .notTraded:
            (
                Phrase("This energy is not traded in electricity markets"),
                Phrase("It is used off grid, or mainly on site.")
            )
        case .facility: (Phrase("Facility at the registry"), Phrase("Its code."))
        case .attested: (Phrase("Attestors check each reading"), nil)
        default: nil
        }
    }

    /// The description in a command's help and in OpenAPI.
    package var help: String {
        let own: String? = Self.programHelp[self]
        let text: String =
            own ?? texts.map { "\($0.label)." + ($0.hint.map { " \($0)" } ?? "") } ?? rawValue
        return switch control {
        case .flag: text + " (yes or no)"
        case .choice(let all):
            text + " One of \(all.compactMap(\.name).joined(separator: ", "))."
        case .line, .paragraphs, .day: text
        }
    }

    private static let programHelp: [RequestField: String] = [
        .declared: "Also issue unapproved energy, as far as the allowance goes. It stays declared.",
        .sale: "The number of a sale, or of one of its documents.",
        .page: "The number of a project page.", .document: "The document's number.",
        .region: "Regions with commas, such as east-africa,south-asia.",
        .country: "Countries with commas.", .deviceKind: "Device types with commas.",
        .offTaker: "Off-takers with commas, such as school,health-facility.",
        .reservation: "The reservation's number.",
        .invoice: "The invoice's document number; by default the latest open one.",
        .invoiceNumber: "The number in your books, which no other invoice or credit note has.",
        .amount: "With tax, in the sale's currency; by default all that is open.",
        .deposit: "Asks for this amount, with tax, in advance of future energy.",
        .day: "The day on the bank statement; by default today.",
        .goals: "Numbers of Sustainable Development Goals, such as 4,7.",
        .removePhotos: "Positions of the photos to remove, such as 1,3.",
        .to: "Up to four accounts, by number or name, with semicolons.",
        .thread: "The number of the document to reply to.",
        .replaces: "The number of the device papers to replace.",
        .commitment: "The commitment of the version that you read; by default the latest.",
        .recall: "The recall's number.",
        .addDevices: "Devices to add to those that the page has.",
        .devices: "Their numbers, such as D5..9,D12, or your own names for them.",
        .certificates: "Whole MWh, such as EAC104-2026-1..4. Several with commas.",
        .programme: "The programme's number; by default that of the I-REC.",
        .inspection: "The inspection's number.",
        .confirmed: "Without it the response only says whose D-RECs would be frozen.",
        .revoke: "Revokes the approval instead.",
        .allowRecovery: "Whether the sponsor and the initiative may propose a takeover key.",
    ]
}
