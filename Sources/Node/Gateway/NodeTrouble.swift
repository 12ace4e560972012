import Primitives

/// Something that is wrong with a node or its network, in words for whoever runs it.
///
/// The one list behind the first line of `drec node status`, the operator's page, the interface and
/// the metrics, so that they never contradict each other.
package struct NodeTrouble: Equatable, Sendable {
    /// The worst first.
    package enum Kind: String, CaseIterable, Sendable {
        /// What the node shows may be old or wrong, or it cannot take anything in.
        case notReady
        /// Nothing becomes final although there is work.
        case stalled
        /// This authority does not vote.
        case signsNothing
        /// An authority signed two things, and nobody has put it on record.
        case signedTwice
        /// Too few authorities are there for the next block.
        case fewAuthorities
        /// Enough authorities are there, and one or more are not.
        case authorityAway
        /// An observer's own authority is away or does not work.
        case ownAuthority
        /// An open change of the authorities would leave no quorum.
        case haltingChange
        case memberSuspended
        case clock
        case disk
        /// A file of the node is damaged or missing.
        case file
        /// Requests have failed on the node's side.
        case failedRequests
        /// Background work of the portal fails repeatedly.
        case routine
        case mail
        /// A partner's database, which the operator has set up, cannot be read.
        case source
        /// The last backup is old or incomplete.
        case backup
        /// Private documents have no second copy.
        case documents
        /// A setting is missing that the node's situation needs.
        case settings
        /// Somebody gets no more events.
        case webhook

        /// Whether the node or its network does not do its work now.
        package var isFailure: Bool {
            switch self {
            case .notReady, .stalled, .signsNothing: true
            default: false
            }
        }
    }

    package let kind: Kind
    /// What is wrong, without a full stop.
    package let reason: String
    /// What to do about it, one or more sentences; empty where there is nothing to do.
    package let advice: String

    package init(_ kind: Kind, _ reason: String, advice: String = "") {
        self.kind = kind
        self.reason = reason
        self.advice = advice
    }
}

extension NodeTrouble {
    /// Below so many free bytes an operator should make room.
    private static let leastFreeBytes: UInt64 = 1_000_000_000
    /// A node that has just started is still looking for the others.
    private static let startMilliseconds: UInt64 = 10_000

    /// All that is wrong, the worst first.
    package static func all(_ status: NodeStatus, _ operation: OperationStatus) -> [NodeTrouble] {
        var troubles: [NodeTrouble] = []
        if let reason = status.notReadyBecause {
            troubles.append(NodeTrouble(.notReady, reason, advice: status.advice))
        } else if let reason = operation.stalledBecause {
            troubles.append(NodeTrouble(.stalled, reason, advice: operation.stalledAdvice))
        }
        if let agreement = operation.agreement, let reason = agreement.silentBecause {
            troubles.append(NodeTrouble(.signsNothing, reason, advice: agreement.silentAdvice))
        }
        troubles += signedTwice(operation)
        if operation.stalledBecause == nil, let few = fewAuthorities(operation) {
            troubles.append(few)
        }
        // A stall over the clocks says so itself.
        if operation.stalledBecause == nil, let lag = operation.clockLagMilliseconds {
            let side = lag > 0 ? "behind" : "ahead of"
            troubles.append(
                NodeTrouble(
                    .clock,
                    "this node's clock is \(Lapse.words(milliseconds: lag.magnitude)) \(side) "
                        + "the others'", advice: "Set it (NTP)."))
        }
        if let free = operation.disk.freeBytes, free < leastFreeBytes {
            troubles.append(
                NodeTrouble(
                    .disk, "only \(free / 1_000_000) MB are free on the disk",
                    advice: "Free up space: the node cannot write to a full disk."))
        }
        return troubles + operation.watched + webhooks(operation)
    }

    private static func webhooks(_ operation: OperationStatus) -> [NodeTrouble] {
        operation.webhooks.compactMap { webhook in
            webhook.givenUpBecause.map {
                NodeTrouble(
                    .webhook, "\(webhook.host) gets no more events: \($0)",
                    advice: "When it is working again: drec node webhook resume \(webhook.id).")
            }
        }
    }

    private static func signedTwice(_ operation: OperationStatus) -> [NodeTrouble] {
        var names: [String] = []
        for evidence in operation.evidence
        where evidence.reportedBy == nil && !names.contains(evidence.authority) {
            names.append(evidence.authority)
        }
        return names.map {
            NodeTrouble(
                .signedTwice, "\($0) cast conflicting votes",
                advice: "Put it on record: drec authority evidence submit.")
        }
    }

    /// Told while there is no work, too: with the next transaction it may be a stall.
    private static func fewAuthorities(_ operation: OperationStatus) -> NodeTrouble? {
        guard let agreement = operation.agreement else { return nil }
        let hasJustStarted = operation.uptimeMilliseconds < startMilliseconds
        let connected = operation.connectedCount
        let away = operation.authorities.filter { !$0.isConnected }.map(\.name)
        // An observer need not know all of them.
        guard connected < (agreement.ownIndex == nil ? 1 : operation.quorum) else {
            guard agreement.ownIndex != nil, !away.isEmpty, !hasJustStarted else { return nil }
            let spare = connected - operation.quorum
            let more = spare == 0 ? "if one more goes offline" : "if \(spare + 1) more go offline"
            return NodeTrouble(
                .authorityAway,
                "\(away.joined(separator: ", ")) \(away.count == 1 ? "is" : "are") not connected; "
                    + "\(more), no blocks can be finalized",
                advice: OperationStatus.connectionAdvice)
        }
        return NodeTrouble(
            .fewAuthorities,
            "\(connected) of \(operation.authorities.count) authorities are connected, and "
                + "\(operation.quorum) are needed for a block; offline: "
                + away.joined(separator: ", "),
            advice: hasJustStarted
                ? "This node has just started and is still connecting to them."
                : OperationStatus.connectionAdvice)
    }
}

extension OperationStatus {
    /// What helps where authorities are away.
    package static let connectionAdvice =
        "Start those that are down; if they are running, check the firewalls and the addresses in "
        + "peers.json."

    /// Authorities that are connected, this node among them where it is one.
    package var connectedCount: Int { authorities.count(where: \.isConnected) }
    /// Authorities that are needed to make a block final.
    package var quorum: Int { Quorum.size(among: authorities.count) }
}
