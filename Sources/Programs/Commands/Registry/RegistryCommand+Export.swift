import ArgumentParser
import Client
import Foundation
import Intake
import Ledger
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
                papers. Nothing is sent: you submit them to the registry. For a facility it needs \
                no options, and joins all requests that await an application.

                Example: drec registry export EAC102-2026-1..4 request --device-code DEV-77 \
                --recipient-account ACC-5 --devices devices.csv
                """)
        @OptionGroup var node: NodeOptions
        @Argument(help: "Whole MWh, such as EAC102-2026-1..4.") var eacs: EACArgument
        @Argument(help: "A new or empty directory for the files.")
        var directory: String
        @Option(help: "The registry's code of the device or group.")
        var deviceCode: RegistryCode?
        @Option(help: "The registry's account that gets the certificates.")
        var recipientAccount: RegistryCode?
        @Option(help: "Your table of devices, so that the files have your ids. Needs your key.")
        var devices: String?
        @Option(help: "The facility's time zone, in which the request's period is written.")
        var timeZone: String?
        @Option(help: "A key file of the devices' owner or reviewer, to add their papers.")
        var key: String?
        @OptionGroup var port: MemberPortOption

        func run() async throws {
            var client: NodeClient = Output.client(
                publicURL: node.publicURL, memberURL: port.memberURL)
            if devices != nil {
                client = try NameKeyOption.client(client, key: key ?? NameKeyOption.defaultKey)
            }
            var export: RegistryExport = .init(eacs.range, client)
            export.zone = try timeZone.map { try TimeZoneOption.zone(named: $0) }
            export.names = try devices.map { try DeviceNames($0) }
            export.facility = deviceCode?.description
            export.tradeAccount = recipientAccount?.description
            // Papers are private, so `DREC_KEY` alone does not add them.
            export.key = try key.map { try AccountKeys.load($0, option: "--key") }
            let found = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            guard found.isEmpty else {
                throw ClientFailure.failed("\(directory) is not empty: give a new directory")
            }
            do {
                try await export.write { path, bytes in
                    let folder: ExportDirectory = try .init(directory)
                    if path.hasPrefix("documents/") {
                        try NewFile.makePrivateDirectory(folder.place(of: "/documents"))
                    }
                    try folder.write(bytes, to: "/" + path)
                }
            } catch let invalid as InvalidRequest {
                throw ValidationError(
                    invalid.problems[.facility] == nil
                        ? "give --recipient-account, or use drec account declare"
                        : "give --device-code: the pool has no facility with such a code")
            }
            export.notes.forEach(Output.note)
            if key == nil { Output.note("without the devices' papers: --key adds them") }
            tell(export)
        }

        private func tell(_ export: RegistryExport) {
            let written: [String] = export.written
            let all: String = export.ranges.map(\.shortName).joined(separator: ",")
            var missing: [String: CanonicalJSON] = [:]
            for (slot, devices) in export.missingPapers {
                missing[slot.rawValue] = .string(devices)
                Output.note("missing for \(devices): \(slot.phrase) (\(slot.rawValue))")
            }
            let documents: [CanonicalJSON] = export.paperPaths.map { .string($0) }
            if node.json {
                let names = written.sorted().map { CanonicalJSON.string($0) }
                return Output.json([
                    "eacs": .string(all), "directory": .string(directory),
                    "files": .array(names), "readings": .unsigned(UInt64(export.readingCount)),
                    "documents": .array(documents),
                    "missingDocuments": key == nil ? .null : .object(missing),
                ])
            }
            Output.line(
                "\(directory): \(written.sorted().joined(separator: ", ")) for \(all), "
                    + "made of \(export.readingCount.counted("reading"))")
        }
    }
}

/// A code as a registry gives it.
struct RegistryCode: ExpressibleByArgument, CustomStringConvertible {
    let description: String

    init?(argument: String) {
        guard argument.isRegistryCode else { return nil }
        description = argument
    }
}
