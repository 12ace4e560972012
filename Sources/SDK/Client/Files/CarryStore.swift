import Foundation
import Intake
import Primitives

/// The contents of a carry file, and how they reach the disk.
///
/// `{"format": "drec-carry-1", "networks": {genesis hash: {"D5": 10⁻⁹ Wh}}, "pending":
/// {genesis hash: [{"transaction", "until", "carries"}]}}`: an owner's own id means another device
/// in another account, and D5 is another device on another network.
///
/// Rewriting a fleet's file for each batch would be quadratic, so changes to a large file are lines
/// of `FILE.journal`: `{"network", "carries", "sent", "ended"}`. Applying the whole journal twice
/// gives the same result as once, so a crash between folding and deleting it does no harm.
struct CarryStore {
    /// A submission on its way, and what devices have left over if it becomes final. Written before
    /// it is sent, so that an import that dies, or whose answer is lost, loses no fraction.
    struct Submission {
        let transaction: Digest
        /// Unix seconds after which it cannot become final any more.
        let until: UInt64
        let carries: [DeviceID: FractionCarry]
    }

    /// What one write changes.
    struct Change {
        var carries: [DeviceID: FractionCarry] = [:]
        var sent: [Submission] = []
        /// Submissions that are no longer pending.
        var ended: Set<Digest> = []
    }

    private static let format = "drec-carry-1"
    private static let byteLimit = 64 * 1_024 * 1_024
    /// Up to so many devices, rewriting the file costs no more than appending to a journal.
    private static let rewrittenDevices = 2_000
    /// The oldest submissions are forgotten while all together have more devices than this. It is
    /// several times what an import has on its way.
    private static let pendingDevices = 100_000

    private let path: String
    private let network: Digest
    /// The entries of other networks, undecoded.
    private var networks: [String: CanonicalJSON] = [:]
    private var otherPending: [String: CanonicalJSON] = [:]
    private(set) var carries: [DeviceID: FractionCarry] = [:]
    private(set) var pending: [Submission] = []
    private var journal: FileHandle?
    private var journalBytes = 0

    private var journalPath: String { path + ".journal" }

    /// Folds the journal of an import that was killed into the file first.
    init(path: String, network: Digest) throws {
        let journalPath = path + ".journal"
        if FileManager.default.fileExists(atPath: journalPath) {
            // The text after the last line feed was never complete, so nothing relied on it.
            let lines = try KeyFile.readFile(journalPath, limit: 2 * CarryStore.byteLimit)
                .split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).dropLast()
            var earlier: CarryStore?
            for bytes in lines {
                guard let line: JournalLine = CarryStore.decoded(Array(bytes)),
                    line.network == earlier?.network ?? line.network
                else { throw ClientFailure.failed("\(journalPath) is not a carry file's journal") }
                if earlier == nil { earlier = try CarryStore(reading: path, network: line.network) }
                try earlier?.apply(line)
            }
            try earlier?.write()
            try FileManager.default.removeItem(atPath: journalPath)
            try DurableFile.keepName(of: journalPath)
        }
        try self.init(reading: path, network: network)
    }

    private init(reading path: String, network: Digest) throws {
        (self.path, self.network) = (path, network)
        guard FileManager.default.fileExists(atPath: path) else { return }
        guard let file: Content = CarryStore.decoded(try KeyFile.readFile(path)),
            file.format == CarryStore.format
        else { throw ClientFailure.failed("\(path) is not a carry file") }
        (networks, otherPending) = (file.networks, file.pending ?? [:])
        carries = try carries(in: networks.removeValue(forKey: network.hex))
        pending = try submissions(in: otherPending.removeValue(forKey: network.hex))
    }

    func differs(from changed: [DeviceID: FractionCarry]) -> Bool {
        changed.contains { carries[$0.key, default: .zero] != $0.value }
    }

    /// Applies a change, and returns when it is on the disk.
    mutating func record(_ change: Change) throws {
        guard !change.carries.isEmpty || !change.sent.isEmpty || !change.ended.isEmpty else {
            return
        }
        apply(change)
        let devices = pending.reduce(carries.count) { $0 + $1.carries.count }
        guard journal != nil || devices > CarryStore.rewrittenDevices else { return try write() }
        try append(change)
        if journalBytes > CarryStore.byteLimit { try foldJournal() }
    }

    mutating func foldJournal() throws {
        guard journal != nil else { return }
        try write()
        try FileManager.default.removeItem(atPath: journalPath)
        try DurableFile.keepName(of: journalPath)
        (journal, journalBytes) = (nil, 0)
    }

    private mutating func apply(_ change: Change) {
        for (device, carry) in change.carries { carries[device] = carry == .zero ? nil : carry }
        let replaced = change.ended.union(change.sent.map(\.transaction))
        pending = pending.filter { !replaced.contains($0.transaction) } + change.sent
        var devices = pending.reduce(0) { $0 + $1.carries.count }
        while devices > CarryStore.pendingDevices { devices -= pending.removeFirst().carries.count }
    }

    // MARK: Reading

    private static func decoded<Value: Decodable>(_ bytes: [UInt8]) -> Value? {
        try? CanonicalJSON(parsing: bytes, limit: byteLimit).decoded()
    }

    private mutating func apply(_ line: JournalLine) throws {
        apply(
            Change(
                carries: try carries(in: line.carries), sent: try submissions(in: line.sent),
                ended: Set(line.ended)))
    }

    private func carries(in value: CanonicalJSON?) throws -> [DeviceID: FractionCarry] {
        var carries = [DeviceID: FractionCarry](minimumCapacity: value?.object?.count ?? 0)
        for (name, remainder) in value?.object ?? [:] {
            guard let id = DeviceID(argument: name), let value = remainder.unsigned,
                let carry = FractionCarry(remainderNanoWattHours: value)
            else { throw ClientFailure.failed("\(path) is not a carry file: \(name)") }
            carries[id] = carry
        }
        return carries
    }

    private func submissions(in value: CanonicalJSON?) throws -> [Submission] {
        try (value?.array ?? []).map { json in
            guard let item = try? json.decoded(as: Content.Submission.self)
            else { throw ClientFailure.failed("\(path) is not a carry file: pending") }
            return Submission(
                transaction: item.transaction, until: item.until,
                carries: try carries(in: item.carries))
        }
    }

    // MARK: Writing

    private func write() throws {
        var (networks, allPending) = (networks, otherPending)
        networks[network.hex] = json(carries)
        if !pending.isEmpty { allPending[network.hex] = json(pending) }
        var file: [String: CanonicalJSON] = [
            "format": .string(CarryStore.format), "networks": .object(networks),
        ]
        if !allPending.isEmpty { file["pending"] = .object(allPending) }
        try Data(CanonicalJSON.object(file).canonicalBytes)
            .write(to: URL(fileURLWithPath: path), options: .atomic)
    }

    private mutating func append(_ change: Change) throws {
        let line: CanonicalJSON = [
            "network": .string(network.hex), "carries": json(change.carries),
            "sent": json(change.sent), "ended": .array(change.ended.map { .string($0.hex) }),
        ]
        if journal == nil {
            try DurableFile.create(journalPath, with: [])
            journal = try FileHandle(forWritingTo: URL(fileURLWithPath: journalPath))
        }
        let bytes = line.canonicalBytes + [UInt8(ascii: "\n")]
        // A write that failed may have left half a line.
        try journal?.truncate(atOffset: UInt64(journalBytes))
        try journal?.write(contentsOf: bytes)
        try journal?.synchronize()
        journalBytes += bytes.count
    }

    private func json(_ submissions: [Submission]) -> CanonicalJSON {
        .array(
            submissions.map { one in
                [
                    "transaction": .string(one.transaction.hex), "until": .unsigned(one.until),
                    "carries": json(one.carries),
                ]
            })
    }

    private func json(_ carries: [DeviceID: FractionCarry]) -> CanonicalJSON {
        var members = [String: CanonicalJSON](minimumCapacity: carries.count)
        for (id, carry) in carries {
            members[id.description] = .unsigned(carry.remainderNanoWattHours)
        }
        return .object(members)
    }
}

/// The file's members.
private struct Content: Decodable {
    struct Submission: Decodable {
        let transaction: Digest
        let until: UInt64
        let carries: CanonicalJSON?
    }

    let format: String
    let networks: [String: CanonicalJSON]
    let pending: [String: CanonicalJSON]?
}

private struct JournalLine: Decodable {
    let network: Digest
    let carries: CanonicalJSON
    let sent: CanonicalJSON
    let ended: [Digest]
}
