import Catalogue
import Primitives
import Wire

/// Finds registered devices that look like the same plant, which could be certified twice.
struct DeviceTwins {
    private let client: NodeClient
    private let owner: AccountID
    /// The device that makes a likeness doubtful.
    private var twins: [PlantLikeness: V1.Device] = [:]
    /// The likenesses that were looked up. A set, since most of a million have no twin.
    private var checked: Set<PlantLikeness> = []
    /// For a node without the index: devices by the list that they were read from.
    private var lists: [String: [PlantLikeness: [V1.Device]]] = [:]
    /// The number of rows of this import with each likeness.
    private var rows: [PlantLikeness: Int] = [:]
    /// Devices that rows of this import name. They are no twins, or a repeated import would refuse
    /// rows that an uninterrupted one registers.
    private var named: Set<DeviceID> = []
    /// Likenesses of the current batch that no registered device has.
    private var unregistered: Set<PlantLikeness> = []

    init(_ client: NodeClient, owner: AccountID) {
        self.client = client
        self.owner = owner
    }

    mutating func exempt(_ device: DeviceID) { named.insert(device) }

    /// Looks a batch up together, so that only the rows that may have a twin cost a request.
    mutating func prepare(for details: [ProtoDeviceDetails]) async throws {
        let new = Set(details.compactMap(PlantLikeness.init).filter { !checked.contains($0) })
        unregistered = try await client.unregistered(among: Array(new)) ?? []
    }

    /// Counts a row, and returns whether it is the second one of a plant from 10 kW up.
    mutating func isRepeated(_ details: ProtoDeviceDetails) -> Bool {
        guard details.capacityWatts >= PlantLikeness.distinctWatts,
            let likeness = PlantLikeness(details)
        else { return false }
        rows[likeness, default: 0] += 1
        return rows[likeness] == 2
    }

    /// Another account's active device of the same likeness; from 10 kW up any such device.
    mutating func twin(of details: ProtoDeviceDetails) async throws -> V1.Device? {
        guard let likeness = PlantLikeness(details) else { return nil }
        if checked.contains(likeness) { return twins[likeness] }
        let twin = try await devices(like: details, likeness).first { item in
            guard item.details.flatMap(PlantLikeness.init) == likeness,
                !named.contains(item.id)
            else { return false }
            return details.capacityWatts >= PlantLikeness.distinctWatts
                || item.owner != owner && item.status == .active
        }
        checked.insert(likeness)
        twins[likeness] = twin
        return twin
    }

    private mutating func devices(
        like details: ProtoDeviceDetails, _ likeness: PlantLikeness
    ) async throws -> [V1.Device] {
        guard !unregistered.contains(likeness) else { return [] }
        if lists.isEmpty,
            let found = try await client.allIfSupported(.devices(likeness: likeness.hash))
        {
            return found
        }
        let year = CivilDay(Timestamp(details.commissioned)).year
        let list = ListResource.devices(
            country: CountryCode(details.country), kind: details.kind,
            commissioned: UInt32(clamping: year))
        if lists[list.path] == nil {
            var table: [PlantLikeness: [V1.Device]] = [:]
            try await client.forEach(list) { item in
                if let key = item.details.flatMap(PlantLikeness.init) {
                    table[key, default: []].append(item)
                }
                return true
            }
            lists[list.path] = table
        }
        return lists[list.path]?[likeness] ?? []
    }
}
