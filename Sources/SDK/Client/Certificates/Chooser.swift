package import LedgerSchema
package import Primitives
import Synchronization

/// Keeps operations that run at the same time from choosing the same D-RECs.
///
/// Within a process they know of each other's choices. Other processes are noticed by a lost race,
/// after which the choice among equally good D-RECs is left to chance.
package final class Chooser: Sendable {
    private struct Member {
        /// The D-RECs of its plan.
        var chosen: [DRECRange] = []
        /// The choices of the others that its reading of the ledger may not show.
        var taken: [DRECRange] = []
        var lostRaces: Int = 0
    }

    /// By node and account.
    private static let members: Mutex<[String: [ObjectIdentifier: Member]]> = .init([:])

    private let signer: Signer
    private let shown: [DRECRange]
    private var holder: String { "\(signer.client.publicURL) \(signer.account)" }
    private var id: ObjectIdentifier { .init(self) }

    private init(_ signer: Signer, shown: [DRECRange]) {
        self.signer = signer
        self.shown = shown.merged
    }

    /// - Parameter shown: the D-RECs that an amount takes if they are still available.
    package static func choosing<Value>(
        for signer: Signer, preferring shown: [DRECRange] = [],
        _ run: (Chooser) async throws -> Value
    ) async rethrows -> Value {
        let chooser: Chooser = .init(signer, shown: shown)
        defer {
            members.withLock {
                $0[chooser.holder]?[chooser.id] = nil
                if $0[chooser.holder]?.isEmpty == true { $0[chooser.holder] = nil }
            }
        }
        return try await run(chooser)
    }

    /// Gives up the previous plan's choice. Call it before reading the holdings.
    package func begin(_ plan: Plan) {
        Self.members.withLock { members in
            let others: [Member] = members[holder, default: [:]].filter { $0.key != id }.map(
                \.value)
            members[holder, default: [:]][id] = Member(
                taken: others.flatMap(\.chosen), lostRaces: plan.lostRaces)
        }
    }

    /// - Parameter stocks: the nearest first; the last one has all available D-RECs.
    package func choose(
        _ amount: UInt64, from stocks: [[DRECRange]], for purpose: CertificateChoice.Purpose
    )
        -> ChosenRanges
    {
        Self.members.withLock { members in
            let own: Member = members[holder]?[id] ?? Member()
            let free: [[DRECRange]] = stocks.map { $0.merged.subtracting(own.taken.merged) }
            // The others may yet fail, so their choices never make a shortage.
            let stock: [DRECRange] = (free + stocks).first { $0.kilowattHours >= amount } ?? []
            var choice: ChosenRanges = .init(amount, from: stock, for: purpose)
            if shown.kilowattHours == amount, shown.subtracting(stock.merged).isEmpty {
                choice = ChosenRanges(shown, of: stock, insteadOf: choice)
            } else if own.lostRaces > 0 {
                var dice: SystemRandomNumberGenerator = .init()
                choice.vary(in: stock, among: min(8 * own.lostRaces, 32), using: &dice)
            }
            for other in members[holder, default: [:]].keys where other != id {
                members[holder]?[other]?.taken += choice.ranges
            }
            members[holder]?[id]?.chosen = choice.ranges
            return choice
        }
    }
}

/// The D-RECs that an amount takes.
package struct ChosenRanges {
    /// Ascending.
    package private(set) var ranges: [DRECRange]
    /// The MWh of which only a part is taken.
    package private(set) var broken: DRECRange?

    package init(_ amount: UInt64, from stock: [DRECRange], for purpose: CertificateChoice.Purpose)
    {
        let choice: CertificateChoice = .init(amount, from: stock, for: purpose)
        ranges = choice.ranges
        broken = choice.broken
    }

    fileprivate init(_ shown: [DRECRange], of stock: [DRECRange], insteadOf best: ChosenRanges) {
        ranges = shown
        let parts: [DRECRange] = shown.subtracting(shown.wholeMegawattHours)
        broken =
            shown == best.ranges
            ? best.broken : stock.wholeMegawattHours.intersecting(parts.touchedMegawattHours).first
    }

    /// Takes one of several equally good choices: of the same vintage, with as many whole MWh, and
    /// without breaking another.
    package mutating func vary(
        in stock: [DRECRange], among count: Int, using dice: inout some RandomNumberGenerator
    ) {
        guard let vintage = ranges.map(\.series.vintage).max() else { return }
        // Older vintages are taken completely.
        let own: [DRECRange] = ranges.filter { $0.series.vintage == vintage }
        let held: [DRECRange] = stock.filter { $0.series.vintage == vintage }.merged
        let whole: [DRECRange] = held.wholeMegawattHours
        let ownWhole: [DRECRange] = own.wholeMegawattHours
        let ownLoose: [DRECRange] = own.subtracting(ownWhole)
        let opened: [DRECRange] = broken.map { [$0] } ?? []
        // Later energy can complete a run that begins a MWh.
        let loose: [DRECRange] = held.subtracting(whole).filter {
            $0.first.rawValue % WattHours.drecsPerEAC != 1 || ![$0].intersecting(ownLoose).isEmpty
        }
        var varied: [DRECRange] = ranges.subtracting(own)
        for (part, runs) in [(ownWhole, whole.subtracting(opened)), (ownLoose, loose + opened)] {
            let slots: [DRECRange] = Self.slots(of: part.kilowattHours, in: runs, count: count)
            varied += slots.randomElement(using: &dice).map { [$0] } ?? part
        }
        ranges = varied.merged
        if opened.intersecting(ranges).isEmpty { broken = nil }
    }

    /// The starts of runs come first, since they split nothing, and of those the shortest runs,
    /// which close the gaps that earlier choices have left.
    private static func slots(of size: UInt64, in runs: [DRECRange], count: Int) -> [DRECRange] {
        var rest: [DRECRange] = runs.sorted { ($0.count, $0) < ($1.count, $1) }
        var slots: [DRECRange] = []
        while size > 0, slots.count < count, !rest.isEmpty {
            rest = Array(rest.lazy.filter { $0.count >= size }.prefix(count - slots.count))
            let starts: [[DRECRange]] = rest.map { [$0].first(kilowattHours: size) }
            slots += starts.joined()
            rest = zip(rest, starts).flatMap { [$0].subtracting($1) }
        }
        return slots
    }
}
