import Client
package import Foundation
import Intake
import Primitives

/// Work on an uploaded file. A child process does it, so that no file can exhaust the node's memory
/// or threads.
package struct FileTask: Codable, Sendable {
    /// The program's only argument when it runs as that child.
    package static let argument = "--portal-worker"
    package static let memoryBytes: UInt64 = 1 << 30

    enum Work: Codable, Sendable {
        case readings(path: String, owner: UInt64, choices: ReadChoices)
        case devices(path: String)
        case comparison(path: String, evidence: UInt64, choices: ReadChoices)
        case convertJSON(path: String)
        case record(job: Int64)
    }

    /// The child's answer.
    enum Outcome: Codable, Sendable {
        case readings(ReadingsFindings)
        case devices(DeviceFindings)
        case comparison(ComparisonFindings)
        case converted(hash: [UInt8])
        case recorded
        case problem(FileProblem)
        case refused(String)
        /// The node did not answer; another try may work.
        case failed(String)
    }

    let work: Work
    /// The portal's folder.
    let folder: String
    let publicURL: String
    let memberURL: String

    /// The limit on the child's processor time.
    package var processorSeconds: UInt64 {
        if case .record = work { 3_600 } else { 120 }
    }

    /// Reads the task that the node has written to the child's input.
    package init(parsing bytes: Data) throws {
        self = try JSONDecoder().decode(FileTask.self, from: bytes)
    }

    init(_ work: Work, folder: String, _ client: NodeClient) {
        self.work = work
        self.folder = folder
        publicURL = client.publicURL
        memberURL = client.memberURL
    }

    /// - Returns: the bytes for the child's output.
    package func perform() async throws -> Data {
        let outcome: Outcome
        do {
            outcome = try await result()
        } catch let failure as ClientFailure {
            outcome = failure.isRefusal ? .refused("\(failure)") : .failed("\(failure)")
        } catch let error where FullDisk.isCause(of: error) {
            outcome = .failed(FullDisk.advice)
        } catch {
            outcome = .problem(FileProblem(error, path: path))
        }
        return try JSONEncoder().encode(outcome)
    }

    var path: String {
        switch work {
        case .readings(let path, _, _), .devices(let path), .comparison(let path, _, _),
            .convertJSON(let path):
            path
        case .record(let job): UploadFiles(folder: folder).file(job)
        }
    }

    private func result() async throws -> Outcome {
        let client = NodeClient(publicURL: publicURL, memberURL: memberURL, namesCodes: false)
        switch work {
        case .readings(let path, let owner, let choices):
            return .readings(
                try await ReadingsFindings(path, of: AccountID(owner), choices, client))
        case .devices(let path): return .devices(try DeviceFindings(path))
        case .comparison(let path, let evidence, let choices):
            return .comparison(
                try await ComparisonFindings(path, with: LogIndex(evidence), choices, client))
        case .convertJSON(let path): return .converted(hash: try JSONTable.convert(path))
        case .record(let id):
            let store = try PortalStore(path: folder + "/portal.sqlite")
            let entrance = try Entrance(store: store, client: client, folder: folder)
            try await JobImport(entrance: entrance, files: UploadFiles(folder: folder)).record(id)
            return .recorded
        }
    }
}

/// The reason why a file was not read.
enum FileProblem: Error, Codable, Sendable, CustomStringConvertible {
    /// An option settles it.
    case question(String)
    case noDevice(String)
    case missingColumns([String], String)
    case unreadable(String)

    /// - Parameter path: the server's path, which is hidden from the user.
    init(_ error: any Error, path: String) {
        let text = "\(error)".replacing(path, with: "This file")
        switch error {
        case let problem as FileProblem: self = problem
        case is ReadChoices.Problem: self = .question(text)
        case IntakeError.noDevice: self = .noDevice(text)
        case IntakeError.missingColumns(let columns, _): self = .missingColumns(columns, text)
        case let error as IntakeError where error.isQuestion: self = .question(text)
        default: self = .unreadable(text)
        }
    }

    var description: String {
        switch self {
        case .question(let text), .noDevice(let text), .missingColumns(_, let text),
            .unreadable(let text):
            text
        }
    }
}
