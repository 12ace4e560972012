import GRDB
package import Ledger
package import Primitives
import Wire

/// Facts about thousands of devices, without reading the record of each.
extension ChainAccess {
    /// Unknown devices are omitted.
    package func devicesByOwner(_ devices: DeviceRanges) throws -> [AccountID: DeviceRanges] {
        var owned: [AccountID: [DeviceID]] = [:]
        for device in devices.devices {
            guard let summary = try DeviceSummary.read(device.rawValue, from: self) else {
                continue
            }
            owned[AccountID(summary.owner), default: []].append(device)
        }
        return owned.mapValues { DeviceRanges($0) }
    }

    package func capacityAndWaitingEnergy(of devices: DeviceRanges) throws
        -> (known: DeviceRanges, watts: UInt64, waitingWattHours: UInt64)
    {
        var known: [DeviceID] = []
        var watts: UInt64 = 0
        var waiting: UInt64 = 0
        for device in devices.devices {
            guard let summary = try DeviceSummary.read(device.rawValue, from: self) else {
                continue
            }
            known.append(device)
            watts += summary.watts
            waiting += try baseline(of: device).waitingWattHours
        }
        return (DeviceRanges(known), watts, waiting)
    }

    /// An owner's devices that a reservation asks for; nil if there is no such reservation.
    package func requestedDevices(of owner: AccountID, by entry: LogIndex, at time: Timestamp)
        throws
        -> (
            all: DeviceRanges, given: DeviceRanges, promised: DeviceRanges, suspended: DeviceRanges,
            closed: DeviceRanges
        )?
    {
        guard let value = try message(ProtoReservationValue.self, for: .reservation(entry)) else {
            return nil
        }
        let all: DeviceRanges = try devicesByOwner(value.devices)[owner] ?? DeviceRanges(kept: [])
        let start: Timestamp = Timestamp(value.terms.start)
        let end: Timestamp = Timestamp(value.terms.end)
        var promises: PromiseCheck = try PromiseCheck(self, at: time)
        var given: [DeviceID] = []
        var promised: [DeviceID] = []
        for device in all.devices {
            if try assignment(of: device, to: value) != nil {
                given.append(device)
            } else if try promises.has(device, from: start, until: end) {
                promised.append(device)
            }
        }
        let suspended: [DeviceID] = try suspendedDevices().map { DeviceID($0) }.filter(all.contains)
        let closed: [DeviceID] = try all.devices.filter {
            try lastRevision(of: $0)?.value.status != .active
        }
        return (
            all, DeviceRanges(given), DeviceRanges(promised), DeviceRanges(suspended),
            DeviceRanges(closed)
        )
    }

    /// The devices whose valid approval rests on a document, also if it only covers the time
    /// before a move.
    package func devices(approvedOn document: LogIndex) throws -> DeviceRanges {
        var named: [DeviceID] = []
        try forEachLeaf(of: .review) { key, value in
            let id: DeviceID = DeviceID(key.word1)
            guard key == .review(.device(id)),
                try decode(ProtoReviewValue.self, value, key).document == document.rawValue
            else { return }
            named.append(id)
        }
        return DeviceRanges(
            try named.filter {
                try validReview(of: .device($0)) != nil || baseline(of: $0).hasEarlierApproval
            })
    }

    package func devices(ownedBy owner: AccountID) throws -> DeviceRanges {
        let numbers: [Int64] = try Int64.fetchAll(
            db, sql: "SELECT device FROM account_device WHERE account = ?", arguments: [owner.sql])
        return DeviceRanges(numbers.map { DeviceID(unsigned($0)) })
    }

    /// Zero for a device without a profile of its owner's. Anybody can commit to another's root.
    package func profileRoots(ofDevices devices: [DeviceID], at time: Timestamp) throws -> [Digest]
    {
        try devices.map { id in
            let revision: ProtoDeviceValue? = try (device(id, at: time) ?? lastRevision(of: id))?
                .value
            guard let revision, let root = Digest(bytes: revision.details.profileRoot),
                try owner(ofProfile: root) == AccountID(revision.owner)
            else { return .zero }
            return root
        }
    }
}
