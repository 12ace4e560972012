import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The recalls and adverse findings that stay on a page until they are void or refuted.
struct BadNews {
    private static let shown: Int = 5

    let gateway: any LedgerGateway

    /// A producer's recalls that are open or in force, of one device or of all.
    func recalls(of producer: UInt64, naming device: DeviceID? = nil, _ names: inout AccountNames)
        async throws -> HTML
    {
        let query: ListQuery<RecallRecord> = .init([.recallProducer: .number(producer)])
        let live: [RecallRecord] = try await all(query).filter {
            $0.isLive && device.map($0.devices.contains) != false
        }
        // Scattered D-RECs need several recalls, which share their case.
        let cases: [[RecallRecord]] = Dictionary(grouping: live.reversed()) {
            [$0.value.terms.document, UInt64($0.status.rawValue)]
        }
        .values.sorted { $0[0].entry > $1[0].entry }
        var notices: HTML = .empty
        for recalls in cases.prefix(Self.shown) { notices += try await notice(recalls, &names) }
        guard cases.count > Self.shown else { return notices }
        return notices
            + .paragraph(
                .link(
                    "/recalls?producer=\(AccountID(producer))", Words.more(cases.count - Self.shown)
                ))
    }

    /// The network's totals, for the list of recalls.
    func totals() async throws -> HTML {
        let recalls: [RecallRecord] = try await all(ListQuery<RecallRecord>()).filter(
            \.status.isInForce)
        guard !recalls.isEmpty else { return .empty }
        return tr(
            """
            On this network <b>{amount} kWh</b> are recalled, and <b>{owed} kWh</b> are still \
            owed.
            """,
            [
                "amount": recalls.flatMap(\.ranges).merged.kilowattHours,
                "owed": recalls.reduce(UInt64(0)) { $0 + $1.owed },
            ])
    }

    private func notice(_ recalls: [RecallRecord], _ names: inout AccountNames) async throws -> HTML
    {
        let first: RecallRecord = recalls[0]
        let owed: UInt64 = recalls.reduce(0) { $0 + $1.owed }
        let values: KeyValuePairs<String, any SentenceArgument> = [
            "amount": recalls.flatMap(\.ranges).kilowattHours, "devices": first.devices.text,
            "name": try await names.plain(AccountID(first.value.opener)),
        ]
        let sentences: [HTML] = [
            first.status == .open
                ? tr("{name} proposes to recall {amount} kWh of {devices}.", values)
                : tr(
                    """
                    <b>{amount} kWh of {devices} are recalled</b> by {name} and a second \
                    reviewer.
                    """,
                    values),
            HTML(first.status.explanation(until: CivilDay(Timestamp(first.value.deadline)))),
            owed > 0 ? tr("The producer still owes {amount} kWh.", ["amount": owed]) : .empty,
            tr(
                "Read <a>recall {number}</a>.", ["number": String(first.entry.rawValue)],
                link: "/recalls/\(first.entry.rawValue)"),
        ]
        return .notice(.sentences(sentences), first.status == .open ? .waiting : .bad)
    }

    /// The latest visit that found each device missing or smaller, unless another has refuted it.
    func findings(about devices: [DeviceID], _ names: inout AccountNames) async throws -> HTML {
        let wanted: Set<UInt64> = .init(devices.map(\.rawValue))
        var adverse: [DeviceID: (outcome: ProtoVisitOutcome, inspection: InspectionRecord)] = [:]
        for inspection in try await all(ListQuery<InspectionRecord>()).reversed()
        where !inspection.isVoid {
            for finding in inspection.value.findings where wanted.contains(finding.device) {
                let id: DeviceID = .init(finding.device)
                if [.missing, .smaller].contains(finding.outcome) {
                    adverse[id] = (finding.outcome, inspection)
                } else if adverse[id] != nil, try await refutes(finding, in: inspection) {
                    adverse[id] = nil
                }
            }
        }
        var notices: HTML = .empty
        for (id, found) in adverse.sorted(by: { $0.key < $1.key }).prefix(Self.shown) {
            let text: HTML = tr(
                "{name} visited {device}: <b>{outcome}</b>.",
                [
                    "name": try await names.plain(AccountID(found.inspection.value.inspector)),
                    "device": id.description, "outcome": HTML(found.outcome.phrase),
                ])
            notices += .notice(
                .sentences([
                    text,
                    .link(
                        "/inspections/\(found.inspection.entry.rawValue)", tr("Read the findings")),
                ]), .bad)
        }
        return notices
            + (adverse.count > Self.shown
                ? .paragraph(Words.more(adverse.count - Self.shown)) : .empty)
    }

    /// The device must have been drawn, and its approver's word is no second opinion.
    private func refutes(_ finding: ProtoInspectionFinding, in inspection: InspectionRecord)
        async throws -> Bool
    {
        guard finding.outcome == .confirmed,
            inspection.value.sample.devices.contains(where: { $0.device == finding.device })
        else { return false }
        return try await gateway.device(DeviceID(finding.device))?.oversight.review?.reviewer
            != inspection.value.inspector
    }

    private func all<Item: Listed>(_ query: ListQuery<Item>) async throws -> [Item] {
        var items: [Item] = []
        var position: Item.Position?
        repeat {
            let page: ListPage<Item, Item.Position> = try await gateway.list(
                query, behind: position, limit: 200)
            items += page.items
            position = page.next
        } while position != nil
        return items
    }
}
