import Primitives
import Wire

/// Walks from the lots of today back to their mints: each part of the subject is explained by
/// exactly one entry, which names the lots that it was made of, and so on.
struct LineageReplay {
    /// Some D-RECs as an entry left them.
    private struct Part {
        let range: DRECRange
        let owner: UInt64
        let status: ProtoLotStatus
    }

    let entries: [UInt64: ProvenEntry]
    var statement: ProofStatement
    /// The entries that something was explained by.
    private(set) var used: Set<UInt64> = []
    var leaves: ProvenLeaves
    /// By entry, and the place among what it did to lots.
    private var movements: [[UInt64]: LotMovement] = [:]
    /// The owners of attested projects, whose energy attestors vouch for.
    private(set) var attested: [PoolID: UInt64] = [:]
    private var pending: [UInt64: [Part]] = [:]

    init(_ subject: ProofSubject, depth: ProofDepth, _ parts: ProvenParts) {
        entries = Dictionary(uniqueKeysWithValues: parts.entries.map { ($0.index, $0) })
        leaves = parts.leaves
        used = parts.leaves.grants
        statement = ProofStatement(subject: subject, depth: depth)
    }

    private var hasHistory: Bool { statement.depth.hasHistory && !statement.subject.isPart }

    /// Notes that an entry is of use.
    mutating func use(_ index: UInt64) { used.insert(index) }

    var summary: String {
        switch statement.subject {
        case .account, .device: return "as its entry made it"
        case .devices: return statement.revisions.count.counted("revision")
        case .claims: return statement.claims.count.counted("claim")
        case .drecs, .redemption, .energy: break
        }
        let count = statement.steps.count
        return "\(count.counted("step")), \(statement.holdings.count.counted("lot"))"
    }

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    mutating func run() throws(ProofFailure) {
        switch statement.subject {
        case .drecs(let range): statement.ranges = [range]
        case .redemption(let entry): statement.ranges = try redeemed(by: entry.rawValue)
        case .device(let id, let effective): try prove(id, effective: effective)
        case .account(let id): try prove(id)
        case .energy(let ranges): statement.ranges = ranges
        case .devices(let runs): try prove(devices: runs)
        case .claims(let ids, let account): try prove(claims: ids, of: account)
        }
        if !statement.subject.hasEnergy { try requireVersionOfOrigin() }
        for range in statement.ranges {
            try note(projectOf: range)
            try begin(range)
        }
        if statement.subject.hasEnergy { try requireVersionOfGrades() }
        try useSubmissions()
        statement.marks = try leaves.recallFacts()
        while let index = pending.keys.max() {
            let parts = pending.removeValue(forKey: index) ?? []
            guard let entry = entries[index] else {
                throw ProofFailure(.lineage, "entry #\(index) is missing")
            }
            used.insert(index)
            for part in parts { try explain(part, by: entry) }
        }
        for (_, lot) in leaves.lots where lot.status == .redeemed {
            try note(redemption: lot.entry)
        }
        statement.redemptions.sort { $0.entry < $1.entry }
        joinSteps()
        try collectCertificates()
        // Others are asked for together with the readings.
        if leaves.version < .fourth { try leaves.requireAllUsed(.lineage) }
    }

    /// An attested project has a leaf, which names who gets what is issued. From the sixth version
    /// on every project has one, for its country.
    private mutating func note(projectOf range: DRECRange) throws(ProofFailure) {
        let project = range.series.project
        guard !statement.projects.contains(where: { $0.id == project }) else { return }
        let key = ProvenLeaves.Key(.project, project.rawValue)
        guard let leaf = try leaves.peek(ProtoProjectValue.self, key) else {
            guard leaves.version >= .sixth else { return }
            throw ProofFailure(.lineage, "no leaf of project \(project)")
        }
        guard leaf.kind == .attested || leaves.version >= .sixth else { return }
        guard leaf.grade == .unspecified || leaves.version >= .ninth else {
            throw ProofFailure(.lineage, "a leaf (project) has fields unknown to this format")
        }
        guard [.unspecified, .reviewed, .signed].contains(leaf.grade) else {
            throw ProofFailure(.lineage, "project \(project) has an unknown grade")
        }
        leaves.use(key)
        if leaf.kind == .attested { attested[project] = leaf.owner }
        statement.projects.append(
            ProofStatement.Project(
                id: project, country: leaf.country, grade: leaf.effectiveGrade))
    }

    /// Puts the steps in order, and makes one of those that an entry did to neighbours.
    private mutating func joinSteps() {
        var joined: [ProofStatement.Step] = []
        let steps = statement.steps.sorted {
            ($0.entry, $0.place, $0.range) < ($1.entry, $1.place, $1.range)
        }
        for step in steps {
            if let last = joined.last, last.isSame(as: step),
                last.range.last.rawValue + 1 == step.range.first.rawValue,
                let range = DRECRange(
                    series: last.range.series, first: last.range.first, last: step.range.last)
            {
                joined[joined.count - 1].range = range
            } else {
                joined.append(step)
            }
        }
        statement.steps = joined
    }

    /// The D-RECs that an entry redeemed.
    private func redeemed(by index: UInt64) throws(ProofFailure) -> [DRECRange] {
        guard let entry = entries[index], case .redeem(let action) = entry.body.action else {
            throw ProofFailure(.lineage, "entry #\(index) is not a redemption")
        }
        let ranges = action.ranges.compactMap { DRECRange(proven: $0) }
        guard ranges.count == action.ranges.count, !ranges.isEmpty else {
            throw ProofFailure(.lineage, "entry #\(index) redeemed nothing")
        }
        return ranges
    }

    private mutating func note(redemption index: UInt64) throws(ProofFailure) {
        let entry = LogIndex(index)
        guard !statement.redemptions.contains(where: { $0.entry == entry }) else { return }
        guard let proven = entries[index], case .redeem(let action) = proven.body.action else {
            throw ProofFailure(.lineage, "entry #\(index) is not a redemption")
        }
        statement.redemptions.append(
            ProofStatement.Redemption(
                entry: entry, time: Timestamp(proven.receipt.time),
                account: AccountID(proven.body.account),
                beneficiary: action.beneficiary, location: action.location,
                purpose: action.purpose, start: Timestamp(action.periodStart),
                end: Timestamp(action.periodEnd),
                ranges: action.ranges.compactMap { DRECRange(proven: $0) }))
    }

    /// The lots of today tile the range; each part goes to the entry that its lot names.
    private mutating func begin(_ range: DRECRange) throws(ProofFailure) {
        var next = range.first.rawValue
        for (lot, value) in leaves.lots {
            guard let part = lot.common(with: range) else { continue }
            guard part.first.rawValue == next else {
                throw ProofFailure(.lineage, "no lot holds D-REC \(range.series)-\(next)")
            }
            next = part.last.rawValue + 1
            leaves.use(lot: lot)
            if case .redemption(let subject) = statement.subject {
                guard value.status == .redeemed, value.entry == subject.rawValue else {
                    throw ProofFailure(.lineage, "\(part) is not redeemed by entry \(subject)")
                }
            }
            if hasHistory || value.status == .redeemed || value.status == .retired {
                pending[value.entry, default: []].append(
                    Part(range: part, owner: value.owner, status: value.status))
            }
            statement.holdings.append(
                ProofStatement.Holding(
                    range: part, owner: AccountID(value.owner),
                    status: LineageReplay.name(of: value.status), entry: LogIndex(value.entry)))
        }
        guard next == range.last.rawValue + 1 else {
            throw ProofFailure(.lineage, "no lot holds D-REC \(range.series)-\(next)")
        }
    }

    private mutating func explain(
        _ part: Part, by entry: ProvenEntry
    ) throws(ProofFailure) {
        // A replacement mints, but also retires D-RECs and may join the lots between them.
        let isMoved =
            entry.withdraws
            && entry.moved?.created.contains {
                DRECRange(proven: $0.range)?.common(with: part.range) != nil
            } == true
        if entry.placed != nil || entry.issued != nil, !isMoved {
            return try explain(part, byMint: entry)
        }
        let events = LotMovement.events(of: entry)
        guard !events.isEmpty else {
            throw ProofFailure(.lineage, "entry #\(entry.index): it moved no lots")
        }
        try explain(part, by: events[...], of: entry)
    }

    private mutating func explain(
        _ part: Part, byMint entry: ProvenEntry
    ) throws(ProofFailure) {
        let issue = try MintedEnergy(entry, attested).issue(of: part.range.series)
        guard let issue, issue.minted?.covers(part.range) == true else {
            throw ProofFailure(.lineage, "entry #\(entry.index) did not mint \(part.range)")
        }
        guard part.owner == issue.owner, part.status == .active else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index) minted \(part.range) for another owner")
        }
        if let asked = try issue.reserved(by: entries, before: entry.index) { use(asked) }
        note(part.range, "mint", entry, from: nil, to: issue.owner)
    }

    /// By the last of an entry's events that left it so, and that by those before.
    private mutating func explain(
        _ part: Part, by events: ArraySlice<ProtoLotsMoved>, of entry: ProvenEntry
    ) throws(ProofFailure) {
        let place =
            events.count < 2
            ? 0
            : events.lastIndex { event in
                event.created.contains {
                    DRECRange(proven: $0.range)?.common(with: part.range) != nil
                }
            } ?? 0
        let movement: LotMovement
        if let known = movements[[entry.index, UInt64(place)]] {
            movement = known
        } else {
            movement = try LotMovement(entry, events.prefix(through: place), among: entries)
            movements[[entry.index, UInt64(place)]] = movement
            if case .recall(let replacement) = entry.body.action { use(replacement.recall) }
            if case .approveAuthorityChange(let vote) = entry.body.action { use(vote.change) }
        }
        let lot = movement.created.first { $0.range.covers(part.range) }
        guard let lot, lot.owner == part.owner, lot.status == part.status,
            lot.entry == entry.index
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index) left \(part.range) with a different owner")
        }
        for before in movement.consumed {
            guard let common = before.range.common(with: part.range) else { continue }
            let part = Part(range: common, owner: before.owner, status: before.status)
            if hasHistory, before.entry < entry.index {
                pending[before.entry, default: []].append(part)
            } else if hasHistory, place > 0 {
                try explain(part, by: events[..<place], of: entry)
            }
            // Else the entry completed it itself, and there is no earlier one.
            if before.owner != lot.owner || before.status != lot.status {
                note(
                    common, movement.action, entry, place, from: before.owner, to: lot.owner)
            }
        }
    }

    private mutating func note(
        _ range: DRECRange, _ action: String, _ entry: ProvenEntry, _ place: Int = 0,
        from: UInt64?, to: UInt64
    ) {
        statement.steps.append(
            ProofStatement.Step(
                entry: LogIndex(entry.index), time: Timestamp(entry.receipt.time),
                action: action, range: range, from: from.map { AccountID($0) },
                to: AccountID(to), place: place))
    }

    private static func name(of status: ProtoLotStatus) -> String {
        switch status {
        case .active: "active"
        case .listed: "listed"
        case .registryLocked: "registry locked"
        case .redeemed: "redeemed"
        case .retired: "retired"
        case .unspecified, .UNRECOGNIZED: "unknown"
        }
    }
}
