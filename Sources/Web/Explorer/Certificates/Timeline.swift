import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// What happened to some D-RECs, in the order of time.
///
/// Days are those of UTC, with the exact time behind them.
struct Timeline {
    /// Events that are told; beyond, the first and the last ones.
    static let maximumEvents = 40

    /// What one entry did for one owner, and to how much.
    private struct Event {
        let step: ProvenanceStep
        var count: UInt64
    }

    private let records: [ProvenanceRecord]
    private let events: [Event]
    private let recalls: [RecallRecord]

    init(_ records: [ProvenanceRecord], recalls: [RecallRecord] = []) {
        self.recalls = recalls
        self.records = records
        var events: [Event] = []
        // A cancellation has an item of its own, with the numbers.
        let cancelling = Set(records.flatMap(\.cancellations).map(\.entry))
        let steps = records.flatMap(\.steps).filter { !cancelling.contains($0.entry) }.sorted {
            ($0.entry, $0.to, $0.range) < ($1.entry, $1.to, $1.range)
        }
        for step in steps {
            if let last = events.last, last.step.entry == step.entry, last.step.to == step.to,
                last.step.kind == step.kind, last.step.from == step.from
            {
                events[events.count - 1].count += step.range.count
            } else {
                events.append(Event(step: step, count: step.range.count))
            }
        }
        self.events = events
    }

    /// Nothing where neither reads nor steps are known.
    func list(names: inout AccountNames) async throws -> HTML {
        var items = generation + freezes.map(Timeline.generation).joined(by: .empty)
        var lapses = self.lapses[...]
        let half = Timeline.maximumEvents / 2
        for (index, event) in events.enumerated() {
            while let lapse = lapses.first, lapse.entry <= event.step.entry {
                items += lapse.item
                lapses.removeFirst()
            }
            let isLeftOut = index >= half && index < events.count - half
            if isLeftOut, events.count > Timeline.maximumEvents {
                if index == half {
                    let rest = events.count - Timeline.maximumEvents
                    let more = tr(
                        "and {count} more event", plural: "and {count} more events", count: rest)
                    items += "<li>\(more)</li>\n"
                }
                continue
            }
            items += try await item(event, &names)
        }
        for lapse in lapses { items += lapse.item }
        // Recalled D-RECs do not move, so their recall comes last.
        for recall in recalls {
            let sentence: HTML = tr(
                "<b>Recalled</b> by {opener} and {confirmer}",
                [
                    "opener": try await names.link(AccountID(recall.value.opener)),
                    "confirmer": try await names.link(AccountID(recall.value.confirmer)),
                ])
            let link: HTML = .link("/recalls/\(recall.entry.rawValue)", HTML(recall.status.phrase))
            items += HTML.event(
                .cross, "bad", sentence, link, HTML.date(Timestamp(recall.value.marked)))
        }
        guard !items.isEmpty else { return .empty }
        return "<ol class=\"life\">\n\(items)</ol>\n"
    }

    private var freezes: [FreezeRecord] { records.flatMap(\.freezes) }

    /// Freezes and cancellations, which need not move any lot, in the order of their entries.
    private var lapses: [(entry: LogIndex, item: HTML)] {
        let frozen = freezes.map { freeze in
            let more: HTML = """
                \(Words.energy(freeze.wattHours)) · \(HTML.entry(freeze.entry)) · \
                \(freeze.outlook)
                """
            let sentence =
                switch freeze.cause {
                case .revoked:
                    tr("<b>Frozen</b> because an attestation of its readings was revoked")
                case .corrected: tr("<b>Frozen</b> because its readings were corrected")
                }
            return (freeze.entry, HTML.event(.cross, "bad", sentence, more, HTML.date(freeze.time)))
        }
        // Several ranges of a statement may lie in one EAC.
        var seen: [LogIndex: Set<DRECRange>] = [:]
        let cancelled = records.flatMap(\.cancellations)
            .filter { seen[$0.entry, default: []].insert($0.range).inserted }.map { one in
                let numbers = Words.serials(one.numbers)
                let sentence =
                    one.block.isEmpty
                    ? tr("<b>Cancelled</b> by the registry: {numbers}", ["numbers": numbers])
                    : tr(
                        "<b>Cancelled</b> by the registry: {numbers} of block {block}",
                        ["numbers": numbers, "block": HTML(user: one.block)])
                let more: HTML = "\(one.range.shortName) · \(HTML.entry(one.entry))"
                return (
                    one.entry, HTML.event(.cross, "waiting", sentence, more, HTML.date(one.time))
                )
            }
        return (frozen + cancelled).sorted { $0.0 < $1.0 }
    }

    private static func name(_ devices: some Collection<DeviceID>) -> HTML {
        if let only = devices.first, devices.count == 1 {
            return tr("device {id}", ["id": HTML.link(only)])
        }
        return Words.devices(devices.count)
    }

    /// The origin that frozen energy had. It is only reported, since its evidence is gone.
    private static func generation(of freeze: FreezeRecord) -> HTML {
        let number = freeze.verification.rawValue
        let readings = HTML.link(
            "/verifications/\(number)", tr("readings {number}", ["number": String(number)]))
        let energy = Words.energy(freeze.wattHours)
        guard let period = freeze.period else {
            return HTML.event(
                .sun, .empty, tr("<b>Reported</b> in {readings}", ["readings": readings]),
                "\(energy)", .empty)
        }
        let days = Words.during(from: period.lowerBound, to: period.upperBound)
        return HTML.event(
            .sun, .empty, tr("<b>Reported</b> for {devices}", ["devices": name(freeze.devices)]),
            "\(energy) \(days) · \(readings)", HTML.date(period.lowerBound))
    }

    /// When the valid energy was generated.
    private var generation: HTML {
        let sources = records.flatMap(\.sources)
        // Dates of some of the readings would pass for those of all.
        guard records.allSatisfy({ $0.truncation.isDisjoint(with: [.sources, .history]) }),
            let start = sources.map(\.read.start).min(), let end = sources.map(\.read.end).max()
        else { return .empty }
        let energy = sources.reduce(UInt64(0)) { $0 + $1.share.rawValue }
        let devices = Timeline.name(Set(sources.map(\.device)))
        let sentence =
            records.contains(where: \.hasDerivedEnergy)
            ? tr(
                "<b>Generated</b> by {devices}, with energy derived from payments",
                ["devices": devices]) : tr("<b>Generated</b> by {devices}", ["devices": devices])
        return HTML.event(
            .sun, .empty, sentence,
            "\(Words.energy(energy)) \(Words.during(from: start, to: end))", HTML.date(start))
    }

    private func withdrawal(_ step: ProvenanceStep, by owner: HTML) -> HTML {
        let parts = records.flatMap(\.lots).filter { $0.entry == step.entry }.flatMap(
            \.standing.parts)
        return parts.worst == .withdrawn
            ? tr("<b>Withdrawn as a correction</b> by {owner}", ["owner": owner])
            : tr("<b>Written off</b> by {owner}", ["owner": owner])
    }

    private func item(_ event: Event, _ names: inout AccountNames) async throws -> HTML {
        let step = event.step
        let owner = try await names.link(step.to)
        let energy = Words.energy(event.count * WattHours.perDREC)
        let more: HTML = "\(energy) · \(HTML.entry(step.entry))"
        func line(
            _ sentence: HTML, _ icon: Icon, _ tone: HTML = .empty, _ lead: HTML = .empty
        ) -> HTML {
            HTML.event(icon, tone, sentence, lead + more, HTML.date(step.time))
        }
        switch step.kind {
        case .mint: return line(tr("<b>Issued</b> to {owner}", ["owner": owner]), .check)
        case .moved(.trade):
            let sender = try await names.link(step.from ?? step.account)
            return line(
                tr(
                    "<b>Transferred</b> by {sender} to {owner}",
                    ["sender": sender, "owner": owner]),
                .transfer)
        case .moved(.replace):
            let producer = try await names.link(step.from ?? step.account)
            return line(
                tr(
                    "<b>Given</b> by {producer} to {owner}, to replace recalled certificates",
                    ["producer": producer, "owner": owner]), .transfer)
        case .moved(.sell), .moved(.deliver):
            let seller = try await names.link(step.from ?? step.account)
            return line(
                tr("<b>Sold</b> by {seller} to {owner}", ["seller": seller, "owner": owner]),
                .transfer)
        case .moved(.redeem):
            let use = records.flatMap(\.redemptions).first { $0.entry == step.entry }
            let whose = use.map { HTML(user: $0.value.beneficiary) } ?? owner
            let purpose = use.map { "“\(HTML.purpose($0.value.purpose))” · " as HTML } ?? .empty
            return line(
                tr("<b>Redeemed</b> for {beneficiary}", ["beneficiary": whose]), .document, "spent",
                purpose)
        case .moved(.release):
            let label =
                records.first { $0.range.intersection(step.range) != nil }?.label(of: step)
                ?? step.kind.label
            return line(
                tr("<b>{outcome}</b>, and back with {owner}", ["outcome": label, "owner": owner]),
                .transfer)
        case .moved(.retire) where step.account != step.to:
            let registrar = try await names.link(step.account)
            return line(
                tr(
                    "<b>Retired</b> at {registrar} for {owner}",
                    ["registrar": registrar, "owner": owner]), .cross, "waiting")
        case .moved(.retire):
            return line(withdrawal(step, by: owner), .cross, "waiting")
        case .moved(let action): return line(Self.statusChange(action, by: owner), .transfer)
        }
    }

    /// A step after which the D-RECs are unspent and with the same owner.
    private static func statusChange(_ action: ProtoLotsAction, by owner: HTML) -> HTML {
        switch action {
        case .offer: tr("<b>Offered</b> by {owner}", ["owner": owner])
        case .withdrawOffer: tr("<b>Taken off the market</b> by {owner}", ["owner": owner])
        case .request: tr("<b>Requested from a registry</b> by {owner}", ["owner": owner])
        case .escrow: tr("<b>Put into escrow</b> by {owner}", ["owner": owner])
        case .cancelSale: tr("<b>Sale cancelled</b>, and back with {owner}", ["owner": owner])
        default: tr("<b>Moved</b> by {owner}", ["owner": owner])
        }
    }
}
