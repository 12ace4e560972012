package import Client
import Intake
import PortalCore
import Primitives

/// Previews or converts an uploaded file.
package struct FileTask: ChildTask {
    enum Work: Codable, Sendable {
        case readings(UploadedFile, ReviewExport?)
        case devices(UploadedFile, ReviewExport?)
        /// Reads only the first rows.
        case outline(path: String, sheet: String?)
        /// Checks that a file has readings, without a dry run.
        case validate(UploadedFile)
        case dryRun(UploadedFile, ofDevices: Bool)
        case comparison(path: String, evidence: UInt64, choices: ReadChoices)
        /// Compares with all entries that lack the attestation of the file's account.
        case waiting(UploadedFile, owner: AccountID?)
        case convertJSON(path: String)
        case convertLinks(path: String)
    }

    enum Findings: Codable, Sendable {
        case readings(ReadingsFindings)
        case devices(DeviceFindings)
        case comparison(ComparisonFindings)
        case waiting(WaitingFindings)
        case dryRun(DryRun)
        case converted(hash: [UInt8])
        case outline(ColumnOutline)
        case done
    }

    /// The findings, which only this module reads.
    package struct Output: Codable, Sendable {
        let findings: Findings
    }

    let work: Work

    package var processorSeconds: UInt64 { 120 }

    var path: String {
        switch work {
        case .readings(let file, _), .devices(let file, _), .validate(let file),
            .dryRun(let file, _),
            .waiting(let file, _):
            file.path
        case .outline(let path, _), .comparison(let path, _, _),
            .convertJSON(let path), .convertLinks(let path):
            path
        }
    }

    package func perform(in folder: String, _ client: NodeClient) async throws -> Output {
        Output(findings: try await findings(client))
    }

    private func findings(_ client: NodeClient) async throws -> Findings {
        switch work {
        case .readings(let file, let export):
            return .readings(try await ReadingsFindings(file, export: export, client))
        case .devices(let file, let export):
            return .devices(try await DeviceFindings(file, export: export, client))
        case .outline(let path, let sheet):
            let table = try TableFile(path: path, sheet: sheet).forReadings(ReadOptions())
            return .outline(try ColumnOutline(table))
        case .dryRun(let file, let ofDevices):
            return .dryRun(
                try await ofDevices ? DryRun(devices: file, client) : DryRun(readings: file, client)
            )
        case .validate(let file):
            _ = try await file.readings(client)
            return .done
        case .comparison(let path, let evidence, let choices):
            return .comparison(
                try await ComparisonFindings(path, with: LogIndex(evidence), choices, client))
        case .waiting(let file, let owner):
            return .waiting(try await WaitingFindings(file, owner: owner, client))
        case .convertJSON(let path): return .converted(hash: try JSONTable.convert(path))
        case .convertLinks(let path):
            try LinkTable.convert(path)
            return .done
        }
    }
}
