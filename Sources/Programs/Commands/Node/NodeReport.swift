package import Client
import Gateway
import Primitives

/// A node's status in a few lines, with problems and advice first.
package struct NodeReport: Sendable {
    private let status: V1.Status
    /// Nil if the member port is not reached.
    private let operation: V1.Operation?

    package init(status: V1.Status, operation: V1.Operation? = nil) {
        self.status = status
        self.operation = operation
    }

    /// How the command fails, nil if the node and its network do their work.
    package var failure: String? {
        if !status.ready {
            return "the node is not ready: \(status.notReadyBecause ?? "")"
        }
        if let reason = operation?.stalledBecause {
            return "no blocks are being finalized: \(reason)"
        }
        return silence.map { "this authority is not signing: \($0)" }
    }

    /// Whether the first of the ``lines`` is other than "all is well".
    package var needsAttention: Bool { hasTroubles || operation == nil }

    /// The same for the ``headlines``.
    package var hasTroubles: Bool { !troubles.isEmpty }

    /// The problems, worst first, or a line that there are none.
    package var headlines: [String] { troubles.isEmpty ? ["all is well"] : troubles }

    private var troubles: [String] {
        operation?.troubles.map { headline($0.kind, $0.reason, $0.advice) } ?? publicTroubles
    }

    /// All of it.
    package var lines: [String] {
        let facts = [
            ("last block", block), ("authorities", authorities), ("this node", part),
            ("disk", disk), ("version", version),
        ]
        // The public port reports neither missing authorities nor advice for operators.
        let isSilent = operation == nil && troubles.isEmpty
        let lines =
            isSilent
            ? [
                """
                ATTENTION: the member port does not answer, so this report is incomplete: see \
                --member. The public port reports no problems.
                """
            ] : headlines
        return lines
            + facts.compactMap { name, fact in
                fact.map { name.padding(to: 13) + $0 }
            }
    }

    private var silence: String? { operation?.agreement?.silentBecause }

    /// The problem that the public port reports, if the member port does not respond.
    private var publicTroubles: [String] {
        if !status.ready {
            return [headline("notReady", status.notReadyBecause ?? "", status.advice ?? "")]
        }
        guard let warning = status.warning else { return [] }
        return [headline("", warning, "The member port shows more: see --member.")]
    }

    private func headline(_ kind: String, _ reason: String, _ advice: String) -> String {
        let title =
            switch NodeTrouble.Kind(rawValue: kind) {
            case .notReady: "NOT READY"
            case .stalled: "NO BLOCKS ARE BEING FINALIZED"
            case .signsNothing: "THIS AUTHORITY IS NOT SIGNING"
            default: "ATTENTION"
            }
        return "\(title): \(reason)." + (advice.isEmpty ? "" : " \(advice)")
    }

    // MARK: Facts

    private var block: String? {
        let age = operation?.headAgeMilliseconds
        let when = age.map { "\(Lapse.words(milliseconds: $0)) old" } ?? "\(status.headTime)"
        let waiting = status.pendingTransactions
        let transactions =
            waiting == 1 ? "1 transaction pending" : "\(waiting) transactions pending"
        return "\(status.height), \(when); \(transactions)"
    }

    private var authorities: String? {
        guard let all = operation?.authorities, !all.isEmpty else { return nil }
        let connected = all.count { $0.connected }
        let needed = Quorum.size(among: all.count)
        return "\(connected) of \(all.count) connected, \(needed) needed for a block"
    }

    private var part: String? {
        guard let operation, let agreement = operation.agreement else { return nil }
        guard let place = agreement.own else {
            return silence == nil ? "an observer: it follows and does not vote" : "does not vote"
        }
        let all = operation.authorities
        let name = all.indices.contains(place) ? all[place].name : "authority \(place)"
        return silence == nil ? "votes as \(name)" : "is \(name) and does not vote"
    }

    private var disk: String? {
        guard let disk = operation?.disk else { return nil }
        let free = disk.freeBytes.map { "\(NodeReport.size($0)) free, " } ?? ""
        return "\(free)the chain has \(NodeReport.size(disk.chainBytes))"
    }

    private var version: String? {
        let network = status.network.name
        let uptime = operation.map {
            ", up for \(Lapse.words(milliseconds: $0.uptimeMilliseconds))"
        }
        return "\(status.version), network \(network)\(uptime ?? "")"
    }

    /// Small ones with a decimal, rounded down.
    private static func size(_ bytes: UInt64) -> String {
        let (unit, name): (UInt64, String) =
            bytes < 1_000_000_000 ? (1_000_000, "MB") : (1_000_000_000, "GB")
        let whole = bytes / unit
        return whole < 100 ? "\(whole).\(bytes % unit * 10 / unit) \(name)" : "\(whole) \(name)"
    }
}

extension String {
    /// With blanks behind it where it is shorter.
    func padding(to width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - count))
    }
}
