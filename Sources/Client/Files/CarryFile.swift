import Foundation
import Intake
import Ledger
import Primitives
import Wire

/// What devices' reads left over below one watt-hour, kept between runs.
///
/// `{"format": "drec-carry-1", "networks": {genesis hash: {"D5": 10⁻⁹ Wh}}, "pending":
/// {genesis hash: [{"transaction", "until", "carries"}]}}`: an owner's own id means another device
/// in another account, and D5 is another device on another network. One import at a time holds the
/// file, because another one would go on from fractions that the first has used already.
struct CarryFile {
    /// A submission on its way, and what devices have left over if it becomes final. Written before
    /// it is sent, so that an import that dies, or whose answer is lost, loses no fraction.
    private struct Pending {
        let transaction: Digest
        /// Unix seconds after which it cannot become final any more.
        let until: UInt64
        let carries: [DeviceID: FractionCarry]
    }

    private static let format = "drec-carry-1"
    private static let byteLimit = 64 * 1_024 * 1_024
    /// Submissions that are remembered, the latest ones.
    private static let pendingLimit = 8
    /// More of them are while they have no more devices than this: a request brings many that have
    /// one each.
    private static let pendingDevices = 4 * Signer.atOnce

    private let path: String
    private let network: Digest
    private let lock: FileLock
    private var networks: [String: CanonicalJSON] = [:]
    private var others: [String: CanonicalJSON] = [:]
    private var pending: [Pending] = []
    private(set) var carries: [DeviceID: FractionCarry] = [:]

    /// Opens the file, or stands for one that is made at the first ``save(_:)``.
    init(
        path: String, network: Digest, note: @Sendable (String) -> Void
    ) async throws {
        self.path = path
        self.network = network
        lock = try await FileLock(waitingFor: path + ".lock", note: note)
        guard FileManager.default.fileExists(atPath: path) else { return }
        guard
            let value = try? CanonicalJSON(
                parsing: try KeyFile.readFile(path), limit: CarryFile.byteLimit),
            let file = try? value.decoded(as: CarryContent.self), file.format == CarryFile.format
        else { throw ClientFailure.failed("\(path) is not a carry file") }
        networks = file.networks
        carries = try carries(in: networks[network.hex])
        others = file.pending ?? [:]
        for json in others[network.hex]?.array ?? [] {
            guard let item = try? json.decoded(as: CarryContent.Submission.self)
            else { throw ClientFailure.failed("\(path) is not a carry file: pending") }
            pending.append(
                Pending(
                    transaction: item.transaction, until: item.until,
                    carries: try carries(in: item.carries)))
        }
    }

    private func carries(in value: CanonicalJSON?) throws -> [DeviceID: FractionCarry] {
        var carries: [DeviceID: FractionCarry] = [:]
        for (name, remainder) in value?.object ?? [:] {
            guard let id = DeviceID(argument: name), let value = remainder.unsigned,
                let carry = FractionCarry(remainderNanoWattHours: value)
            else { throw ClientFailure.failed("\(path) is not a carry file: \(name)") }
            carries[id] = carry
        }
        return carries
    }

    /// Finds out what became of submissions whose end is not known, and takes over what those left
    /// that are final. One that the node still works on is waited for.
    mutating func settle(_ client: NodeClient) async throws {
        guard !pending.isEmpty else { return }
        var open: [Pending] = []
        for one in pending {
            switch try await client.end(of: one.transaction) {
            case .final: carries.merge(one.carries) { $1 }
            case .refused: break
            case .unknown:
                if one.until >= SystemClock.now.rawValue { open.append(one) }
            }
        }
        guard open.count < pending.count else { return }
        pending = open
        try write()
    }

    /// Notes what some devices will have left over if transactions become final.
    ///
    /// - Parameter sent: each one's bytes, before they are sent.
    mutating func expect(_ sent: [(bytes: Data, changed: [DeviceID: FractionCarry])]) throws {
        let known = pending.count
        for (bytes, changed) in sent where changes(changed) {
            let transaction = try Transaction(decoding: bytes, network: network)
            pending.append(
                Pending(
                    transaction: transaction.id, until: transaction.body.notAfter, carries: changed)
            )
        }
        guard pending.count > known else { return }
        var devices = pending.reduce(0) { $0 + $1.carries.count }
        while pending.count > CarryFile.pendingLimit, devices > CarryFile.pendingDevices {
            devices -= pending.removeFirst().carries.count
        }
        try write()
    }

    /// Keeps what some devices have left over now; the others' stay as they are.
    mutating func save(_ changed: [DeviceID: FractionCarry]) throws {
        let known = pending.count
        // What else was on its way for them has the same rows and cannot become final any more.
        pending.removeAll { $0.carries.keys.contains { changed[$0] != nil } }
        guard changes(changed) || pending.count < known else { return }
        carries.merge(changed) { $1 }
        try write()
    }

    private func changes(_ changed: [DeviceID: FractionCarry]) -> Bool {
        changed.contains { carries[$0.key, default: .zero] != $0.value }
    }

    private mutating func write() throws {
        networks[network.hex] = json(carries.filter { $0.value != .zero })
        others[network.hex] =
            pending.isEmpty
            ? nil
            : .array(
                pending.map { one in
                    [
                        "transaction": .string(one.transaction.hex), "until": .unsigned(one.until),
                        "carries": json(one.carries),
                    ]
                })
        var file: [String: CanonicalJSON] = [
            "format": .string(CarryFile.format), "networks": .object(networks),
        ]
        if !others.isEmpty { file["pending"] = .object(others) }
        try withExtendedLifetime(lock) {
            try Data(CanonicalJSON.object(file).canonicalBytes)
                .write(to: URL(fileURLWithPath: path), options: .atomic)
        }
    }

    private func json(_ carries: [DeviceID: FractionCarry]) -> CanonicalJSON {
        var members: [String: CanonicalJSON] = [:]
        for (id, carry) in carries {
            members["\(id)"] = .unsigned(carry.remainderNanoWattHours)
        }
        return .object(members)
    }
}

/// The file's members. Entries are by network, and those of other networks stay undecoded.
private struct CarryContent: Decodable {
    struct Submission: Decodable {
        let transaction: Digest
        let until: UInt64
        let carries: CanonicalJSON?
    }

    let format: String
    let networks: [String: CanonicalJSON]
    let pending: [String: CanonicalJSON]?
}
