import Foundation
import Peering
import Primitives
import SwiftProtobuf
import Synchronization
import Wire

/// The latest report of each connected authority.
final class MemberReports: Sendable {
    private struct State {
        var reports: [PublicKey: ProtoMemberReport] = [:]
        /// These outlast a connection, since an observer works while its authority is down.
        var observers: [PublicKey: [PublicKey]] = [:]
        var own: PublicKey?
        var source: PublicKey?
        var blocksGivenUp: Timestamp?
    }

    /// One member must not take all of another's places for observers.
    static let observersPerMember: Int = 8

    private let state: Mutex<State> = .init(State())

    /// - Parameters:
    ///   - authority: this node's TLS key, if it has a vote key.
    ///   - source: an observer's own authority.
    func identify(authority: PublicKey?, source: PublicKey?) {
        state.withLock {
            $0.own = authority
            $0.source = source
        }
    }

    subscript(authority: PublicKey) -> ProtoMemberReport? {
        state.withLock { $0.reports[authority] }
    }

    var hasVoteKey: Bool { state.withLock { $0.own != nil } }

    /// The latest time at which any authority's operator gave up lost blocks, as far as is known.
    var blocksGivenUp: Timestamp? { state.withLock { $0.blocksGivenUp } }

    func noteBlocksGivenUp(at time: Timestamp) {
        state.withLock { $0.blocksGivenUp = max(time, $0.blocksGivenUp ?? time) }
    }

    func take(_ bytes: Data, from authority: PublicKey) {
        guard let report = try? ProtoMemberReport(serializedBytes: bytes) else { return }
        if report.blocksGivenUp > 0 { noteBlocksGivenUp(at: Timestamp(report.blocksGivenUp)) }
        let observers: [PublicKey] = report.observers.prefix(Self.observersPerMember).compactMap {
            PublicKey(bytes: $0)
        }
        state.withLock {
            $0.reports[authority] = report
            $0.observers[authority] = observers
        }
    }

    func forget(_ authority: PublicKey) { state.withLock { $0.reports[authority] = nil } }

    func observers(of authorities: [PublicKey]) -> [PublicKey] {
        state.withLock { state in authorities.flatMap { state.observers[$0, default: []] } }
    }

    /// Newcomers connect only to authorities, so an observer relies on its own authority's view.
    func running(among peers: [PeerStatus], isSigning: Bool) -> [PublicKey]? {
        state.withLock { state in
            guard let own = state.own else {
                return state.source.flatMap { state.reports[$0] }?.running.compactMap {
                    PublicKey(bytes: $0)
                }
            }
            let others: [PublicKey] = peers.filter {
                $0.isConnected && state.reports[$0.key]?.isSilent != true
            }.map(\.key)
            return (isSigning ? others + [own] : others).sorted()
        }
    }
}
