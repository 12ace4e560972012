import Foundation
package import Ledger
package import Primitives
import SwiftProtobuf
import Wire

extension SampleNetwork {
    /// - Parameter firstDay: nil for each device's day of registration.
    package static func approval(
        _ papers: UInt64, of devices: ClosedRange<UInt64>, from firstDay: String? = nil,
        checksMeters: Bool = false
    ) -> Action {
        guard case .reviewDocument(var action) = review(papers, devices: devices) else {
            preconditionFailure("a review is a reviewDocument action")
        }
        action.firstDay = firstDay.map { time($0).rawValue } ?? 0
        action.checkedMeters = checksMeters
        return .reviewDocument(action)
    }

    /// - Parameter owner: of the readings, if another account sends the mint.
    package static func mint(_ submission: UInt64, for owner: UInt64 = 0) -> Action {
        var mint = ProtoMint()
        mint.evidence = submission
        mint.owner = owner
        return .mint(mint)
    }

    /// The row as the key `meter` signs it.
    package static func signed(_ row: ReadRow, in network: Digest) -> ReadRow {
        var bytes = network.bytes
        row.appendSignedPart(to: &bytes)
        return ReadRow(
            device: row.device, start: row.start, end: row.end, energy: row.energy, kind: row.kind,
            meterSignature: key("meter").sign(.read, bytes))
    }
}
