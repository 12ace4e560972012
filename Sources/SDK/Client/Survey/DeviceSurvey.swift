package import Ledger
import LedgerSchema
package import Primitives
package import Wire

/// Queries about thousands of devices whose results are a few ranges or sums.
///
/// A command gets them from a node's lists. A portal reads its own node's files instead.
package protocol DeviceSurvey: Sendable {
    /// Unknown devices are omitted.
    func byOwner(_ devices: DeviceRanges) async throws -> [AccountID: DeviceRanges]

    func sums(of devices: DeviceRanges) async throws -> DeviceSums

    /// An owner's devices whose valid approval rests on a document.
    func approved(of owner: AccountID, on document: LogIndex) async throws -> DeviceRanges

    /// An owner's devices without a valid approval.
    func unapproved(of owner: AccountID) async throws -> DeviceRanges
    /// The result of running the rules on unsigned approvals; nil if the state is not at hand.
    ///
    /// - Throws: the refusal that one of them would get.
    func wattHours(
        issuedBy approvals: [ProtoReviewDocument], of owner: AccountID, reviewer: AccountID
    ) async throws -> UInt64?

    func requested(of owner: AccountID, by reservation: LogIndex) async throws -> RequestedDevices
}

/// The capacity of some devices, and their energy that waits for an approval.
package struct DeviceSums: Equatable, Sendable {
    /// Without unknown ones.
    package let devices: DeviceRanges
    package let watts: UInt64
    package let waitingWattHours: UInt64

    package init(devices: DeviceRanges, watts: UInt64, waitingWattHours: UInt64) {
        self.devices = devices
        self.watts = watts
        self.waitingWattHours = waitingWattHours
    }
}

/// The devices of one owner that a reservation asks for.
package struct RequestedDevices: Equatable, Sendable {
    package let all: DeviceRanges
    package let given: DeviceRanges
    /// Another reservation or an attested project has these in that time.
    package let promised: DeviceRanges
    package let suspended: DeviceRanges
    package let closed: DeviceRanges

    /// The devices that can still be committed.
    package var free: DeviceRanges {
        [given, promised, suspended, closed].reduce(all) { $0.removing($1) }
    }

    package init(
        all: DeviceRanges, given: DeviceRanges, promised: DeviceRanges, suspended: DeviceRanges,
        closed: DeviceRanges
    ) {
        self.all = all
        self.given = given
        self.promised = promised
        self.suspended = suspended
        self.closed = closed
    }
}

extension DeviceRanges {
    package func filter(_ isIncluded: (DeviceID) -> Bool) -> DeviceRanges {
        DeviceRanges(devices.filter(isIncluded))
    }

    package func union(_ others: DeviceRanges) -> DeviceRanges {
        DeviceRanges(merging: messages + others.messages)
    }

    package func intersection(_ others: DeviceRanges) -> DeviceRanges {
        removing(removing(others))
    }
}
