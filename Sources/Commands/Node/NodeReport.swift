import Client
import Gateway
package import Primitives

/// What a node says of itself, in a few lines for people: first what is wrong and what to do.
package struct NodeReport: Sendable {
    /// Of `/v1/status`.
    private let status: CanonicalJSON
    /// Of `/v1/operation`; nil where the member port is not reached.
    private let operation: CanonicalJSON?

    package init(status: CanonicalJSON, operation: CanonicalJSON? = nil) {
        self.status = status
        self.operation = operation
    }

    /// How the verb fails, nil where the node and its network do their work.
    package var failure: String? {
        if status["ready"] != true {
            return "the node is not ready: \(status.text("notReadyBecause"))"
        }
        if let reason = operation?["stalledBecause"]?.string {
            return "no blocks are being finalized: \(reason)"
        }
        return silence.map { "this authority is not signing: \($0)" }
    }

    /// What is wrong, the worst first, or that nothing is.
    package var headlines: [String] {
        let troubles = operation?["troubles"]?.array?.map { trouble in
            headline(trouble.text("kind"), trouble.text("reason"), trouble.text("advice"))
        }
        let lines = troubles ?? plainTroubles
        return lines.isEmpty ? ["all is well"] : lines
    }

    /// All of it.
    package var lines: [String] {
        let facts = [
            ("last block", block), ("authorities", authorities), ("this node", part),
            ("disk", disk), ("version", version),
        ]
        // The public port is not told who is missing, nor what an operator should do.
        let isSilent = operation == nil && headlines == ["all is well"]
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

    private var silence: String? { operation?["agreement"]?["silentBecause"]?.string }

    /// Of a node that does not list its troubles, since it is older or only its public port
    /// answers.
    private var plainTroubles: [String] {
        var lines: [String] = []
        if status["ready"] != true {
            lines.append(
                headline("notReady", status.text("notReadyBecause"), status.text("advice")))
        } else if let reason = operation?["stalledBecause"]?.string {
            lines.append(headline("stalled", reason, ""))
        }
        if let silence { lines.append(headline("signsNothing", silence, "")) }
        if lines.isEmpty, let warning = status["warning"]?.string {
            lines.append(headline("", warning, "The member port shows more: see --member."))
        }
        return lines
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
        let age = operation?.number("headAgeMilliseconds")
        let when = age.map { "\(Lapse.words(milliseconds: $0)) old" } ?? status.text("headTime")
        let waiting = status.number("pendingTransactions") ?? 0
        let transactions =
            waiting == 1 ? "1 transaction pending" : "\(waiting) transactions pending"
        return "\(status.text("height")), \(when); \(transactions)"
    }

    private var authorities: String? {
        guard let all = operation?["authorities"]?.array, !all.isEmpty else { return nil }
        let connected = all.count { $0["connected"] == true }
        let needed = Quorum.size(among: all.count)
        return "\(connected) of \(all.count) connected, \(needed) needed for a block"
    }

    private var part: String? {
        guard let operation, let agreement = operation["agreement"]?.object else { return nil }
        guard let place = agreement["own"]?.unsigned.flatMap({ Int(exactly: $0) }) else {
            return "an observer: it follows and does not vote"
        }
        let all = operation["authorities"]?.array ?? []
        let name = all.indices.contains(place) ? all[place].text("name") : "authority \(place)"
        return silence == nil ? "votes as \(name)" : "is \(name) and does not vote"
    }

    private var disk: String? {
        guard let disk = operation?["disk"], let chain = disk.number("chainBytes") else {
            return nil
        }
        let free = disk.number("freeBytes").map { "\(NodeReport.size($0)) free, " } ?? ""
        return "\(free)the chain has \(NodeReport.size(chain))"
    }

    private var version: String? {
        let network = status["network"]?.text("name") ?? ""
        let uptime = operation?.number("uptimeMilliseconds")
            .map { ", up for \(Lapse.words(milliseconds: $0))" }
        return "\(status.text("version")), network \(network)\(uptime ?? "")"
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
