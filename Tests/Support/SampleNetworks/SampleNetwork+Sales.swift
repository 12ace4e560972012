import Foundation
import SwiftProtobuf
package import Wire

/// Actions of rules 8. Documents and threads are named by their numbers, without the added one.
extension SampleNetwork {
    package static func commit(
        _ kind: ProtoDocumentKind, to readers: [UInt64] = [], thread: UInt64? = nil,
        replacing document: UInt64? = nil, content: String = "papers"
    ) -> Action {
        .commitDocument(
            .with {
                ($0.kind, $0.readers, $0.commitment) = (kind, readers, hash(content))
                $0.thread = thread.map { $0 + 1 } ?? 0
                $0.document = document.map { $0 + 1 } ?? 0
            })
    }

    package static func withdraw(_ kind: ProtoDocumentKind, _ document: UInt64) -> Action {
        .commitDocument(.with { ($0.kind, $0.document) = (kind, document + 1) })
    }

    package static func openSale(
        _ request: UInt64, _ ranges: [ProtoRange], to buyer: UInt64, payBy: UInt64
    ) -> Action {
        .openSale(
            .with { ($0.request, $0.ranges, $0.buyer, $0.payBy) = (request, ranges, buyer, payBy) })
    }

    package static func settle(_ sale: UInt64, _ step: ProtoSaleStep) -> Action {
        .settleSale(.with { ($0.sale, $0.step) = (sale, step) })
    }

    /// No content revokes the review.
    package static func review(
        _ document: UInt64, account: UInt64 = 0, devices: ClosedRange<UInt64>? = nil,
        content: String? = "papers"
    ) -> Action {
        .reviewDocument(
            .with {
                ($0.document, $0.account, $0.revoke) = (document, account, content == nil)
                $0.commitment = content.map { hash($0) } ?? Data()
                guard let devices else { return }
                $0.devices = [
                    .with { ($0.first, $0.last) = (devices.lowerBound, devices.upperBound) }
                ]
            })
    }

    package static func suspend(
        device: UInt64, _ reason: ProtoSuspensionReason = .falseData
    ) -> Action {
        .suspendDevice(.with { ($0.device, $0.reason) = (device, reason) })
    }

    /// No key cancels a pending change.
    package static func replaceTakeoverKey(
        of account: UInt64, with name: String?, allowsRecovery: Bool = false
    ) -> Action {
        .replaceTakeoverKey(
            .with {
                ($0.account, $0.allowsRecovery) = (account, allowsRecovery)
                $0.key = name.map { publicKey($0) } ?? Data()
            })
    }
}
