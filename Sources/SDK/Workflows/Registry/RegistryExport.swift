package import Client
import Foundation
package import Intake
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The files of one application at the Evident registry.
package struct RegistryExport {
    package typealias Writer = (_ path: String, _ bytes: [UInt8]) throws -> Void

    package private(set) var ranges: [DRECRange]
    /// Without a code, the export takes the pool's facility, with all of its open requests.
    package var facility: String?
    package var tradeAccount: String?
    package var zone: Zone?
    package var names: DeviceNames?
    /// Adds the papers that this key may read.
    package var key: (any AccountKey)?

    package private(set) var written: [String] = []
    package private(set) var notes: [String] = []
    package private(set) var readingCount: Int = 0
    package private(set) var paperPaths: [String] = []
    package private(set) var missingPapers: [(slot: FileSlot, devices: String)] = []

    private let client: NodeClient
    private var earlier: [DRECRange] = []

    package init(_ range: DRECRange, _ client: NodeClient) {
        ranges = [range]
        self.client = client
    }

    /// - Throws: ``InvalidRequest`` if the ledger lacks a code that was not given.
    package mutating func write(with write: Writer) async throws {
        let joins: Bool = facility == nil
        try await check(ranges[0])
        let codes: (facility: String, tradeAccount: String) = try await findRequests(joining: joins)
        let energy: EnergyShares = try await .init(of: ranges, client)
        guard energy.total == ranges.kilowattHours * WattHours.perDREC else {
            throw ClientFailure.refused(
                "\(energy.total.thousandth) kWh of \(ranges[0].shortName) have valid readings, "
                    + "not \(ranges.kilowattHours)")
        }
        let facts: [DeviceID: V1.Device] = try await client.devices(energy.shares.map(\.device))
        let entries: [DeviceID: DeviceNames.Entry]? = try await names?.entries(
            for: facts.values, client)
        let devices: [DeviceID: RegistryFiles.Device] = facts.mapValues { device in
            let own: DeviceNames.Entry? = entries?[device.id]
            return .init(name: own?.name.text ?? "\(device.id)", serial: own?.serial, facts: device)
        }
        if joins, zone == nil, let first = devices.min(by: { $0.key < $1.key })?.value.facts {
            zone = Zone.name(
                in: "\(first.country)", near: (first.latitudeHundredths, first.longitudeHundredths)
            ).flatMap { Zone($0) }
        }
        let rows: [EnergyShares.Share] = energy.byReading
        readingCount = rows.count
        let files: RegistryFiles = .init(
            ranges: ranges, rows: rows, devices: devices, period: try await period(of: rows),
            zone: zone ?? .utc)
        var contents: [(name: String, bytes: [UInt8])] = [
            ("meter-reads.csv", files.readings), ("group.csv", files.groupTable),
        ]
        if devices.count > 1 { contents.append(("devices.csv", files.deviceTable)) }
        contents += try await proofs()
        let request: CanonicalJSON = files.request(
            device: codes.facility, account: codes.tradeAccount, files: contents.map(\.name),
            network: try await client.network())
        // The last one: where it is, the others are.
        contents.append(("issue.json", request.canonicalBytes + [0x0A]))
        if let key {
            var papers: RegistryPapers = try await .init(of: devices, key: key, client)
            try await papers.write(with: write)
            notes += papers.notes
            paperPaths = papers.paths
            missingPapers = papers.missing
            written.append("documents.csv")
        }
        for (name, bytes) in contents { try write(name, bytes) }
        written += contents.map(\.name)
    }

    /// All files as one ZIP file, with the export's notes.
    package mutating func archive() async throws -> [UInt8] {
        let folder: URL = .temporaryDirectory.appending(path: "drec-registry-\(UUID())")
        try FileManager.default.createDirectory(
            at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        defer { try? FileManager.default.removeItem(at: folder) }
        let file: URL = folder.appending(path: "request.zip")
        let zip: ZipWriter = try .init(path: file.path)
        try await write { try zip.add($0, $1) }
        if !notes.isEmpty { try zip.add("notes.txt", Array(notes.map { $0 + "\n" }.joined().utf8)) }
        try zip.finish()
        return Array(try Data(contentsOf: file))
    }

    /// A registry refuses periods that overlap, so a facility's open requests of a year go
    /// together.
    private mutating func findRequests(joining: Bool) async throws -> (
        facility: String, tradeAccount: String
    ) {
        let named: DRECRange = ranges[0]
        let pool: V1.Project = try await client.get(.project(named.series.project))
        var pools: [V1.Project] = [pool]
        if joining, let name = pool.facility {
            pools = try await client.all(.projects(facilityHash: PoolRecord.hash(ofFacility: name)))
                .filter { $0.programme == pool.programme }
        }
        let owner: AccountID =
            pools.last { $0.kind != .reservation && $0.id <= pool.id }?.owner ?? pool.owner
        let series: Set<SeriesID> = .init(
            pools.map { SeriesID(project: $0.id, vintage: named.series.vintage) })
        if joining {
            ranges = try await
                (ranges
                + client.registryTasks(of: owner).filter {
                    $0.step == .apply && series.contains($0.range.series)
                }.map(\.range)).merged
        }
        for id in series.sorted() {
            earlier += try await client.all(.certificates(series: id)).map(\.range).filter {
                id != named.series || $0.last < named.first
            }.subtracting(ranges)
        }
        var codes: [RequestField: String] = [:]
        codes[.facility] = facility ?? pool.facility
        codes[.tradeAccount] = tradeAccount
        if tradeAccount == nil {
            codes[.tradeAccount] = try await client.get(.account(owner)).declaration?.tradeAccount
        }
        var input: RequestReader = .init { [codes] in codes[$0] }
        input.require(.facility, .tradeAccount)
        guard let facility = input.registryCode(.facility),
            let account = input.registryCode(.tradeAccount)
        else { throw input.invalid }
        return (facility, account)
    }

    private mutating func period(of rows: [EnergyShares.Share]) async throws -> RequestPeriod {
        do {
            let period: RequestPeriod = try await .init(after: earlier, rows: rows, client)
            if period.overlaps {
                notes.append(
                    "earlier requests cover the time of all this energy, so the periods "
                        + "overlap: ask the issuer whether it takes this request, or have the "
                        + "registrar record a refusal, which unlocks the D-RECs")
            } else if period.hasLateReadings {
                notes.append(
                    "the rows of meter-reads.csv with the note \"late reading\" begin before the "
                        + "stated period, in that of earlier requests: tell the issuer")
            }
            return period
        } catch ClientFailure.failed(let reason) {
            notes.append("the period may overlap earlier requests: \(reason)")
            return RequestPeriod(rows: rows)
        }
    }

    /// A proof is left out, with a note, if the node lacks the history or the lots are too many.
    private mutating func proofs() async throws -> [(name: String, bytes: [UInt8])] {
        var proofs: [(name: String, bytes: [UInt8])] = []
        for (index, range) in ranges.enumerated() {
            do {
                proofs.append(
                    (
                        index == 0 ? "proof.json" : "proof-\(index + 1).json",
                        try await client.awaited(.proof(of: .holding(range))).bytes
                    ))
            } catch let failure as ClientFailure {
                notes.append("without a proof file: \(failure)")
            }
        }
        return proofs
    }

    /// Refuses energy for which a registry must not issue certificates.
    private mutating func check(_ range: DRECRange) async throws {
        try await client.requireUsable([range])
        let held = try await client.get(.holding(range))
        let parts = held.parts
        if let part = parts.first(where: { ![.available, .requested].contains($0.verdict) }) {
            let word = part.verdict == .offered ? "listed" : part.verdict.rawValue
            throw ClientFailure.refused("\(part.range) is \(word) already")
        }
        guard Set(held.lots.map(\.owner)).count == 1 else {
            throw ClientFailure.refused("\(range.shortName) belong to several accounts")
        }
        let verified = try await client.get(.eac(range)).verified
        if let issued = verified?.certificates.first(where: { $0.issued != nil }) {
            throw ClientFailure.refused(
                "\(issued.eacs): the registry has issued them, from number "
                    + "\(issued.number ?? 0) on")
        }
        if held.standing != nil, parts.contains(where: { $0.verdict == .available }) {
            notes.append(
                "not all of them are requested: drec registry request locks them, "
                    + "so that nobody sells them meanwhile")
        }
    }
}
