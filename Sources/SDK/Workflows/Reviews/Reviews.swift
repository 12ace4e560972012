package import Client
import Foundation
package import Ledger
import LedgerSchema
package import Primitives
import SwiftProtobuf
import Wire

extension Business {
    package var reviews: Reviews { Reviews(account: account, client: client) }
}

/// Reads what a reviewer's approval of papers would cover.
package struct Reviews: Sendable {
    let account: AccountID
    let client: NodeClient

    /// The devices that papers name, and for a product line also the owner's unapproved ones.
    package func devices(in thread: DocumentThread) async throws -> DeviceRanges? {
        guard let named = thread.first.devices() else { return nil }
        guard thread.describesProductLine(for: account) else { return named }
        let others: DeviceRanges = try await client.survey.unapproved(
            of: thread.first.header.author
        ).removing(thread.declinedDevices)
        let room: Int = Int(ProjectPresentation.deviceLimit - named.count)
        return named.union(DeviceRanges(Array(others.devices.prefix(room))))
    }

    /// Devices that the papers do not name are approved as a part of their product line.
    func actions(
        like review: ProtoReviewDocument, on terms: ApprovalTerms, for devices: [V1.Device],
        named: DeviceRanges?
    ) -> [ProtoReviewDocument] {
        guard let named else {
            return terms.actions(like: review, for: devices, by: account)
        }
        let later: [V1.Device] = devices.filter { !named.contains($0.id) }
        var ofLine: ProtoReviewDocument = review
        ofLine.seenBefore = later.reduce(0) { max($0, $1.entry.rawValue + 1) }
        return terms.actions(like: ofLine, for: later, by: account)
            + terms.actions(
                like: review, for: devices.filter { named.contains($0.id) }, by: account)
    }

    /// The Wh that an approval would issue; nil if that cannot be known beforehand.
    package func wattHours(
        issuedByApproving devices: [V1.Device], on papers: OpenedDocument, from day: Timestamp?
    ) async throws -> UInt64? {
        var review: ProtoReviewDocument = .init()
        review.document = papers.header.number.rawValue
        review.commitment = Data(papers.header.commitment.bytes)
        let approvals: [ProtoReviewDocument] = actions(
            like: review, on: ApprovalTerms(firstDay: day), for: devices.sorted { $0.id < $1.id },
            named: papers.devices())
        return try await client.survey.wattHours(
            issuedBy: approvals, of: papers.header.author, reviewer: account)
    }
}
