import Client
import Ledger
import Primitives
import Wire

/// The devices whose private data a reviewer still needs: those that it has approved on some
/// papers, or has yet to decide.
struct ReviewerAccess {
    let reviewer: AccountID
    let papers: V1.DocumentHeader
    let declined: DeviceRanges

    func includes(_ device: V1.Device) -> Bool {
        // The data of a device that changed later were never sent, and may be its next customer's.
        guard device.status == .active, device.entry < papers.entry else { return false }
        if let review = device.review {
            if review.document == papers.number { return review.reviewer == reviewer }
            // An approval on other papers has made these unnecessary.
            if review.document > papers.entry || review.time > papers.time { return false }
        }
        if let end = device.approvalEndedByEntry, end > papers.entry { return false }
        return !declined.contains(device.id)
    }
}
