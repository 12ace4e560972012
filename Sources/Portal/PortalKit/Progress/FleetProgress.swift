import Client
import Ledger
package import LedgerSchema
package import Localization
package import Markup
package import Primitives

/// The energy of some owners' devices, with one reason for each Wh that waits.
package struct FleetProgress: Sendable {
    /// The devices of one owner that have the same reason.
    package struct Group: Sendable {
        package let reason: WaitingReason
        package let owner: AccountID
        /// The papers or the recall that the reason is about.
        package let subject: LogIndex?
        package fileprivate(set) var devices: [DeviceID] = []
        package fileprivate(set) var wattHours: UInt64 = 0
    }

    private struct Key: Hashable {
        let reason: WaitingReason
        let owner: AccountID
        let subject: LogIndex?
    }

    package let devices: [DeviceProgress]
    package private(set) var recorded: UInt64 = 0
    package private(set) var issued: UInt64 = 0
    package private(set) var watts: UInt64 = 0
    package private(set) var approvedCount: Int = 0
    /// The one with most energy first. Some have none yet.
    package let groups: [Group]
    /// The start of required approvals; 0 on a network that has not announced any.
    package var approvalsFrom: Timestamp = .init(0)
    /// By their number.
    package var papers: [LogIndex: (reviewer: String, sent: Timestamp)] = [:]

    package init(_ devices: [DeviceProgress] = []) {
        var groups: [Key: Group] = [:]
        func add(
            _ energy: UInt64, of device: DeviceProgress, _ reason: WaitingReason,
            _ subject: LogIndex? = nil
        ) {
            let key: Key = .init(reason: reason, owner: device.owner, subject: subject)
            groups[key, default: Group(reason: reason, owner: device.owner, subject: subject)]
                .devices.append(device.id)
            groups[key]?.wattHours += energy
        }
        for device in devices {
            recorded += device.recorded
            issued += device.issued
            watts += device.watts
            if device.isApproved { approvedCount += 1 }
            if let reason = device.obstacle {
                add(device.blocked, of: device, reason, device.subject)
            }
            if device.held > 0 { add(device.held, of: device, .unusuallyHigh) }
            if device.unattested > 0 { add(device.unattested, of: device, .withAttestors) }
            if device.ready > 0 { add(device.ready, of: device, .ready) }
        }
        self.devices = devices
        self.groups = groups.values.sorted {
            ($1.wattHours, $0.devices[0]) < ($0.wattHours, $1.devices[0])
        }
    }

    package var waiting: UInt64 { groups.reduce(0) { $0 + $1.wattHours } }

    package var needsApprovals: Bool { approvalsFrom.rawValue > 0 }

    package func reviewer(of papers: LogIndex?) -> PhraseValue {
        .user(papers.flatMap { self.papers[$0]?.reviewer } ?? "")
    }

    /// The state of a device's approval.
    package func badge(of device: DeviceProgress) -> HTML {
        guard let reason = device.obstacle else {
            return device.isApproved ? .status(tr("Approved"), .good, icon: .check) : "–"
        }
        guard reason == .withReviewer, let sent = device.subject.flatMap({ papers[$0]?.sent })
        else {
            return .status(HTML(reason.phrase), needsApprovals ? .waiting : .neutral)
        }
        let text = Phrase(
            "{name}, since {day}", ["name": reviewer(of: device.subject), "day": CivilDay(sent)])
        return .cell(.status(HTML(reason.phrase), .neutral, icon: .clock), detail: HTML(text))
    }
}
