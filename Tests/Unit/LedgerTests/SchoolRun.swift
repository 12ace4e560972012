import Ledger
import Mutations
import Primitives
import SampleNetworks
import Testing
import Wire

/// Random months of a school: each step is taken by the ledger and by both models, which must agree
/// on whether it is done.
struct SchoolRun {
    /// Readings that were sent, and whether their quorum is there.
    private struct Evidence {
        var entry: AppliedTransaction
        var rows: [ReadRow]
        var isAttested = true
        var isCorrected = false
    }

    /// Who trades; the school's D-RECs are the developer's.
    static let people: [(id: UInt64, key: String)] = [
        (Inhabited.developer, "developer"), (Inhabited.buyer, "buyer"),
        (Inhabited.client, "client"),
    ]

    let seed: UInt64
    var ledger: LedgerHarness
    var series = SchoolModel()
    var market: MarketModel
    var random: SmallRandom
    private var evidence: [Evidence] = []
    /// EACs for which the registry has no answer yet.
    var requested: [ClosedRange<Int>] = []

    init(_ ledger: LedgerHarness, _ policy: ProtoRoutePolicy, seed: UInt64) {
        self.ledger = ledger
        self.seed = seed
        market = MarketModel(policy, School.units)
        random = SmallRandom(seed: seed)
    }

    mutating func take(_ step: Int) throws {
        let choice = Int.random(in: 0..<100, using: &random)
        if evidence.isEmpty || choice < 18 { return try submit(step) }
        if choice < 32 { return try turn(step) }
        guard !series.serials.isEmpty else { return }
        switch choice {
        case ..<48: try spend(choice)
        case ..<60: try offer()
        case ..<78: try buy()
        case ..<82: try withdraw()
        case ..<87: try send()
        default: try turnToRegistry()
        }
    }

    /// Whether the ledger does what the models say.
    mutating func expect(
        _ isDone: Bool, _ action: Action, as account: UInt64, by key: String
    ) throws {
        let refusal = try ledger.refusal(action, as: account, by: [key])
        #expect((refusal == nil) == isDone, "seed \(seed), \(action): \(refusal as Any)")
    }

    mutating func pick(_ range: ClosedRange<Int>) -> Int { .random(in: range, using: &random) }

    /// Up to so many D-RECs in a row, and whose the first one is.
    mutating func someDRECs(_ most: Int) -> (range: ClosedRange<Int>, owner: UInt64, key: String) {
        var first = pick(1...series.serials.count)
        // There are few certificates, and they rather go whole.
        let issued = series.certificates.sorted()
        if !issued.isEmpty, pick(0...1) == 1 {
            first = issued[pick(0...issued.count - 1)] * 1_000 - pick(0...999)
        }
        let owner = series.serials[first - 1].owner
        let eac = (first + 999) / 1_000
        let isWhole = series.certificates.contains(eac) && pick(1...4) > 1
        let range =
            isWhole
            ? series.serials(ofEACs: eac...eac)
            : first...min(series.serials.count, first + pick(0...most - 1))
        return (range, owner, SchoolRun.key(owner))
    }

    static func key(_ owner: UInt64) -> String {
        people.first { $0.id == owner }?.key ?? "initiative"
    }

    func drecs(_ range: ClosedRange<Int>) -> ProtoRange {
        SampleNetwork.range(
            UInt64(range.lowerBound), UInt64(range.upperBound), project: School.project,
            vintage: 2023)
    }

    // MARK: Evidence

    /// A day's energy.
    private mutating func rows(_ day: Int) -> [ReadRow] {
        let start = time("2023-01-02").rawValue + UInt64(day) * 86_400
        var sizes: [UInt64] = [
            1, 7, 999, 1_000, 50_000, 900_000, .random(in: 1...900_000, using: &random),
        ]
        // So that there are whole EACs soon.
        if series.issued < 3_000_000 { sizes = [900_000, 899_999] }
        return [
            ReadRow(
                device: DeviceID(School.device), start: Timestamp(start),
                end: Timestamp(start + 86_400),
                energy: WattHours(sizes.randomElement(using: &random) ?? 1), kind: .history)
        ]
    }

    private mutating func submit(_ step: Int) throws {
        let rows = rows(step)
        try add(try ledger.attested(rows), rows)
    }

    private mutating func add(_ entry: AppliedTransaction, _ rows: [ReadRow]) throws {
        evidence.append(Evidence(entry: entry, rows: rows))
        try ledger.issue(entry, rows)
        let isIssued = series.issue(evidence.count - 1, rows[0].energy.rawValue)
        #expect(isIssued)
    }

    /// Takes an attestation back, or gives it again and issues anew, or corrects the readings.
    private mutating func turn(_ step: Int) throws {
        let number = pick(0...evidence.count - 1)
        let one = evidence[number]
        guard !one.isCorrected else { return }
        if pick(1...4) == 1 {
            evidence[number].isCorrected = true
            series.revoke(number)
            let rows = rows(step)
            return try add(try ledger.attested(rows, correcting: one.entry, one.rows), rows)
        }
        if one.isAttested {
            try ledger.revoke(one.entry, as: School.auditor, by: "auditor")
            series.revoke(number)
        } else {
            try ledger.attest(one.entry, as: School.auditor, by: "auditor")
            try ledger.issue(one.entry, one.rows)
            let isIssued = series.issue(number, one.rows[0].energy.rawValue)
            #expect(isIssued)
        }
        evidence[number].isAttested.toggle()
    }

    private mutating func spend(_ choice: Int) throws {
        let (range, owner, key) = someDRECs(60)
        let (action, isDone): (Action, Bool)
        switch choice {
        case ..<42:
            let others = Self.people.filter { $0.id != owner }
            let other = others[pick(0...others.count - 1)].id
            isDone = series.trade(range, of: owner, to: other)
            action = SampleNetwork.trade([drecs(range)], to: other)
        case ..<45:
            isDone = series.redeem(range, of: owner)
            action = SampleNetwork.redeem([drecs(range)])
        default:
            isDone = series.giveUp(range, of: owner)
            action = SampleNetwork.retire([drecs(range)], .correction)
        }
        try expect(isDone, action, as: owner, by: key)
    }
}
