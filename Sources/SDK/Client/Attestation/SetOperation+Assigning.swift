import Ledger
import LedgerSchema
import Localization
package import Primitives
package import Wire

extension ProtoAssignDevices {
    /// - Parameters:
    ///   - devices: ascending.
    ///   - project: nil for devices that leave their project.
    package init(_ devices: [DeviceID], to project: PoolID?, from: Timestamp) {
        self.init()
        self.project = project?.rawValue ?? 0
        self.from = from.rawValue
        self.devices = devices.map(\.rawValue)
    }
}

/// What became of one device of a set that was to be assigned.
package enum AssignmentResult {
    case assigned(entry: LogIndex)
    case known
    case refused(FailureReason)
}

extension SetOperation {
    /// Assigns any number of devices. One that is refused does not stop the others.
    ///
    /// - Parameter groups: each device once; no project for devices that leave theirs.
    package func assign(
        _ groups: [(project: PoolID?, devices: [DeviceID])], from: Timestamp,
        channel: ProtoChannel, report: (DeviceID, AssignmentResult) -> Void
    ) async throws {
        // The ledger would refuse them one by one, and for their date once they have readings.
        let current = try await signer.client.openAssignments(of: groups.flatMap(\.devices))
        let pools: [PoolID: V1.Project] = try await signer.client.projects(
            current.values.filter { $0.start > from }.map(\.project))
        var settled: Set<DeviceID> = []
        func settle(_ device: DeviceID, _ result: AssignmentResult) {
            settled.insert(device)
            report(device, result)
        }
        for (project, devices) in groups {
            for device in devices {
                guard let open = current[device], open.project == project else { continue }
                // A tie, unlike an attested pool, can be moved back.
                if open.start > from, pools[open.project]?.kind == .default { continue }
                settle(
                    device, open.start <= from ? .known : .refused(Self.startsLater(open, device))
                )
            }
        }
        func lists() -> [[Assigned]] {
            groups.flatMap { project, devices in
                devices.filter { !settled.contains($0) }.sorted().map { (project, $0) }
                    .batched(upTo: LedgerLimits.devicesPerTransaction)
            }
        }
        do {
            try await assign(lists(), from: from, channel, report: settle)
        } catch is Unconfirmed {
            let check = DoubleCountingGuard(
                signer: signer, genesis: try await signer.genesis())
            for actions in lists().map({ Self.action($0, from) })
                .batched(upTo: Self.checkedDevices, weight: \.devices.count)
            {
                for (project, devices) in try await check.outsideRegions(actions) {
                    for device in devices {
                        let doubt = DoubleCountingGuard.outside([device], of: project)
                        settle(device, .refused(Signer.unconfirmed(doubt)))
                    }
                }
            }
            try await assign(lists(), from: from, channel, report: settle)
        }
    }

    /// The ledger calls an earlier start in the same project "already so", and changes nothing.
    static func startsLater(_ open: OpenAssignment, _ device: DeviceID) -> FailureReason {
        FailureReason(
            Phrase(verbatim: "It is in \(open.project) only from \(open.start)."),
            advice: """
                If it has no later readings, take it out with drec pool assign --devices \
                \(device) --from \(open.start), then repeat this command.
                """)
    }

    private typealias Assigned = (project: PoolID?, device: DeviceID)

    /// Bounds the memory that the devices' records take.
    private static let checkedDevices = 50_000

    private static func action(_ list: [Assigned], _ from: Timestamp) -> ProtoAssignDevices {
        ProtoAssignDevices(list.map(\.device), to: list[0].project, from: from)
    }

    private func assign(
        _ lists: [[Assigned]], from: Timestamp, _ channel: ProtoChannel,
        report: (DeviceID, AssignmentResult) -> Void
    ) async throws {
        let parts: [[[Assigned]]] = lists.batched(upTo: Self.checkedDevices, weight: \.count)
        for (index, part) in parts.enumerated() {
            try await submit(
                lists: part, in: "devices", channel: channel, isLast: index == parts.count - 1
            ) {
                .assignDevices(Self.action($0, from))
            } report: { items, result in
                let outcome: AssignmentResult =
                    switch result {
                    case .done(let receipt): .assigned(entry: receipt.index)
                    case .refused(let reason): reason.code == .alreadySo ? .known : .refused(reason)
                    }
                for item in items { report(item.device, outcome) }
            }
        }
    }
}
