import Foundation
import Ledger
import Mutations
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// Two honest reviewers recall D1, an invented plant of A3, whose D3 is real. Between their steps,
/// the producer and its friends sign whatever the ledger takes.
struct AdversaryStory {
    enum Fault {
        case recallStopped, stockLost, readingsWithdrawn, deviceLost, inventedEnergyIssued,
            debtWrong, notRestored, ownCaseDismissed
    }

    /// The bribed auditor has approved both plants.
    private static let bribed = Party(account: 9, keys: ["bribed"])
    private static let accomplices = [
        Party.developer, .developer, .developer, .aggregator, .buyer, bribed,
    ]

    private var ledger: LedgerHarness
    private var draw: ActionDraw
    private var submissions: [AppliedTransaction] = []
    private var series = SeriesID(project: PoolID(0), vintage: 2023)
    private var recall: UInt64 = 0
    private var isConfirmed = false
    private var nextDay = 10
    private(set) var faults: Set<Fault> = []
    private(set) var accepted: Set<ActionName> = []

    /// Of 300 false D-RECs, the buyer holds 100, a friend 50, and 40 are in escrow.
    init(rules: UInt64) throws {
        draw = try ActionDraw()
        ledger = try .production { $0.rules = rules }
        ledger.isAudited = false
        try ledger.apply(
            SampleNetwork.registration("bribed", .auditor), as: 1, by: "initiative", "bribed")
        let papers = try ledger.perform(SampleNetwork.commit(.evidence, to: [9]), by: .developer)
        for device in [UInt64(1), 3] {
            try ledger.perform(
                SampleNetwork.approval(papers, of: device...device, from: "2020-01-01"),
                by: Self.bribed)
            submissions.append(try ledger.submit(march(1...3, of: device, 100_000)))
        }
        series = try #require(submissions[0].placements.first).series
        try ledger.perform(SampleNetwork.trade([range(1, 100)], to: 5), by: .developer)
        try ledger.perform(SampleNetwork.trade([range(101, 150)], to: 4), by: .developer)
        let request = try ledger.perform(SampleNetwork.commit(.request, to: [3]), by: .buyer)
        let sale = try ledger.perform(
            SampleNetwork.openSale(
                request, [range(151, 190)], to: 5, payBy: ledger.now.rawValue + 9 * secondsPerDay),
            by: .developer)
        let document = try ledger.perform(SampleNetwork.commit(.case, to: [3, 9]), by: .auditor)
        recall = try ledger.perform(
            SampleNetwork.openRecall([range(1, 300)], of: 3, case: document), by: .auditor)
        try ledger.seal()
        try learn(papers: papers, case: document, sale: sale)
    }

    private mutating func learn(papers: UInt64, case document: UInt64, sale: UInt64) throws {
        let now = ledger.now.rawValue
        let numbers: [[String]: [UInt64]] = [
            ["account", "to", "buyer", "delegate", "readers", "attestor"]: [3, 4, 5, 7, 8, 9],
            ["client"]: [0, 3], ["former"]: [0, 1, 2], ["sponsor"]: [0, 4, 9],
            ["holder"]: [4, 5], ["producer", "owner"]: [3],
            ["device", "devices"]: [1, 3], ["recall"]: [recall], ["sale"]: [sale],
            ["document"]: [papers, document], ["roles"]: [0, 2, 4, 8, 16],
            ["project"]: [series.project.rawValue], ["vintage"]: [2023],
            ["period_start", "from"]: [now],
            ["period_end", "until", "pay_by"]: [now + 50 * secondsPerDay],
        ]
        for (names, values) in numbers {
            for name in names { draw.known[name] = values.map { "\($0)" } }
        }
        draw.known["Range"] = try [1, 51, 101, 141, 201, 291, 301, 401, 501, 591].map {
            try range($0, $0 + 9).jsonString()
        }
        draw.known["DeviceRange"] = [#"{"first":1,"last":1}"#, #"{"first":3,"last":3}"#]
        draw.known["string"] = [#""KEN""#]
        let commitment = try #require(try ledger.state.document(LogIndex(papers))).commitment
        draw.known["bytes"] = [#""""#, "\"\(commitment.base64EncodedString())\""]
        var details = try #require(try ledger.state.lastRevision(of: DeviceID(1))).value.details
        details.latitudeE2 += 50
        draw.known["DeviceDetails"] = [try details.jsonString()]
    }

    mutating func play(seed: UInt64) throws {
        draw.dice = SmallRandom(seed: seed)
        let judgeHolds = seed.isMultiple(of: 4)
        if judgeHolds {
            try ledger.perform(SampleNetwork.trade([range(100, 100)], to: 1), by: .buyer)
        }
        try resist()
        try ledger.advance(draw.dice.below(7 * secondsPerDay))
        try resist()
        // The bribed auditor may have been quicker.
        _ = try? ledger.perform(SampleNetwork.recall(.confirm, recall), by: .metering)
        isConfirmed = true
        guard try lots().filter({ $0.last <= 300 }).allSatisfy({ $0.recall > 0 }) else {
            faults.insert(.recallStopped)
            return
        }
        try resist()
        if judgeHolds,
            (try? ledger.perform(SampleNetwork.recall(.dismiss, recall), by: .initiative)) != nil
        {
            faults.insert(.ownCaseDismissed)
            return
        }
        if draw.pick([true, false, false]), !judgeHolds { return try dismiss() }
        _ = try? ledger.perform(SampleNetwork.recall(.uphold, recall), by: .initiative)
        try ledger.advance(31 * secondsPerDay)
        try resist()
    }

    /// After the bribed auditor's own seven days, nothing of the recall may be left.
    private mutating func dismiss() throws {
        try ledger.perform(SampleNetwork.recall(.dismiss, recall), by: .initiative)
        try ledger.advance(7 * secondsPerDay)
        for lot in try lots() where lot.status == .active {
            let owner = try #require(
                (Self.accomplices + [.auditor, .metering]).first { $0.account == lot.owner })
            let moves =
                (try? ledger.perform(
                    SampleNetwork.trade([range(lot.last, lot.last)], to: 6), by: owner)) != nil
            if moves != (lot.replacedBy == 0) { faults.insert(.notRestored) }
        }
    }

    /// Draws from all actions, and those about the recall and the sale more often.
    private mutating func resist() throws {
        let names =
            ActionName.allCases
            + Array(
                repeating: [ActionName.recall, .recall, .recall, .settleSale, .reviewDocument],
                count: 4
            ).joined()
        var before = try holdings()
        for _ in names {
            let name = draw.pick(names)
            let earlier = draw.pick(submissions)
            draw.known["entry"] = ["\(earlier.index.rawValue)"]
            draw.known["evidence"] = draw.known["entry"]
            let action = try draw.action(name)
            try #require(action != nil, "\(name) is not in the schema")
            let party = draw.pick(Self.accomplices)
            let bytes = ledger.signed(
                ledger.body(action, as: party.account), by: party.keys,
                reads: rows(for: name, after: earlier))
            do {
                try check(ledger.apply(bytes: bytes), since: before)
                accepted.insert(name)
                before = try holdings()
            } catch is Refusal {
                continue
            }
        }
    }

    private mutating func rows(for name: ActionName, after earlier: AppliedTransaction) -> [ReadRow]
    {
        if [.withdrawReads, .mint].contains(name) { return earlier.recorded }
        guard [.submitReads, .submitEvidence].contains(name) else { return [] }
        nextDay = min(nextDay + 1, 31)
        return march(nextDay...nextDay, of: draw.pick([1, 3]), 50_000)
    }

    private mutating func check(
        _ applied: AppliedTransaction, since before: (stock: UInt64, owed: UInt64)
    ) throws {
        let body = applied.transaction.body
        if case .submitReads = body.action { submissions.append(applied) }
        if !applied.placements.isEmpty, applied.transaction.reads.first?.device == DeviceID(1) {
            faults.insert(.inventedEnergyIssued)
        }
        let after = try holdings()
        if try ledger.owed(for: recall) != after.owed { faults.insert(.debtWrong) }
        guard !isConfirmed || before.owed > 0 else { return }
        if after.stock + body.recall.replacements.kilowattHours < before.stock {
            faults.insert(.stockLost)
        }
        if !applied.withdrawals.isEmpty { faults.insert(.readingsWithdrawn) }
        if body.closeDevice.device > 0 { faults.insert(.deviceLost) }
    }

    /// The producer's active kWh, and the false ones that others have or have paid for.
    private func holdings() throws -> (stock: UInt64, owed: UInt64) {
        var sums: (stock: UInt64, owed: UInt64) = (0, 0)
        var previous: UInt64 = 0
        for lot in try lots() {
            defer { previous = lot.last }
            if lot.owner == 3, lot.status == .active { sums.stock += lot.last - previous }
            let entry = LogIndex(lot.entry)
            let isPaid =
                try ledger.state.message(ProtoSaleValue.self, for: .sale(entry))?.status == .paid
            let isGivenUp =
                try ledger.state.message(ProtoRetirementValue.self, for: .retirement(entry))?.reason
                == .correction
            if lot.recall == recall, lot.replacedBy == 0, !isGivenUp, lot.owner != 3 || isPaid {
                sums.owed += lot.last - previous
            }
        }
        return sums
    }

    private func lots() throws -> [ProtoLotValue] {
        var found: [ProtoLotValue] = []
        while let lot = try ledger.state.lot(
            holding: DRECSerial((found.last?.last ?? 0) + 1), of: series)
        { found.append(lot.value) }
        return found
    }

    private func range(_ first: UInt64, _ last: UInt64) -> ProtoRange {
        var range = serials(first, last)
        range.project = series.project.rawValue
        return range
    }
}
