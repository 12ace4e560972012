import Consensus
import Foundation
import Gateway
import Ledger
import Peering
package import Primitives
import ServiceLifecycle
import SwiftProtobuf
import Wire

/// Sends this authority's report, and applies the observers and addresses in those of the others.
///
/// A new member or observer therefore needs no change of settings at the other members.
package struct MemberExchange: Service {
    /// The contents of a file of observers.
    package struct ObserverList: Sendable {
        package var keys: Set<PublicKey> = []
        /// Whether the observers that other members list are admitted too.
        package var admitsMembers: Bool = false

        package init() {}
    }

    private let gateway: NodeGateway
    private let peering: PeeringService
    private let settings: PeerSettings
    private let readList: @Sendable () -> ObserverList?

    private var reports: MemberReports { gateway.health.members }

    /// Nil for a node without peers.
    ///
    /// - Parameter readList: returns nil if there is no such file, or if it is invalid.
    package init?(_ node: DRECNode, readList: @escaping @Sendable () -> ObserverList?) {
        guard let peering = node.peering, let settings = node.driver.peers else { return nil }
        gateway = node.gateway
        self.peering = peering
        self.settings = settings
        self.readList = readList
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            var sent: [PeerConnection: ProtoMemberReport] = [:]
            var list: ObserverList?
            while !Task.isCancelled {
                if let current = readList() { list = current }
                let peers: [PeerStatus] = peering.peers
                let authorities: [PublicKey] = peers.filter { $0.role == .authority }.map(\.key)
                if let list { admit(list, authorities) }
                // A node without any address is meant to make no connections.
                if !settings.addresses.isEmpty { learnAddresses(of: authorities) }
                sent = send(to: peers.filter(\.isConnected), listed: list?.keys ?? [], unless: sent)
                try? await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func admit(_ list: ObserverList, _ authorities: [PublicKey]) {
        var keys: Set<PublicKey> = list.keys
        if list.admitsMembers {
            keys.formUnion(reports.observers(of: authorities) + gateway.audience.readers)
        }
        peering.setObservers(.listed(keys))
    }

    /// An authority's word about itself comes first. Others take turns, since one may be wrong.
    private func learnAddresses(of authorities: [PublicKey]) {
        let all: [Data: [ProtoMemberReport.Address]] = .init(
            grouping: authorities.compactMap { reports[$0] }.flatMap {
                $0.addresses.prefix(ConsensusLimits.authorities)
            }, by: \.tlsKey)
        for key in authorities {
            let bytes: Data = .init(key.bytes)
            let own: ProtoMemberReport.Address? = reports[key]?.addresses.first {
                $0.tlsKey == bytes
            }
            guard let found = own ?? all[bytes]?.randomElement() else { continue }
            let address: PeerAddress = .init(host: found.host, port: Int(found.port))
            if JoinRequest.isAddress(address.description) { peering.suggest(address, for: key) }
        }
    }

    /// - Returns: the report that each connection has now.
    private func send(
        to peers: [PeerStatus], listed: Set<PublicKey>,
        unless sent: [PeerConnection: ProtoMemberReport]
    ) -> [PeerConnection: ProtoMemberReport] {
        let operation: OperationStatus = gateway.presentOperation
        guard let own = operation.authorities.first(where: \.isSelf) else { return [:] }
        let readers: Set<PublicKey> = gateway.audience.readers
        var common: ProtoMemberReport = .init()
        common.isSilent = operation.agreement?.silentBecause != nil
        common.blocksGivenUp = reports.blocksGivenUp?.rawValue ?? 0
        // A newcomer's key may still be listed after it got its seat.
        let guests: Set<PublicKey> = listed.subtracting(readers).subtracting(
            peers.filter { $0.role == .authority }.map(\.key))
        common.observers = (readers.sorted() + guests.sorted()).map { Data($0.bytes) }
        common.addresses = addresses(of: peers, ownName: own.name)
        var current: [PeerConnection: ProtoMemberReport] = [:]
        for peer in peers where peer.role == .authority || readers.contains(peer.key) {
            let report: ProtoMemberReport =
                readers.contains(peer.key) ? detailed(common, operation) : common
            let connection: PeerConnection = .init(peer)
            if sent[connection] != report {
                let message: Data = PeerMessage.memberReport(report.canonicalBytes).bytes
                guard peering.send(message, to: peer.key, lane: .bulk) == .queued else { continue }
            }
            current[connection] = report
        }
        return current
    }

    private func addresses(of peers: [PeerStatus], ownName: String) -> [ProtoMemberReport.Address] {
        var known: [PublicKey: PeerAddress] = [:]
        known[settings.tlsKey.publicKey] = settings.addresses[ownName]
        for peer in peers { known[peer.key] = peer.address }
        return known.sorted { $0.key < $1.key }.map { key, address in
            .with {
                $0.tlsKey = Data(key.bytes)
                $0.host = address.host
                $0.port = UInt32(clamping: address.port)
            }
        }
    }

    private func detailed(_ common: ProtoMemberReport, _ operation: OperationStatus)
        -> ProtoMemberReport
    {
        var report: ProtoMemberReport = common
        report.running = operation.running?.map { Data($0.bytes) } ?? []
        report.troubles = NodeTrouble.all(gateway.presentStatus, operation).map { trouble in
            .with {
                $0.kind = trouble.kind.rawValue
                $0.reason = trouble.reason
                $0.advice = trouble.advice
            }
        }
        return report
    }
}
