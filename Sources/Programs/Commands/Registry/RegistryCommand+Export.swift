import ArgumentParser
import Client
import Foundation
import Intake
import LedgerSchema
import Localization
import Primitives
import Workflows

extension RegistryCommand {
    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "export",
            abstract: "Write the files that a request at the Evident registry requires.",
            discussion: """
                issue.json has the request, meter-reads.csv the readings with their shares in \
                them, devices.csv the devices where there are several, group.csv Evident's \
                table of them, and proof.json the proof. With --key, documents has the devices' \
                papers. Nothing is sent: you submit them to the registry.

                Example: drec registry export EAC102-2026-1..4 request --device-code DEV-77 \
                --recipient-account ACC-5 --devices devices.csv
                """)
        @OptionGroup var node: NodeOptions
        @Argument(help: "Whole MWh, such as EAC102-2026-1..4.") var eacs: EACArgument
        @Argument(help: "A new or empty directory for the files.")
        var directory: String
        @Option(help: "The registry's code of the device or group.")
        var deviceCode: RegistryCode
        @Option(help: "The registry's account that gets the certificates.")
        var recipientAccount: RegistryCode
        @Option(help: "Your table of devices, so that the files have your own ids.")
        var devices: String?
        @Option(help: "The facility's time zone, in which the request's period is written.")
        var timeZone = "UTC"
        @Option(help: "A key file of the devices' owner or reviewer, to add their papers.")
        var key: String?
        @OptionGroup var port: MemberPortOption

        func run() async throws {
            let zone = try TimeZoneOption.zone(named: timeZone)
            let names = try devices.map { try DeviceNames($0) }
            let found = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            guard found.isEmpty else {
                throw ClientFailure.failed("\(directory) is not empty: give a new directory")
            }
            let client = node.client
            try await check(client)
            let energy = try await EnergyShares(of: eacs.range, client)
            guard energy.total == UInt64(eacs.range.energy.count) else {
                throw ClientFailure.refused(
                    "\(energy.total.thousandth) kWh of \(eacs.text) have valid readings, "
                        + "not \(eacs.range.count)")
            }
            let rows = energy.byReading
            let files = RegistryFiles(
                eacs: eacs, rows: rows, devices: try await devices(of: energy, names, client),
                period: try await period(of: rows, client), zone: zone)
            var papers = try await papers(of: files)
            let folder = try ExportDirectory(directory)
            var written = ["meter-reads.csv", "group.csv"]
            try folder.write(files.groupTable, to: "/group.csv")
            try folder.write(files.readings, to: "/meter-reads.csv")
            if files.devices.count > 1 {
                try folder.write(files.deviceTable, to: "/devices.csv")
                written.append("devices.csv")
            }
            if let proof = try await proof(client) {
                try folder.write(proof, to: "/proof.json")
                written.append("proof.json")
            }
            let request = files.request(
                device: deviceCode, account: recipientAccount, files: written,
                network: try await client.network())
            try await papers?.write(to: folder)
            // The last one: where it is, the others are.
            try folder.write(request.canonicalBytes + [0x0A], to: "/issue.json")
            tell(written + ["issue.json"] + (papers == nil ? [] : ["documents.csv"]), files, papers)
        }

        /// Papers are private, so `DREC_KEY` alone does not add them.
        private func papers(of files: RegistryFiles) async throws -> RegistryPapers? {
            guard let key else {
                Output.note("without the devices' papers: --key adds them")
                return nil
            }
            return try await RegistryPapers(
                of: files.devices, key: try AccountKeys.load(key, option: "--key"),
                Output.client(publicURL: node.publicURL, memberURL: port.memberURL))
        }

        private func period(
            of rows: [EnergyShares.Share], _ client: NodeClient
        ) async throws -> RequestPeriod {
            do {
                let period = try await RequestPeriod(of: eacs.range, rows: rows, client)
                if period.overlaps {
                    Output.note(
                        "earlier requests cover the time of all this energy, so the periods "
                            + "overlap: export it together with later certificates to avoid that")
                }
                return period
            } catch ClientFailure.failed(let reason) {
                Output.note("the period may overlap earlier requests: \(reason)")
                return RequestPeriod(rows: rows)
            }
        }

        /// Refuses energy for which a registry must not issue certificates.
        private func check(_ client: NodeClient) async throws {
            try await client.requireUsable([eacs.range])
            let held = try await client.get(.holding(eacs.range))
            let parts = held.parts
            if let part = parts.first(where: { ![.available, .requested].contains($0.verdict) }) {
                let word = part.verdict == .offered ? "listed" : part.verdict.rawValue
                throw ClientFailure.refused("\(part.range) is \(word) already")
            }
            guard Set(held.lots.map(\.owner)).count == 1 else {
                throw ClientFailure.refused("\(eacs.text) belong to several accounts")
            }
            let verified = try await client.get(.eac(eacs.range)).verified
            if let issued = verified?.certificates.first(where: { $0.issued != nil }) {
                throw ClientFailure.refused(
                    "\(issued.eacs): the registry has issued them, from number "
                        + "\(issued.number ?? 0) on")
            }
            if held.standing != nil, parts.contains(where: { $0.verdict == .available }) {
                Output.note(
                    "not all of them are requested: drec registry request locks them, "
                        + "so that nobody sells them meanwhile")
            }
        }

        private func devices(
            of energy: EnergyShares, _ names: DeviceNames?, _ client: NodeClient
        ) async throws -> [DeviceID: RegistryFiles.Device] {
            var names = names
            return try await client.devices(energy.shares.map(\.device)).mapValues { device in
                let own: DeviceNames.Entry? = names?.entry(for: device)
                return RegistryFiles.Device(
                    name: own?.name.text ?? "\(device.id)", serial: own?.serial, facts: device)
            }
        }

        /// Nil, with a note, if the node lacks the history or the range has too many lots.
        private func proof(_ client: NodeClient) async throws -> [UInt8]? {
            do {
                return try await client.awaited(.proof(of: .holding(eacs.range))).bytes
            } catch let failure as ClientFailure {
                Output.note("without a proof file: \(failure)")
                return nil
            }
        }

        private func tell(_ written: [String], _ files: RegistryFiles, _ papers: RegistryPapers?) {
            var missing: [String: CanonicalJSON] = [:]
            for (slot, devices) in papers?.missing ?? [] {
                missing[slot.rawValue] = .string(devices)
                Output.note("missing for \(devices): \(slot.phrase) (\(slot.rawValue))")
            }
            let documents: [CanonicalJSON] = (papers?.paths ?? []).map { .string($0) }
            if node.json {
                let names = written.sorted().map { CanonicalJSON.string($0) }
                return Output.json([
                    "eacs": .string(eacs.text), "directory": .string(directory),
                    "files": .array(names), "readings": .unsigned(UInt64(files.rows.count)),
                    "documents": .array(documents),
                    "missingDocuments": papers == nil ? .null : .object(missing),
                ])
            }
            Output.line(
                "\(directory): \(written.sorted().joined(separator: ", ")) for \(eacs.text), "
                    + "made of \(files.rows.count.counted("reading"))")
        }
    }
}

/// A code as a registry gives it.
struct RegistryCode: ExpressibleByArgument, CustomStringConvertible {
    let description: String

    init?(argument: String) {
        guard (1...64).contains(argument.utf8.count),
            argument.utf8.allSatisfy({ byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"),
                    UInt8(ascii: "."):
                    true
                default: false
                }
            })
        else { return nil }
        description = argument
    }
}

/// An owner's own ids and serial numbers of devices, which the chain knows by their hashes.
struct DeviceNames {
    typealias Entry = (name: ExternalID, serial: String?)

    private var names: [Entry] = []
    private var byHash: [AccountID: [Digest: Entry]] = [:]

    /// - Throws: where a row of the table cannot be read.
    init(_ path: String) throws {
        var rows = try RowFile.devices(try TableFile(path: path), batchSize: 1_000)
        while let batch = try rows.nextBatch() {
            for row in batch {
                switch row {
                case .success(let row): names.append((row.externalID, row.meterSerial))
                case .failure(let problem):
                    throw ClientFailure.failed("\(path), line \(problem.line): \(problem)")
                }
            }
        }
    }

    mutating func entry(for device: V1.Device) -> Entry? {
        let owner = device.owner
        if byHash[owner] == nil {
            byHash[owner] = Dictionary(
                names.map { (DeviceNaming.hash(of: $0.name, owner: owner), $0) },
                uniquingKeysWith: { first, _ in first })
        }
        return device.externalIdHash.flatMap { byHash[owner]?[$0] }
    }
}
