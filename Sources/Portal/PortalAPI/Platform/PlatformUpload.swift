package import Client
import Intake
import Localization
package import PortalCore
import PortalImports
import Primitives
import Wire

/// Records the file of a job that came through `bulk-upload`, by the rules of single requests.
struct PlatformUpload {
    private let job: Job
    private let signer: Signer
    private let context: PortalContext
    private let directory: PlatformDirectory
    private var counts: Job.Counts = Job.Counts()
    private var refused: JobRefusals = JobRefusals()

    init(_ job: Job, _ signer: Signer, _ context: PortalContext) async throws {
        self.job = job
        self.signer = signer
        self.context = context
        directory = PlatformDirectory(
            client: signer.client, store: context.store,
            network: try await signer.client.network())
    }

    mutating func run(_ files: UploadFiles) async throws {
        let table: TableFile = try TableFile(path: files.file(job.id))
        var file: RowFile<PlatformTable>
        var recorder: PlatformRecorder?
        if job.kind == .devices {
            file = try PlatformTable.rows(
                of: table, required: PlatformFields.requiredDeviceFields,
                optional: PlatformFields.deviceFields + ["organizationId"])
            try await KeptProfiles.deliverEarlier(signer)
        } else {
            // The platform's template prescribes mm/dd/yyyy.
            file = try PlatformTable.rows(
                of: table,
                required: [
                    "externalId|deviceExternalId|serialNumber|deviceSerialNumber|deviceId|id",
                    "type",
                    "unit", "value", "endDate|endtimestamp",
                ], optional: ["startDate|starttimestamp", "timezone"], usualDates: .monthFirst)
            recorder = try await PlatformRecorder(
                context, signer, carries: signer.carryPath, channel: job.channel)
        }
        while let batch = try file.nextBatch() {
            for case .failure(let problem) in batch { refused.add(RefusedRow(problem)) }
            let rows: [PlatformFields] = batch.compactMap { try? $0.get() }
            if let recorder { try await record(rows, recorder) } else { try await register(rows) }
            counts.refused = refused.summary.count
            try await context.store.report(
                job.id, done: Int64(clamping: file.position), counts)
        }
        try recorder?.close()
        guard !refused.reasons.isEmpty else { return }
        try files.save(
            refused.summary, rows: table.text(of: refused.reasons, header: file.header),
            ofJob: job.id)
    }

    private mutating func register(_ rows: [PlatformFields]) async throws {
        let imported: [UInt64: AccountID] = try await context.store.importedAccounts()
        let devices: [DeviceRow] = rows.compactMap { row in
            refusing { [job] in
                // The template's own example has ids that mean nothing here.
                let id: UInt64 = (try? row.number("organizationId")) ?? 0
                let named: AccountID? =
                    imported[id] ?? PlatformID.number(in: id).map { AccountID($0) }
                guard named == nil || named == job.account else {
                    throw row.problem("organizationId", "the upload is for another organization")
                }
                return try row.device()
            }
        }
        let outcomes: [DeviceOutcome] = try await directory.register(
            try await withoutClashes(devices), by: signer, channel: job.channel,
            acceptsDoubts: job.replaces)
        for row in outcomes.compactMap(\.refusal) { refused.add(row) }
        counts.known += outcomes.count { $0.status == .known }
        counts.recorded += outcomes.count { $0.status == .registered }
    }

    /// If one device's name were another's serial number, readings could go to the wrong one.
    private mutating func withoutClashes(_ rows: [DeviceRow]) async throws -> [DeviceRow] {
        func names(_ row: DeviceRow) -> [String] {
            [row.writtenName, row.meterSerial].compactMap { $0?.lowercased() }
        }
        let known: [String: NamedDevice] = try await directory.devices(
            named: Set(rows.flatMap(names)), of: job.account)
        let records: [DeviceID: V1.Device] = try await signer.client.devices(known.values.map(\.id))
        var holders: [String: Digest] = known.filter { records[$0.value.id]?.status == .active }
            .mapValues(\.hash)
        let naming: DeviceNaming = try await signer.client.latestNaming(of: job.account)
        return try rows.filter { row in
            let existing: Digest? = known[row.writtenName.lowercased()].map(\.hash)
            let own: Digest =
                if let existing, naming.isName(row.externalID, of: existing) {
                    existing
                } else {
                    try naming.newHash(of: row.externalID)
                }
            if let name = names(row).first(where: { holders[$0] != nil && holders[$0] != own }) {
                let problem: Phrase = Phrase(
                    "Another device has “{name}” as its name or serial number.",
                    ["name": PhraseValue.user(name)])
                refused.add(
                    RefusedRow(
                        line: row.line, device: row.writtenName, problem: ImportProblem(problem)))
                return false
            }
            for name in names(row) { holders[name] = own }
            return true
        }
    }

    private mutating func record(_ rows: [PlatformFields], _ recorder: PlatformRecorder)
        async throws
    {
        let devices: [String: NamedDevice] = try await directory.devices(
            named: Set(rows.compactMap { $0["externalId"] }), of: job.account)
        let records: [DeviceID: V1.Device] = try await signer.client.devices(
            Array(Set(devices.values.map(\.id))))
        var readable: [(row: PlatformFields, reading: PlatformReading)] = []
        var unreadable: [SentReadings.Delta?] = []
        for row in rows {
            guard let device = devices[row["externalId"] ?? ""], device.owner == job.account else {
                refused.add(
                    RefusedRow(
                        line: row.line, device: row["externalId"], cause: .unknownDevice,
                        problem: ImportProblem(Phrase("No device with this ID is registered."))))
                continue
            }
            if let reading = refusing({
                try PlatformReading(
                    row, times: ("startDate", "endDate"), of: device,
                    boundary: records[device.id]?.countsFrom)
            }) {
                readable.append((row, reading))
            } else {
                unreadable.append(row.delta(of: device, endingAt: "endDate"))
            }
        }
        try recorder.passOver(unreadable.compactMap(\.self), by: signer)
        var recorder: PlatformRecorder = recorder
        let outcomes: [PlatformReading.Outcome] = try await recorder.record(
            readable.map(\.reading), by: signer)
        for (row, outcome) in zip(readable.map(\.row), outcomes) {
            switch outcome {
            case .known: counts.known += 1
            case .recorded(_, let status):
                counts.recorded += 1
                if status == .heldForReview { counts.held += 1 }
                if status == .heldForAttestors { counts.unattested += 1 }
                if status == .waitingForApproval { counts.waiting += 1 }
            case .refused(let problem):
                refused.add(RefusedRow(line: row.line, device: row["externalId"], problem: problem))
            }
        }
    }

    /// Nil for a row that cannot be read, which is reported.
    private mutating func refusing<Value>(_ read: () throws -> Value) -> Value? {
        do {
            return try read()
        } catch {
            if let problem = error as? RowProblem { refused.add(RefusedRow(problem)) }
            return nil
        }
    }
}

/// Runs a ``PlatformUpload`` in a child process.
package struct PlatformUploadTask: ChildTask {
    private let job: Int64

    /// Nil for a job that came another way.
    package init?(job: Int64, _ store: PortalStore) async throws {
        guard try await store.isPlatformJob(job) else { return nil }
        self.job = job
    }

    package var processorSeconds: UInt64 { 3_600 }

    package func perform(in folder: String, _ client: NodeClient) async throws -> NoOutput {
        let context: PortalContext = try PortalContext(folder: folder, client: client)
        try await JobImport.resume(job, context) { job, signer in
            var upload: PlatformUpload = try await PlatformUpload(job, signer, context)
            try await upload.run(UploadFiles(folder: folder))
        }
        return NoOutput()
    }
}
