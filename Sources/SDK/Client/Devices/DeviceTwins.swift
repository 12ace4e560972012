import Intake
import LedgerSchema
import Localization
import Primitives
import Wire

/// Finds registered devices that look like the same plant, which could be certified twice.
struct DeviceTwins {
    /// A registered device of a likeness.
    struct Twin {
        let id: DeviceID
        let owner: AccountID
        let isActive: Bool
        let isSold: Bool

        var doubt: Phrase {
            Phrase(
                """
                {device} of {owner} has the same place, size and commissioning date: a device is \
                registered only once.
                """, ["device": id.description, "owner": owner.description])
        }
    }

    private let client: NodeClient
    private let owner: AccountID
    /// The device that makes a likeness doubtful.
    private var twins: [PlantLikeness: Twin] = [:]
    /// The likenesses that were looked up. A set, since most of a million have no twin.
    private var checked: Set<PlantLikeness> = []
    /// The first row of this import with each likeness, for plants from 10 kW up.
    private var rows: [PlantLikeness: (line: Int, name: ExternalID)] = [:]
    /// The devices of the current batch's likenesses, so that its rows need no request.
    var prepared: [PlantLikeness: [Twin]] = [:]

    init(_ client: NodeClient, owner: AccountID) {
        self.client = client
        self.owner = owner
    }

    func isChecked(_ likeness: PlantLikeness) -> Bool { checked.contains(likeness) }

    /// Remembers a row that will be recorded, unless an earlier one describes the same plant.
    ///
    /// - Returns: the doubt about such a repetition.
    mutating func claim(_ details: ProtoDeviceDetails, for row: DeviceRow) -> Phrase? {
        guard details.capacityWatts >= PlantLikeness.distinctWatts,
            let likeness = PlantLikeness(details)
        else { return nil }
        guard let first = rows[likeness], first.name != row.externalID else {
            rows[likeness] = (row.line, row.externalID)
            return nil
        }
        return Self.doubt(line: first.line)
    }

    static func doubt(line: Int) -> Phrase {
        Phrase(
            """
            Line {line} has the same place, size and commissioning date: a device is registered \
            only once.
            """, ["line": String(line)])
    }

    /// The owner's active devices of a likeness.
    func series(of likeness: PlantLikeness) async throws -> [Twin] {
        try await devices(of: likeness).filter(isInSeries)
    }

    /// The registered device that these details may repeat.
    mutating func twin(of details: ProtoDeviceDetails) async throws -> Twin? {
        guard let likeness = PlantLikeness(details) else { return nil }
        if checked.contains(likeness) { return twins[likeness] }
        let twin: Twin? = try await devices(of: likeness).first { repeats($0, details) }
        checked.insert(likeness)
        twins[likeness] = twin
        return twin
    }

    /// The same for a take-over. The plant's earlier devices are closed, and the seller's others
    /// were its neighbours all along.
    func twin(of details: ProtoDeviceDetails, soldBy seller: AccountID) async throws -> Twin? {
        guard let likeness = PlantLikeness(details) else { return nil }
        return try await devices(of: likeness).first {
            $0.isActive && $0.owner != seller && repeats($0, details)
        }
    }

    /// The doubts that a change raises, without those that the device had before.
    mutating func doubts(aboutChanging old: ProtoDeviceDetails, to new: ProtoDeviceDetails)
        async throws -> [Phrase]
    {
        let doubts: [Phrase] = DeviceDoubts.doubts(aboutChanging: old, to: new)
        guard PlantLikeness(old) != PlantLikeness(new), let twin = try await twin(of: new) else {
            return doubts
        }
        return doubts + [twin.doubt]
    }

    /// Below 10 kW the owner's active devices are left to ``DeviceSeries``. A closed or sold one
    /// counts: its past energy could be submitted again.
    private func repeats(_ twin: Twin, _ details: ProtoDeviceDetails) -> Bool {
        details.capacityWatts >= PlantLikeness.distinctWatts || !isInSeries(twin)
    }

    private func isInSeries(_ twin: Twin) -> Bool { twin.owner == owner && twin.isActive }

    private func devices(of likeness: PlantLikeness) async throws -> [Twin] {
        if let found = prepared[likeness] { return found }
        let found: [V1.Device] = try await client.all(.devices(likeness: likeness.hash))
        return found.filter { $0.details.flatMap(PlantLikeness.init) == likeness }.map(Twin.init)
    }
}

extension DeviceTwins.Twin {
    fileprivate init(_ device: V1.Device) {
        self.init(
            id: device.id, owner: device.owner, isActive: device.status == .active,
            isSold: device.buyer != nil)
    }
}
