import Foundation
import Ledger
import Primitives
import Replica

/// A D-REC that two accounts pass to and fro. Whoever has it hands the trade to another node than
/// the one that has just said "final"; and sometimes twice at once, to two nodes.
struct Traveller {
    /// What became of a trade, as its node says.
    enum Answer {
        case none, refused, refusedForNow
    }

    /// Trades of one step: all do the same, so that only one can become final.
    var trades: [Digest: Answer] = [:]
    var bytes: [Data] = []
    var isPassed = false
    var since: UInt64 = 0
    var stepsLeft = 24
    var isWithBuyer = false
    var number = Workload.spareDRECs.upperBound
}

extension Simulation {
    /// How long a client waits before it asks another node.
    private static let travellerPatience: UInt64 = 8_000

    func tellTraveller(_ outcome: ReplicaMachine.TransactionOutcome, of id: Digest) {
        guard traveller.trades[id] != nil else { return }
        switch outcome {
        case .final:
            traveller.isPassed = true
            traveller.trades[id] = nil
        case .refused(let refusal):
            // By a wrong clock.
            let isOfTime = refusal.code == .expired || refusal.code == .expiresTooLate
            traveller.trades[id] = isOfTime ? .refusedForNow : .refused
        case .refusedForNow: traveller.trades[id] = .refusedForNow
        case .full: return
        }
        if !traveller.isPassed, traveller.trades.values.allSatisfy({ $0 == .refused }) {
            auditor.report("S12", "refused \(id), which a node's last answer had made right")
        }
        schedule(at: now, -1, .travellerTurn)
    }

    func takeTravellerTurn() throws {
        guard !isCalm, traveller.stepsLeft > 0 else { return }
        guard workload.hasDRECs else { return schedule(at: now + 1_000, -1, .travellerTurn) }
        let isLate = now >= traveller.since + Simulation.travellerPatience
        let isOpen = traveller.trades.values.contains(.none)
        if traveller.isPassed || traveller.bytes.isEmpty {
            // The other trade may still take effect when its D-REC comes back.
            if isOpen, !isLate { return }
            let isLeft = traveller.trades.values.contains { $0 != .refused }
            try pass(another: isLeft)
        } else if isLate, let bytes = traveller.bytes.first {
            traveller.since = now
            schedule(at: now + Simulation.travellerPatience, -1, .travellerTurn)
            try submit(bytes)
        }
    }

    /// The next step, at any node.
    private func pass(another isAnother: Bool) throws {
        if isAnother {
            guard traveller.number > Workload.spareDRECs.lowerBound else { return }
            traveller.number -= 1
            traveller.isWithBuyer = false
        } else if traveller.isPassed {
            traveller.isWithBuyer.toggle()
        }
        traveller.stepsLeft -= 1
        traveller.isPassed = false
        traveller.since = now
        traveller.trades = [:]
        traveller.bytes = (0..<(numbers.chance(percent: 30) ? 2 : 1)).map { _ in
            workload.trade(traveller.number, toBuyer: !traveller.isWithBuyer)
        }
        for bytes in traveller.bytes {
            if let id = memo.transaction(bytes, network: world.network)?.id {
                traveller.trades[id] = Traveller.Answer.none
            }
        }
        schedule(at: now + Simulation.travellerPatience, -1, .travellerTurn)
        for bytes in traveller.bytes { try submit(bytes) }
    }
}
