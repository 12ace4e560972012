import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

/// The terms that a reviewer states for an approval of devices.
///
/// A term that is not stated stays as the same reviewer set it before. Otherwise repeating an
/// interrupted approval, or approving a moved device, would end the check of a meter or move the
/// first day.
struct ApprovalTerms {
    /// The terms of the devices that share a transaction.
    private struct Group: Hashable {
        var firstDay: UInt64 = 0
        var checksMeters: Bool = false
    }

    let firstDay: Timestamp?
    let checksMeters: Bool?

    init(_ input: inout RequestReader) {
        firstDay = input.text(.from) == nil ? nil : input.day(.from)
        checksMeters = input.flag(.meters)
    }

    init(firstDay: Timestamp?) {
        self.firstDay = firstDay
        checksMeters = nil
    }

    /// - Parameter devices: ascending.
    func actions(like review: ProtoReviewDocument, for devices: [V1.Device], by reviewer: AccountID)
        -> [ProtoReviewDocument]
    {
        let groups: [Group: [V1.Device]] = Dictionary(grouping: devices) { device in
            let old: V1.Coverage? = review.revoke ? nil : device.coverage(by: reviewer)
            var group: Group = Group(checksMeters: checksMeters ?? (old?.meterChecked != nil))
            if let firstDay {
                group.firstDay = firstDay.rawValue
            } else if let old, CivilDay(old.firstDay) != CivilDay(device.registered) {
                group.firstDay = old.firstDay.rawValue
            }
            return group
        }
        return groups.sorted { $0.value[0].id < $1.value[0].id }.flatMap { group, devices in
            devices.map(\.id).batched(upTo: LedgerLimits.devicesPerTransaction).map { batch in
                var action: ProtoReviewDocument = review
                action.firstDay = group.firstDay
                action.checkedMeters = group.checksMeters
                action.devices = DeviceRanges(batch).messages
                return action
            }
        }
    }
}

extension V1.Device {
    /// The reviewer's latest terms, also those from before a move.
    fileprivate func coverage(by reviewer: AccountID) -> V1.Coverage? {
        if review?.reviewer == reviewer { return coverage }
        return earlierReview?.reviewer == reviewer ? earlierCoverage : nil
    }
}
