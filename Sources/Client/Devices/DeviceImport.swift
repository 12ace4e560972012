import Foundation
package import Intake
import Ledger
import Primitives
package import Wire

/// Registers devices row by row, in as few transactions as their number permits.
///
/// What is most likely a slip is not registered: a certificate that it leads to cannot be taken
/// back once it is sold.
package struct DeviceImport {
    private let signer: Signer
    let channel: ProtoChannel
    /// Whether doubts are known to be none.
    let acceptsDoubts: Bool
    /// Whether devices that differ from the file are changed.
    let updates: Bool
    /// Shows a doubt about a single device, and throws if the user does not want to go on.
    package var confirm: ((String) throws -> Void)?
    private let report: RowReport
    private var registered = 0
    private var known = 0
    private var refused = 0
    private var updated = 0
    private var twins: DeviceTwins
    /// The first organisation of the platform that a row named.
    private var organisation: String?
    /// Changes that are not sent yet: each is a transaction, and many share a request.
    private var changes: [(row: DeviceRow, comparison: DeviceComparison)] = []

    private static let acceptance = ". If it is right, give --accept-doubts"
    private static let change = ". --update changes it"

    /// A refusal without the option that overrules it; nil where none does.
    package static func question(in refusal: String) -> String? {
        [acceptance, change].first { refusal.hasSuffix($0) }
            .map { String(refusal.dropLast($0.count)) }
    }

    package init(
        _ signer: Signer, channel: ProtoChannel, acceptsDoubts: Bool = false,
        updates: Bool = false, tell: RowReport
    ) {
        self.signer = signer
        self.channel = channel
        self.acceptsDoubts = acceptsDoubts
        self.updates = updates
        report = tell
        twins = DeviceTwins(signer.client, owner: signer.account)
    }

    /// What names a row to people: a device that options tell is in no line.
    private func place(_ row: DeviceRow, _ gap: String) -> String {
        let line = channel != .csv ? "" : "line \(row.line)\(gap)"
        return line + row.externalID.text
    }

    private struct Candidate {
        let row: DeviceRow
        let profile: Profile?
        let registration: ProtoDeviceRegistration
    }

    package mutating func register(_ items: [Result<DeviceRow, RowProblem>]) async throws {
        var candidates: [Candidate] = []
        for item in items {
            switch item {
            case .failure(let problem): refuse(problem.line, "", "\(problem)")
            case .success(let row):
                if let candidate = try await candidate(row) { candidates.append(candidate) }
            }
        }
        try await submitChanges()
        guard !candidates.isEmpty else { return }
        let profiles = candidates.compactMap(\.profile)
        try await KeptProfiles.keeping(profiles, signer) { kept in
            while !candidates.isEmpty { candidates = try await submit(candidates, kept) }
        }
    }

    /// Nil for a row that is settled: its device exists, or there is a doubt about it.
    private mutating func candidate(_ row: DeviceRow) async throws -> Candidate? {
        // A second row of a device is compared with what the first one made of it.
        if changes.contains(where: { $0.row.externalID == row.externalID }) {
            try await submitChanges()
        }
        let hash = DeviceNaming.hash(of: row.externalID, owner: signer.account)
        if let device = try await DeviceNaming.device(hash, signer.client) {
            twins.exempt(device.id)
            compare(row, device)
            return nil
        }
        var registration = ProtoDeviceRegistration()
        registration.externalIDHash = Data(hash.bytes)
        registration.details = row.details
        registration.countsFrom = row.countsFrom
        if let serial = row.meterSerial {
            guard let hash = DeviceNaming.hash(ofMeter: serial) else {
                refuse(row, "“\(serial.prefix(40))” is not a meter serial number")
                return nil
            }
            registration.details.meterHash = Data(hash.bytes)
        }
        if !acceptsDoubts {
            var doubts = row.doubts + [doubtOfOwner(row)].compactMap(\.self)
            let twin = try await twins.twin(of: row.details)
            let wasSold = twin.map { !$0.json.text("buyer").isEmpty } ?? false
            if let twin {
                doubts.append(
                    "\(twin.id) of \(twin.json.text("owner")) has the same place, size and first "
                        + "day: one plant is registered once"
                        + (wasSold ? ". It was sold, and its buyer uses drec device take-over" : "")
                )
            }
            if twins.isRepeated(row.details) {
                signer.client.note(
                    "\(place(row, ", ")): an earlier row has the same place, size and first day. "
                        + "Close one of them if they are one plant.")
            }
            if !doubts.isEmpty {
                let sentence = doubts.joined(separator: "; ")
                guard channel == .cli, !wasSold else {
                    refuse(row, sentence + DeviceImport.acceptance)
                    return nil
                }
                // Who types one device sees it, and can change it.
                let question = "\(row.externalID): \(sentence)?"
                if let confirm { try confirm(question) } else { signer.client.note(question) }
            }
        }
        let fields = row.profile.map {
            Profile.Field(name: $0.name, value: $0.value, salt: UInt8.salt())
        }
        let profile = Profile(fields: fields)
        registration.details.profileRoot = profile.map { Data($0.root.bytes) } ?? Data()
        return Candidate(row: row, profile: profile, registration: registration)
    }

    /// Every device goes to the signing account, whatever organisation its row names.
    private mutating func doubtOfOwner(_ row: DeviceRow) -> String? {
        guard !row.organisation.isEmpty else { return nil }
        let named = row.organisation.hasPrefix("A") ? AccountID(argument: row.organisation) : nil
        if named == signer.account { return nil }
        if organisation == nil, named == nil {
            organisation = row.organisation
            signer.client.note(
                "organizationId is not read: \(signer.account) will own the devices.")
        }
        guard organisation != row.organisation else { return nil }
        return
            "its organizationId is \(row.organisation.prefix(40)), but \(signer.account) would own "
            + "it: import each owner's devices for that owner's account"
    }

    private mutating func compare(_ row: DeviceRow, _ device: OwnedDevice) {
        guard row.countsFrom <= device.json.time("countsFrom")?.rawValue ?? 0 else {
            return refuse(
                row,
                "\(device.id) counts from before \(Timestamp(row.countsFrom)), which cannot be "
                    + "changed: close it and register it under a new name")
        }
        guard let comparison = DeviceComparison(device, row), !comparison.differences.isEmpty else {
            known += 1
            return tell(row, device.id, status: "known", "  is registered", entry: nil)
        }
        guard updates else { return refuse(row, comparison.sentence + DeviceImport.change) }
        changes.append((row, comparison))
    }

    private mutating func submitChanges() async throws {
        while !changes.isEmpty {
            let results = try await signer.submit(
                firstOf: changes.map {
                    Signer.Submission(action: .updateDevice($0.comparison.update))
                }, channel: channel, isMinimal: true)
            let sent = changes.prefix(results.count)
            changes.removeFirst(results.count)
            for ((row, comparison), result) in zip(sent, results) {
                do {
                    let entry = try result.get().index
                    updated += 1
                    let remark = "  changed: " + comparison.differences.joined(separator: "; ")
                    tell(row, comparison.device.id, status: "updated", remark, entry: entry)
                } catch ClientFailure.refused(let reason) {
                    refuse(row, "\(comparison.sentence), and cannot be changed: \(reason)")
                }
            }
        }
    }

    /// Submits all candidates; where one is refused, gives the others for another try.
    private mutating func submit(
        _ candidates: [Candidate], _ kept: KeptProfiles?
    ) async throws -> [Candidate] {
        var action = ProtoRegisterDevices()
        action.devices = candidates.map(\.registration)
        do {
            let receipt = try await signer.submit(
                .registerDevices(action), channel: channel, itemsOf: "devices")
            guard
                case .device(let first)? = receipt.event("devicesRegistered")
                    .flatMap({ Identifier($0.text("first")) })
            else {
                throw ClientFailure.failed("the receipt names no devices")
            }
            var failure: (any Error)?
            do {
                try await signer.client.upload(candidates.compactMap(\.profile), kept?.path)
            } catch {
                failure = error
            }
            for (index, candidate) in candidates.enumerated() {
                registered += 1
                let device = DeviceID(first.rawValue &+ UInt64(index))
                tell(candidate.row, device, status: "registered", entry: receipt.index)
            }
            // The devices are registered all the same, and their profiles are in the file.
            if let failure { throw failure }
            return []
        } catch let refused as ItemRefused where candidates.indices.contains(refused.index) {
            // Leave it out and go on with the others (L9).
            refuse(candidates[refused.index].row, refused.reason.description)
            var others = candidates
            others.remove(at: refused.index)
            return others
        }
    }

    /// A row that has its device.
    private func tell(
        _ row: DeviceRow, _ device: DeviceID, status: String, _ remark: String = "",
        entry: LogIndex?
    ) {
        var object: [String: CanonicalJSON] = [
            "line": .integer(Int64(row.line)), "status": .string(status),
            "externalId": .string(row.externalID.text), "device": .string("\(device)"),
        ]
        object["entry"] = entry.map { .unsigned($0.rawValue) }
        report.row("\(place(row, "  "))  \(device)\(remark)", .object(object))
    }

    private mutating func refuse(_ row: DeviceRow, _ reason: String) {
        refuse(row.line, row.externalID.text, "\(place(row, ", ")): \(reason)")
    }

    private mutating func refuse(_ line: Int, _ id: String, _ reason: String) {
        refused += 1
        report.row(
            "\(reason)  refused",
            [
                "line": .integer(Int64(line)), "status": "refused", "externalId": .string(id),
                "reason": .string(reason),
            ])
    }

    /// Tells the sum of it; whether no row was refused.
    package func finish() -> Bool {
        report.row(
            "\(registered) registered, \(known) already registered, "
                + (updated > 0 ? "\(updated) changed, " : "") + "\(refused) refused",
            [
                "status": "summary", "registered": .integer(Int64(registered)),
                "known": .integer(Int64(known)), "updated": .integer(Int64(updated)),
                "refused": .integer(Int64(refused)),
            ])
        return refused == 0
    }
}
