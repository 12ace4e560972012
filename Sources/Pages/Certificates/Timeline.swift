import Catalogue
import Ledger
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

    init(_ records: [ProvenanceRecord]) {
        self.records = records
        var events: [Event] = []
        let steps = records.flatMap(\.steps).sorted {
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
        var items = generation
        let half = Timeline.maximumEvents / 2
        for (index, event) in events.enumerated() {
            let isLeftOut = index >= half && index < events.count - half
            if isLeftOut, events.count > Timeline.maximumEvents {
                if index == half {
                    let rest = events.count - Timeline.maximumEvents
                    items += "<li>and \(grouped: UInt64(rest)) more events</li>\n"
                }
                continue
            }
            items += try await item(event, &names)
        }
        guard !items.isEmpty else { return .empty }
        return "<ol class=\"life\">\n\(items)</ol>\n"
    }

    /// When the energy was generated.
    private var generation: HTML {
        let sources = records.flatMap(\.sources)
        // Dates of some of the readings would pass for those of all.
        guard records.allSatisfy({ $0.truncation.isDisjoint(with: [.sources, .history]) }),
            let start = sources.map(\.read.start).min(), let end = sources.map(\.read.end).max()
        else { return .empty }
        let energy = sources.reduce(UInt64(0)) { $0 + $1.share.rawValue }
        let devices = Set(sources.map(\.device))
        var by: HTML = "\(Digits.count(UInt64(devices.count), "device", "devices"))"
        if let only = devices.first, devices.count == 1 { by = "device \(HTML.link(only))" }
        if records.contains(where: \.hasDerivedEnergy) {
            by += ", with energy derived from payments"
        }
        return HTML.event(
            .sun, .empty, "<strong>Generated</strong> by \(by)",
            "\(Words.energy(energy)) \(Words.during(from: start, to: end))", HTML.date(start))
    }

    private func item(_ event: Event, _ names: inout AccountNames) async throws -> HTML {
        let step = event.step
        let owner = try await names.link(step.to)
        let energy = Words.energy(event.count * WattHours.perDREC)
        let entry = HTML.link("/entries/\(step.entry.rawValue)", "entry \(step.entry.rawValue)")
        let more: HTML = "\(energy) · \(entry)"
        func told(
            _ sentence: HTML, _ icon: Icon, _ tone: HTML = .empty, _ lead: HTML = .empty
        ) -> HTML {
            HTML.event(icon, tone, sentence, lead + more, HTML.date(step.time))
        }
        switch step.kind {
        case .mint: return told("<strong>Certified</strong> for \(owner)", .check)
        case .moved(.trade), .moved(.sell):
            var from = HTML.empty
            if let account = step.from { from = " by \(try await names.link(account))" }
            let what: HTML = step.kind == .moved(.sell) ? "Sold" : "Transferred"
            return told("<strong>\(what)</strong>\(from) to \(owner)", .transfer)
        case .moved(.redeem):
            let use = records.flatMap(\.redemptions).first { $0.entry == step.entry }
            let whose = use.map { HTML(user: $0.value.beneficiary) } ?? owner
            let purpose = use.map { "“\(user: $0.value.purpose)” · " as HTML } ?? .empty
            return told("<strong>Used</strong> by \(whose)", .document, "spent", purpose)
        case .moved(.release):
            let label = ProtoLotsAction.release.label
            return told("<strong>\(label)</strong>, and back with \(owner)", .transfer)
        case .moved(.retire) where step.account != step.to:
            let registrar = try await names.link(step.account)
            return told("<strong>Retired</strong> at \(registrar) for \(owner)", .cross, "waiting")
        case .moved(let action):
            let sentence: HTML = "<strong>\(action.label)</strong> by \(owner)"
            return action == .retire ? told(sentence, .cross, "waiting") : told(sentence, .transfer)
        }
    }
}
