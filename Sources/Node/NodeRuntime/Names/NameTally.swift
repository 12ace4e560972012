import Gateway
import LedgerSchema
import Primitives

/// An owner's devices by the seeds that their names' hashes need. A hash never changes, so each
/// device is read only once.
struct NameTally: Sendable {
    private(set) var last: DeviceID = .init(0)
    private var plainDevices: Int = 0
    private var devices: [UInt64: [DeviceID]] = [:]

    /// - Parameter device: later than ``last``.
    mutating func add(_ device: DeviceID, hash: Digest) {
        last = device
        guard let id = NameSecret.seedID(in: hash) else {
            plainDevices += 1
            return
        }
        devices[id, default: []].append(device)
    }

    /// New names get the secret that the ledger saw first. Until there is one, all members choose
    /// the lowest seed, so that colleagues who register at different nodes agree.
    func secrets(of owner: AccountID, seeds: [UInt64: Digest]) -> OwnerSecrets {
        var result: OwnerSecrets = .init(owner: owner)
        result.plainDevices = plainDevices
        result.secrets = devices.sorted { $0.value[0] < $1.value[0] }.compactMap { id, devices in
            seeds[id].map { .init(NameSecret(seed: $0, owner: owner), devices: devices.count) }
        }
        if result.secrets.isEmpty, let lowest = seeds.values.min() {
            result.secrets = [.init(NameSecret(seed: lowest, owner: owner), devices: 0)]
        }
        return result
    }

    func devices(without seeds: [UInt64: Digest]) -> [DeviceID] {
        devices.filter { seeds[$0.key] == nil }.flatMap(\.value).sorted()
    }
}
