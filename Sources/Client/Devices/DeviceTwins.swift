import Catalogue
import Primitives
import Wire

/// Finds registered devices that look like the same plant, which could be certified twice.
struct DeviceTwins {
    private let client: NodeClient
    private let owner: AccountID
    /// The device that makes a likeness doubtful, for each one that was looked up.
    private var twins: [PlantLikeness: OwnedDevice?] = [:]
    /// For a node without the index: devices by the list that they were read from.
    private var lists: [String: [PlantLikeness: [CanonicalJSON]]] = [:]
    /// The number of rows of this import with each likeness.
    private var rows: [PlantLikeness: Int] = [:]
    /// Devices that rows of this import name. They are no twins, or a repeated import would refuse
    /// rows that an uninterrupted one registers.
    private var named: Set<String> = []

    init(_ client: NodeClient, owner: AccountID) {
        self.client = client
        self.owner = owner
    }

    mutating func exempt(_ device: DeviceID) { named.insert("\(device)") }

    /// Counts a row, and returns whether it is the second one of a plant from 10 kW up.
    mutating func isRepeated(_ details: ProtoDeviceDetails) -> Bool {
        guard details.capacityWatts >= PlantLikeness.distinctWatts,
            let likeness = PlantLikeness(details)
        else { return false }
        rows[likeness, default: 0] += 1
        return rows[likeness] == 2
    }

    /// Another account's active device of the same likeness; from 10 kW up any such device.
    mutating func twin(of details: ProtoDeviceDetails) async throws -> OwnedDevice? {
        guard let likeness = PlantLikeness(details) else { return nil }
        if let known = twins[likeness] { return known }
        let twin = try await devices(like: details, likeness).first { item in
            guard ProtoDeviceDetails(item).flatMap(PlantLikeness.init) == likeness,
                !named.contains(item.text("id"))
            else { return false }
            return details.capacityWatts >= PlantLikeness.distinctWatts
                || item.text("owner") != "\(owner)" && item.text("status") == "active"
        }.flatMap(OwnedDevice.init)
        twins[likeness] = .some(twin)
        return twin
    }

    private mutating func devices(
        like details: ProtoDeviceDetails, _ likeness: PlantLikeness
    ) async throws -> [CanonicalJSON] {
        if lists.isEmpty,
            let found = try await client.allIfSupported("/v1/devices?likeness=\(likeness.hash)")
        {
            return found
        }
        let year = CivilDay(Timestamp(details.commissioned)).year
        let path =
            "/v1/devices?country=\(details.country)&kind=\(details.kind)&commissioned=\(year)"
        if lists[path] == nil {
            var table: [PlantLikeness: [CanonicalJSON]] = [:]
            try await client.forEach(path) { item in
                if let key = ProtoDeviceDetails(item).flatMap(PlantLikeness.init) {
                    table[key, default: []].append(item)
                }
                return true
            }
            lists[path] = table
        }
        return lists[path]?[likeness] ?? []
    }
}
