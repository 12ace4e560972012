import Foundation
package import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
package import Wire

/// Registers devices row by row, in as few transactions as their number permits.
///
/// What is most likely a slip is not registered: a certificate that it leads to cannot be taken
/// back once it is sold.
package struct DeviceImport {
    /// The rows that are looked up together.
    package static let batchSize = DevicePeriod.requestLimit
    /// Half of what the ledger takes, so that even the longest details fit into a transaction.
    private static let devicesPerTransaction = LedgerLimits.devicesPerTransaction / 2

    private let signer: Signer
    let channel: ProtoChannel
    /// Whether doubts are known to be none.
    let acceptsDoubts: Bool
    /// Whether devices that differ from the file are changed.
    let updates: Bool
    private let notify: (DeviceOutcome) -> Void
    private var twins: DeviceTwins
    private var series: DeviceSeries = .init()
    /// The first organisation of the platform that a row named.
    private var organisation: String?
    /// Changes that are not sent yet: each is a transaction, and many share a request.
    private var changes: [DeviceChange] = []
    /// The size of the log before the first look-up; nil unless changes can have conditions.
    private var entriesAtStart: UInt64?
    /// The batch's devices as they were before it, with nil for new ones. Each serves one row.
    private var resolved: [ExternalID: V1.Device?] = [:]
    /// What was found for the next batch.
    private var ahead: DeviceLookup.Found?

    package init(
        _ signer: Signer, channel: ProtoChannel, acceptsDoubts: Bool = false,
        updates: Bool = false, notify: @escaping (DeviceOutcome) -> Void
    ) {
        var confirmed: Signer = signer
        // Rows are checked here, where a doubt about one does not stop the others.
        confirmed.isConfirmed = true
        self.signer = confirmed
        self.channel = channel
        self.acceptsDoubts = acceptsDoubts
        self.updates = updates
        self.notify = notify
        twins = DeviceTwins(signer.client, owner: signer.account)
    }

    /// A signer without keys only checks the rows.
    private var isDryRun: Bool { signer.keys.isEmpty }

    private struct Candidate {
        let row: DeviceRow
        let hash: Digest
        let profile: Profile?
        let registration: ProtoDeviceRegistration
    }

    /// - Parameter next: the following call's items, which are looked up while these are submitted.
    package mutating func register(
        _ items: [Result<DeviceRow, RowProblem>], before next: [Result<DeviceRow, RowProblem>] = []
    ) async throws {
        if updates, entriesAtStart == nil, ahead == nil {
            entriesAtStart = try await signer.entriesForConditions()
        }
        let found = if let ahead { ahead } else { try await lookup(items).run() }
        (resolved, twins.prepared, ahead) = (found.devices, found.twins, nil)
        if !acceptsDoubts {
            try await series.prepare(
                items.compactMap { try? $0.get() },
                isNew: { found.devices[$0.externalID]??.id == nil }, twins, signer.client)
        }
        var candidates: [Candidate] = []
        for item in items {
            switch item {
            case .failure(let problem): refuse(nil, RefusedRow(problem))
            case .success(let row):
                if let candidate = try await candidate(row) { candidates.append(candidate) }
            }
        }
        try await submitChanges()
        guard !candidates.isEmpty else { return }
        if isDryRun { return try await check(candidates) }
        // A look-up of a name that is being registered would be out of date when it is used.
        let isIndependent = Set(candidates.map(\.row.externalID))
            .isDisjoint(with: next.compactMap { try? $0.get().externalID })
        let following = isIndependent && !next.isEmpty ? lookup(next) : nil
        async let foundAhead = following?.run()
        let profiles = candidates.compactMap(\.profile)
        try await KeptProfiles.keeping(profiles, signer) { try await submit(candidates, $0) }
        ahead = try await foundAhead
    }

    private func check(_ candidates: [Candidate]) async throws {
        for batch in candidates.batched(upTo: LedgerLimits.devicesPerTransaction) {
            let refusals: [Int: [V1.RefusedRow]] = try await .init(
                grouping: signer.client.refusedRows(
                    batch.map(\.registration), account: signer.account), by: \.row)
            for (index, row) in batch.map(\.row).enumerated() {
                if let refusal = refusals[index]?.first {
                    refuse(row, ImportProblem(refusal.reason))
                } else {
                    notify(DeviceOutcome(line: row.line, row: row, status: .registered))
                }
            }
        }
    }

    private func lookup(_ items: [Result<DeviceRow, RowProblem>]) -> DeviceLookup {
        DeviceLookup(items.compactMap { try? $0.get() }, signer) {
            !acceptsDoubts && !twins.isChecked($0)
        }
    }

    private mutating func device(_ id: ExternalID) async throws -> V1.Device? {
        if let device = resolved.removeValue(forKey: id) { return device }
        // A second row of a device is compared with what the first one made of it.
        if changes.contains(where: { $0.row.externalID == id }) { try await submitChanges() }
        return try await signer.client.device(named: id, of: signer.account)
    }

    /// Nil for a row that is settled: its device exists, or there is a doubt about it.
    private mutating func candidate(_ row: DeviceRow) async throws -> Candidate? {
        if let device = try await device(row.externalID) {
            try await compare(row, device, readBefore: entriesAtStart)
            return nil
        }
        let naming: DeviceNaming = try await signer.client.latestNaming(of: signer.account)
        let hash: Digest = try naming.newHash(of: row.externalID)
        var registration = ProtoDeviceRegistration()
        registration.externalIDHash = Data(hash.bytes)
        registration.details = row.details
        registration.countsFrom = row.countsFrom
        if let serial = row.meterSerial {
            guard let hash = DeviceNaming.hash(ofMeter: serial) else {
                refuse(
                    row,
                    ImportProblem(
                        Phrase("“{text}” is not a meter serial number.", ["text": serial.cell])))
                return nil
            }
            registration.details.meterHash = Data(hash.bytes)
        }
        if !acceptsDoubts, try await isDoubted(row) { return nil }
        let fields = row.profile.map {
            Profile.Field(name: $0.name, value: $0.value, salt: UInt8.salt())
        }
        let profile = Profile(fields: fields)
        registration.details.profileRoot = profile.map { Data($0.root.bytes) } ?? Data()
        return Candidate(row: row, hash: hash, profile: profile, registration: registration)
    }

    /// Refuses a row that is probably a mistake, and returns whether it did.
    private mutating func isDoubted(_ row: DeviceRow) async throws -> Bool {
        var doubts = row.doubts + [doubtOfOwner(row)].compactMap(\.self)
        let twin = try await twins.twin(of: row.details)
        if let twin { doubts.append(twin.doubt) }
        let wasSold = twin?.isSold == true
        if wasSold { doubts.append(Phrase("It was sold, and its buyer can take it over.")) }
        if doubts.isEmpty, let repeated = twins.claim(row.details, for: row) ?? series.claim(row) {
            doubts = [repeated]
        }
        guard !doubts.isEmpty else { return false }
        refuse(
            row,
            ImportProblem(Phrase(sentences: doubts), remedy: wasSold ? .takeOver : .acceptDoubts))
        return true
    }

    /// Every device goes to the signing account, whatever organisation its row names.
    private mutating func doubtOfOwner(_ row: DeviceRow) -> Phrase? {
        guard !row.organisation.isEmpty else { return nil }
        let named = row.organisation.hasPrefix("A") ? AccountID(argument: row.organisation) : nil
        if named == signer.account { return nil }
        if organisation == nil, named == nil {
            organisation = row.organisation
            signer.client.note(
                "organizationId is not read: \(signer.account) will own the devices.")
        }
        guard organisation != row.organisation else { return nil }
        return Phrase(
            """
            Its organizationId is {id}, but {account} would own it. Import each owner's devices \
            for that owner's account.
            """,
            ["id": row.organisation.cell, "account": signer.account.description])
    }

    private mutating func compare(_ row: DeviceRow, _ device: V1.Device, readBefore: UInt64?)
        async throws
    {
        guard row.countsFrom <= device.countsFrom?.rawValue ?? 0 else {
            return refuse(
                row,
                ImportProblem(
                    Phrase(
                        """
                        {device} counts from before {time}, which cannot be changed. Close it and \
                        register it under a new name.
                        """,
                        ["device": device.id.description, "time": Timestamp(row.countsFrom)])))
        }
        var comparison: DeviceComparison? = .init(device, row)
        if updates { try await comparison?.compareProfile(with: row.profile, signer) }
        guard let comparison, !comparison.differences.isEmpty else {
            return notify(
                DeviceOutcome(
                    line: row.line, row: row, status: .known, device: device.id,
                    nameHash: device.externalIdHash))
        }
        let doubts: [Phrase] = acceptsDoubts ? [] : try await doubts(about: comparison, row)
        guard updates, doubts.isEmpty else {
            let message: Phrase = .init(sentences: [comparison.phrase] + doubts)
            return refuse(row, ImportProblem(message, remedy: updates ? .acceptDoubts : .update))
        }
        guard !isDryRun else {
            return notify(
                DeviceOutcome(line: row.line, row: row, status: .updated, device: device.id))
        }
        changes.append(DeviceChange(row: row, comparison: comparison, readBefore: readBefore))
    }

    private mutating func doubts(about change: DeviceComparison, _ row: DeviceRow) async throws
        -> [Phrase]
    {
        guard let old = change.device.details else { return [] }
        let new: ProtoDeviceDetails = change.update.details
        let doubts: [Phrase] = try await twins.doubts(aboutChanging: old, to: new)
        guard doubts.isEmpty, PlantLikeness(old) != PlantLikeness(new) else { return doubts }
        return twins.claim(new, for: row).map { [$0] } ?? []
    }

    /// A row whose device somebody else has changed meanwhile is compared again.
    private mutating func submitChanges() async throws {
        while !changes.isEmpty {
            var outdated: [DeviceChange] = []
            try await KeptProfiles.keeping(changes.compactMap(\.comparison.profile), signer) {
                outdated = try await submitChanges($0)
            }
            guard !outdated.isEmpty else { return }
            let entries: UInt64? = try await signer.entriesForConditions()
            for change in outdated {
                let device: V1.Device =
                    try await signer.client.get(.device(change.comparison.device.id))
                try await compare(change.row, device, readBefore: entries)
            }
        }
    }

    /// - Returns: the changes that came too late.
    private mutating func submitChanges(_ kept: KeptProfiles?) async throws -> [DeviceChange] {
        var outdated: [DeviceChange] = []
        while !changes.isEmpty {
            let results = try await signer.submit(
                firstOf: changes.prefix(Signer.atOnce).map(\.submission), channel: channel,
                isMinimal: true)
            let sent = changes.prefix(results.count)
            changes.removeFirst(results.count)
            for (change, result) in zip(sent, results) {
                let (row, comparison) = (change.row, change.comparison)
                do {
                    let entry = try result.get().index
                    if let profile = comparison.profile {
                        try await signer.client.upload([profile], kept?.path)
                    }
                    notify(
                        DeviceOutcome(
                            line: row.line, row: row, status: .updated,
                            device: comparison.device.id,
                            nameHash: comparison.device.externalIdHash, entry: entry,
                            changes: comparison.differences))
                } catch ClientFailure.refused(let reason) where reason.code == .conditionOutdated {
                    outdated.append(change)
                } catch ClientFailure.refused(let reason) {
                    let first = Phrase(sentences: [
                        comparison.phrase, Phrase("It cannot be changed."),
                    ])
                    refuse(row, ImportProblem(reason, after: first))
                }
            }
        }
        return outdated
    }

    private func submit(_ candidates: [Candidate], _ kept: KeptProfiles?) async throws {
        // A full receipt repeats every device, which costs more than looking up the first one.
        let isLarge: Bool = candidates.count > DeviceImport.devicesPerTransaction
        try await signer.submit(
            lists: candidates.batched(upTo: DeviceImport.devicesPerTransaction), in: "devices",
            channel: channel, isMinimal: isLarge
        ) { candidates in
            .registerDevices(.with { $0.devices = candidates.map(\.registration) })
        } report: { results in
            var profiles: [Profile] = []
            let firsts: [Digest] = results.map { $0.0[0].hash }
            let found: [Digest: ResolvedDevice] =
                try await isLarge ? signer.client.resolve(firsts) : [:]
            for (candidates, result) in results {
                switch result {
                case .refused(let reason): refuse(candidates[0].row, ImportProblem(reason))
                case .done(let receipt):
                    try report(candidates, registeredBy: receipt, found)
                    profiles += candidates.compactMap(\.profile)
                }
            }
            // If this fails the devices are registered all the same, and the file has the profiles.
            try await signer.client.upload(profiles, kept?.path)
        }
    }

    private func report(
        _ candidates: [Candidate], registeredBy receipt: FinalReceipt,
        _ found: [Digest: ResolvedDevice]
    ) throws {
        let hash: Digest = candidates[0].hash
        var first: DeviceID? = receipt.events.first(V1.DevicesRegistered.self)?.first
        if first == nil { first = found[hash]?.id }
        guard let first else { throw ClientFailure.failed("the receipt names no devices") }
        for (index, candidate) in candidates.enumerated() {
            notify(
                DeviceOutcome(
                    line: candidate.row.line, row: candidate.row, status: .registered,
                    device: DeviceID(first.rawValue &+ UInt64(index)), nameHash: candidate.hash,
                    entry: receipt.index))
        }
    }

    private func refuse(_ row: DeviceRow, _ problem: ImportProblem) {
        refuse(row, RefusedRow(line: row.line, device: row.externalID.text, problem: problem))
    }

    private func refuse(_ row: DeviceRow?, _ refusal: RefusedRow) {
        notify(
            DeviceOutcome(
                line: refusal.line, row: row, status: .refused(refusal.problem), refusal: refusal))
    }
}
