import Catalogue
import Gateway
import Ledger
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
        case .changeKeys, .changeDelegation, .takeOver, .commitProfile: false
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
                "\(user: value.beneficiary) used \(grouped: record.count) kWh")
                + (fault.isEmpty ? .empty : " \(fault)"),
            """
            from \(try await origin(of: value.ranges)) · for \(record.days) · statement \(number)
            """, value.time)
    }

    /// The countries in which D-RECs were generated.
    private func origin(of ranges: [ProtoRange]) async throws -> String {
        let projects = Set(ranges.map(\.project)).sorted()
        guard projects.count <= 5 else { return "\(projects.count) projects" }
        var countries: [String] = []
        for project in projects {
            let country = try await gateway.project(ProjectID(project))?.value.country ?? ""
            let name = CountryNames.name(of: country)
            if !countries.contains(name) { countries.append(name) }
        }
        return Words.list(countries)
    }

    mutating func entry(_ record: TransactionRecord) async throws -> HTML {
        let (icon, sentence, energy) = try await told(record)
        let place: HTML = "entry \(record.index.rawValue)"
        return ActivityFeed.item(
            icon, icon == .document ? "spent" : .empty,
            HTML.link("/entries/\(record.index.rawValue)", sentence),
            energy.isEmpty ? place : "\(energy) · \(place)", record.receipt.time)
    }

    /// What an entry did, in a sentence, and how much energy it reported.
    mutating func told(
        _ record: TransactionRecord
    ) async throws -> (icon: Icon, sentence: HTML, energy: HTML) {
        let account = AccountID(record.body.account)
        let who = try await names.plain(account)
        var icon = Icon.scales
        let deed = record.body.action?.described.past ?? "did something"
        var sentence: HTML = "\(who) \(deed)"
        var energy = HTML.empty
        for event in record.receipt.events {
            switch event.event {
            case .readsAccepted(let accepted):
                icon = .sun
                let number = UInt64(accepted.count)
                let count =
                    record.body.channel == .paymentEvent
                    ? "energy derived from " + Digits.count(number, "payment", "payments")
                    : Digits.count(number, "meter read", "meter reads")
                sentence = "\(who) reported \(count)"
                energy = "\(grouped: accepted.wattHours / WattHours.perDREC) kWh"
            case .lotsMoved(let moved): (icon, sentence) = try await lots(moved, record, who)
            case .accountRegistered(let registered):
                icon = .people
                sentence = "\(try await names.plain(AccountID(registered.account))) joined"
            case .devicesRegistered(let registered):
                icon = .device
                let count = Digits.count(UInt64(registered.count), "device", "devices")
                sentence = "\(who) registered \(count)"
            case .certificatesMoved(let moved) where moved.status == .cancelled:
                let count = (moved.last &- moved.first &+ 1).counted("official certificate")
                (icon, sentence) = (.cross, "\(who) cancelled \(count)")
            case .energyIssued(let issued):
                guard let owner = issued.issues.first?.owner else { continue }
                icon = .sun
                let sum = issued.issues.reduce(UInt64(0)) { $0 &+ $1.length }
                sentence = """
                    \(Words.about(sum)) of \(try await names.plain(AccountID(owner))) were certified
                    """
            case .unitsMoved(let moved):
                icon = .transfer
                let amount: HTML = "\(decimal: moved.micro.millionth) EDM"
                let whom = try await names.plain(AccountID(moved.to))
                sentence =
                    moved.from > 0
                    ? "\(who) sent \(amount) to \(whom)" : "\(who) created \(amount)"
            default: continue
            }
        }
        if case .setAttestor(let action) = record.body.action {
            sentence = try await attestor(action, who)
        }
        return (icon, sentence, energy)
    }

    private mutating func attestor(_ action: ProtoSetAttestor, _ who: HTML) async throws -> HTML {
        let whom = try await names.plain(AccountID(action.account))
        return action.banned
            ? "\(who) banned \(whom) from vouching for readings"
            : "\(who) let \(whom) vouch for readings"
    }

    /// What became of certificates.
    private mutating func lots(
        _ moved: ProtoLotsMoved, _ record: TransactionRecord, _ who: HTML
    ) async throws -> (icon: Icon, sentence: HTML) {
        // What is left of a lot is among the new ones too, with the status that it had.
        let (action, before) = (moved.action, Set(moved.consumed.map(\.status)))
        let count = moved.created.filter { !before.contains($0.status) }.map(\.range).kilowattHours
        switch action {
        case .trade:
            let count = record.body.trade.ranges.kilowattHours
            let whom = try await names.plain(AccountID(record.body.trade.to))
            return (.transfer, "\(who) transferred \(grouped: count) kWh to \(whom)")
        case .sell: return (.transfer, "\(who) bought \(grouped: count) kWh")
        case .redeem:
            return (
                .document, "\(who) used \(grouped: count) kWh\(try await whom(record))"
            )
        case .retire: return (.cross, "\(who) retired \(grouped: count) kWh")
        case .offer: return (.transfer, "\(who) offered \(grouped: count) kWh for sale")
        case .withdrawOffer: return (.transfer, "\(who) took \(grouped: count) kWh off the market")
        case .request:
            return (.transfer, "\(who) requested official certificates for \(grouped: count) kWh")
        case .release:
            return (.transfer, "\(who) refused official certificates for \(grouped: count) kWh")
        case .unspecified, .UNRECOGNIZED: return (.transfer, "\(who) moved \(grouped: count) kWh")
        }
    }

    /// Whom a use is for, so that it is seen to be the one of the statement.
    private mutating func whom(_ record: TransactionRecord) async throws -> HTML {
        guard case .redeem(let action) = record.body.action else { return .empty }
        // Mostly a company uses them for itself.
        let own = try await names.name(AccountID(record.body.account))
        guard action.beneficiary != own else { return .empty }
        return " for \(user: action.beneficiary)"
    }
}
