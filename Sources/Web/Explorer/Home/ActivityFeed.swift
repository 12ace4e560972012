import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// What was done lately, a sentence each: who, what and how much.
struct ActivityFeed {
    private let gateway: any LedgerGateway
    var names: AccountNames

    init(_ gateway: any LedgerGateway) {
        self.gateway = gateway
        names = AccountNames(gateway)
    }

    /// Whether visitors want to know of it: keys and who may use them change all the time.
    static func isNews(_ record: TransactionRecord) -> Bool {
        switch record.body.action {
        case .changeKeys, .changeDelegation, .takeOver, .commitProfile, .endRound: false
        default: true
        }
    }

    private static func item(
        _ icon: Icon, _ tone: HTML, _ sentence: HTML, _ more: HTML, _ time: UInt64
    ) -> HTML {
        HTML.event(
            icon, tone, "<strong>\(sentence)</strong>", more, HTML.ago(Timestamp(time)))
    }

    func use(_ record: RedemptionRecord) async throws -> HTML {
        let value = record.value
        let number = record.entry.rawValue
        let fault = HTML.faultBadge(record.parts)
        return ActivityFeed.item(
            .document, fault.isEmpty ? "spent" : "bad",
            HTML.link(
                "/redemptions/\(number)",
                tr(
                    "{who} redeemed {amount} kWh",
                    ["who": record.claim, "amount": record.count]))
                + (fault.isEmpty ? .empty : " \(fault)"),
            tr(
                "Origin: {countries} · for {days} · statement {number}",
                [
                    "countries": try await origin(of: value.ranges), "days": record.days,
                    "number": String(number),
                ]), value.time)
    }

    /// The countries in which D-RECs were generated.
    private func origin(of ranges: [ProtoRange]) async throws -> String {
        let projects = Set(ranges.map(\.project)).sorted()
        guard projects.count <= 5 else {
            return PoolRecord.list.count(UInt64(projects.count)).localized
        }
        var countries: [String] = []
        for project in projects {
            let country = try await gateway.project(PoolID(project))?.value.country ?? ""
            if !countries.contains(country) { countries.append(country) }
        }
        return Words.countries(countries)
    }

    mutating func entry(_ record: TransactionRecord) async throws -> HTML {
        let (icon, sentence, energy) = try await summary(record)
        let place = tr("entry {number}", ["number": String(record.index.rawValue)])
        return ActivityFeed.item(
            icon, icon == .document ? "spent" : .empty,
            HTML.link("/entries/\(record.index.rawValue)", sentence),
            energy.isEmpty ? place : "\(energy) · \(place)", record.receipt.time)
    }

    /// What an entry did, in a sentence, and how much energy it reported.
    mutating func summary(
        _ record: TransactionRecord
    ) async throws -> (icon: Icon, sentence: HTML, energy: HTML) {
        let account = AccountID(record.body.account)
        let who = try await names.plain(account)
        if let sentence = Self.proposal(record, who) { return (.scales, sentence, .empty) }
        var icon = Icon.scales
        let action = record.body.action?.described.sentence ?? Phrase("{who} signed a transaction")
        var sentence = HTML(action, ["who": who])
        var energy = HTML.empty
        for event in record.receipt.events {
            switch event.event {
            case .readsAccepted(let accepted):
                icon = .sun
                sentence = readings(accepted.count, through: record.body.channel, who)
                energy = "\(grouped: accepted.wattHours / WattHours.perDREC) kWh"
            case .recallChanged(let change):
                icon = .cross
                sentence = tr("{who}: {step}", ["who": who, "step": HTML(change.step.phrase)])
                energy = "\(grouped: change.ranges.kilowattHours) kWh"
            case .lotsMoved(let moved): (icon, sentence) = try await lots(moved, record, who)
            case .accountRegistered(let registered):
                icon = .people
                sentence = tr(
                    "{who} joined", ["who": try await names.plain(AccountID(registered.account))])
            case .devicesRegistered(let registered):
                icon = .device
                sentence = tr(
                    "{who} registered {count} device", plural: "{who} registered {count} devices",
                    count: registered.count, ["who": who])
            case .certificatesMoved(let moved) where moved.status == .cancelled:
                icon = .cross
                sentence = tr(
                    "{who} cancelled {count} registry certificate",
                    plural: "{who} cancelled {count} registry certificates",
                    count: moved.last &- moved.first &+ 1, ["who": who])
            case .energyIssued(let issued):
                guard let owner = issued.issues.first?.owner else { continue }
                icon = .sun
                let sum = issued.issues.reduce(UInt64(0)) { $0 &+ $1.length }
                sentence = tr(
                    "{energy} were issued to {owner}",
                    ["energy": Words.about(sum), "owner": try await names.plain(AccountID(owner))])
            case .unitsMoved(let moved):
                icon = .transfer
                sentence = try await payment(moved, who)
            default: continue
            }
        }
        if case .setAttestor(let action) = record.body.action {
            sentence = try await attestor(action, who)
        }
        return (icon, sentence, energy)
    }

    /// Nil unless the entry makes a proposal or carries one out: its action then is not its own.
    private static func proposal(_ record: TransactionRecord, _ who: HTML) -> HTML? {
        if record.receipt.proposal != nil, let title = record.body.action?.proposalTitle {
            return tr("{who} proposed: {subject}", ["who": who, "subject": HTML(title)])
        }
        return record.receipt.events.map(\.proposalChanged).first { $0.status == .carriedOut }.map {
            tr("Proposal {number} is carried out.", ["number": LogIndex($0.proposal).description])
        }
    }

    private func readings(_ count: UInt32, through channel: ProtoChannel, _ who: HTML) -> HTML {
        channel == .paymentEvent
            ? tr(
                "{who} reported energy derived from {count} payment",
                plural: "{who} reported energy derived from {count} payments", count: count,
                ["who": who])
            : tr(
                "{who} reported {count} meter reading",
                plural: "{who} reported {count} meter readings", count: count, ["who": who])
    }

    private mutating func payment(_ moved: ProtoUnitsMoved, _ who: HTML) async throws -> HTML {
        let amount = Words.money(moved.micro)
        guard moved.from > 0 else {
            return tr("{who} created {amount}", ["who": who, "amount": amount])
        }
        let recipient = try await names.plain(AccountID(moved.to))
        return tr(
            "{who} sent {amount} to {recipient}",
            ["who": who, "amount": amount, "recipient": recipient])
    }

    private mutating func attestor(_ action: ProtoSetAttestor, _ who: HTML) async throws -> HTML {
        let whom = try await names.plain(AccountID(action.account))
        return action.banned
            ? tr("{who} banned {attestor} from attesting readings", ["who": who, "attestor": whom])
            : tr("{who} listed {attestor} as an attestor", ["who": who, "attestor": whom])
    }

    /// What became of certificates.
    private mutating func lots(
        _ moved: ProtoLotsMoved, _ record: TransactionRecord, _ who: HTML
    ) async throws -> (icon: Icon, sentence: HTML) {
        // What is left of a lot is among the new ones too, with the status that it had.
        let (action, before) = (moved.action, Set(moved.consumed.map(\.status)))
        let count = moved.created.filter { !before.contains($0.status) }.map(\.range).kilowattHours
        let arguments: KeyValuePairs<String, any SentenceArgument> = ["who": who, "amount": count]
        switch action {
        case .trade:
            let count = record.body.trade.ranges.kilowattHours
            let recipient = try await names.plain(AccountID(record.body.trade.to))
            return (
                .transfer,
                tr(
                    "{who} transferred {amount} kWh to {recipient}",
                    ["who": who, "amount": count, "recipient": recipient])
            )
        case .escrow: return (.transfer, tr("{who} put {amount} kWh into escrow", arguments))
        case .deliver: return (.transfer, tr("{who} delivered {amount} kWh", arguments))
        case .cancelSale: return (.cross, tr("{who} cancelled a sale of {amount} kWh", arguments))
        case .sell: return (.transfer, tr("{who} bought {amount} kWh", arguments))
        case .redeem:
            guard let beneficiary = try await otherBeneficiary(of: record) else {
                return (.document, tr("{who} redeemed {amount} kWh", arguments))
            }
            return (
                .document,
                tr(
                    "{who} redeemed {amount} kWh for {beneficiary}",
                    ["who": who, "amount": count, "beneficiary": beneficiary])
            )
        case .retire:
            let sentence =
                switch record.body.action {
                case .anchorRetirement: tr("{who} retired {amount} kWh at its registry", arguments)
                case .retire(let retire) where retire.reason != .correction:
                    tr("{who} wrote off {amount} kWh", arguments)
                default: tr("{who} withdrew {amount} kWh as a correction", arguments)
                }
            return (.cross, sentence)
        case .offer: return (.transfer, tr("{who} offered {amount} kWh for sale", arguments))
        case .withdrawOffer:
            return (.transfer, tr("{who} took {amount} kWh off the market", arguments))
        case .request:
            return (
                .transfer, tr("{who} requested registry certificates for {amount} kWh", arguments)
            )
        case .release:
            return (
                .transfer, tr("{who} refused registry certificates for {amount} kWh", arguments)
            )
        // A recall's own event follows, and has the sentence.
        case .mark, .replace, .unspecified, .UNRECOGNIZED:
            return (.transfer, tr("{who} moved {amount} kWh", arguments))
        }
    }

    /// The beneficiary of a redemption; nil if the account redeemed for itself.
    private mutating func otherBeneficiary(of record: TransactionRecord) async throws -> HTML? {
        guard case .redeem(let action) = record.body.action else { return nil }
        let own = try await names.name(AccountID(record.body.account))
        return action.beneficiary == own ? nil : HTML(user: action.beneficiary)
    }
}
