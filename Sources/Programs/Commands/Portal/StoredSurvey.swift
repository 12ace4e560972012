import Client
import Ledger
import Localization
import Primitives
import Store
import Wire

/// Surveys devices in the files of the portal's own node.
struct StoredSurvey: DeviceSurvey {
    let store: ChainStore
    let clock: WallClock

    func byOwner(_ devices: DeviceRanges) async throws -> [AccountID: DeviceRanges] {
        try await store.read { try $0.devicesByOwner(devices) }
    }

    func sums(of devices: DeviceRanges) async throws -> DeviceSums {
        let found = try await store.read { try $0.capacityAndWaitingEnergy(of: devices) }
        return DeviceSums(
            devices: found.known, watts: found.watts, waitingWattHours: found.waitingWattHours)
    }

    func approved(of owner: AccountID, on document: LogIndex) async throws -> DeviceRanges {
        try await store.read {
            try $0.devices(approvedOn: document).intersection($0.devices(ownedBy: owner))
        }
    }

    func unapproved(of owner: AccountID) async throws -> DeviceRanges {
        try await store.read { access in
            DeviceRanges(
                try access.devices(ownedBy: owner).devices.filter {
                    try access.validReview(of: .device($0)) == nil
                })
        }
    }

    func requested(of owner: AccountID, by reservation: LogIndex) async throws -> RequestedDevices {
        let found = try await store.read {
            try $0.requestedDevices(of: owner, by: reservation, at: clock.now)
        }
        guard let found else { throw ClientFailure.refused(Phrase("No such reservation")) }
        return RequestedDevices(
            all: found.all, given: found.given, promised: found.promised,
            suspended: found.suspended,
            closed: found.closed
        )
    }

    func wattHours(
        issuedBy approvals: [ProtoReviewDocument], of owner: AccountID, reviewer: AccountID
    ) async throws -> UInt64? {
        do {
            return try await store.read {
                try $0.wattHours(issuedBy: approvals, of: owner, reviewer: reviewer, at: clock.now)
            }
        } catch let refusal as Refusal {
            throw ClientFailure.refused(FailureReason(refusal))
        }
    }
}
