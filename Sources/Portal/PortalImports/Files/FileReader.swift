package import Client
import FairShares
import Foundation
package import Intake
import Localization
import PortalCore
package import Primitives
import Synchronization

/// Runs ``FileTask``s in child processes, a few at a time, and caches previews.
package final class FileReader: Sendable {
    private typealias Outcome = ChildOutcome<FileTask.Output>

    private struct State {
        /// The accounts for which a preview runs. Each gets one child at a time.
        var reading: Set<AccountID> = []
        /// The oldest first.
        var cache: [(key: Digest, outcome: Outcome)] = []
    }

    private static let concurrentPreviews = 2
    private static let queueTimeout = Duration.seconds(300)
    private static let cacheLimit = 200
    /// No larger than any form that the node parses, so it needs no child process.
    private static let smallJSONBytes: Int = 64 * 1_024

    private let children: ChildRunner
    private let client: NodeClient
    private let state = Mutex(State())

    init(_ children: ChildRunner, _ client: NodeClient) {
        self.children = children
        self.client = client
    }

    /// The previews throw an ``Intake/ImportProblem`` for a file that cannot be read.
    package func readings(_ file: UploadedFile, export: ReviewExport? = nil) async throws
        -> ReadingsFindings
    {
        guard case .readings(let found) = try await preview(.readings(file, export), of: file)
        else { throw FileReader.otherAnswer }
        return found
    }

    package func devices(_ file: UploadedFile, export: ReviewExport? = nil) async throws
        -> DeviceFindings
    {
        guard case .devices(let found) = try await preview(.devices(file, export), of: file) else {
            throw FileReader.otherAnswer
        }
        return found
    }

    /// Nil if the file is not a table.
    package func outline(at path: String, sheet: String? = nil, for account: AccountID) async throws
        -> ColumnOutline?
    {
        let outcome = try await inTurn(of: account) {
            try await attempt(.outline(path: path, sheet: sheet))
        }
        guard case .outline(let found)? = try? outcome.get().findings else { return nil }
        return found
    }

    package func dryRun(_ file: UploadedFile, _ kind: Job.Kind) async throws -> DryRun {
        let outcome: Outcome = try await inTurn(of: file.account) {
            try await attempt(.dryRun(file, ofDevices: kind == .devices))
        }
        guard case .dryRun(let found) = try outcome.get().findings else {
            throw FileReader.otherAnswer
        }
        return found
    }

    func validate(_ file: UploadedFile) async throws {
        _ = try await inTurn(of: file.account) { try await attempt(.validate(file)) }.get()
    }

    package func comparison(
        at path: String, with evidence: LogIndex, of owner: AccountID, _ choices: ReadChoices,
        for account: AccountID
    ) async throws -> ComparisonFindings {
        let work = FileTask.Work.comparison(
            path: path, evidence: evidence.rawValue, choices: choices)
        guard
            case .comparison(let found) = try await preview(work, for: account, about: owner)
        else { throw FileReader.otherAnswer }
        return found
    }

    /// - Parameter owner: nil for all accounts' entries.
    package func waiting(_ file: UploadedFile, of owner: AccountID?) async throws -> WaitingFindings
    {
        // Attestations are entries of other accounts, so any new entry outdates the result.
        let outcome = try await preview(.waiting(file, owner: owner), for: file.account, about: nil)
        guard case .waiting(let found) = outcome else { throw FileReader.otherAnswer }
        return found
    }

    /// Replaces a file of JSON rows by a table.
    ///
    /// - Returns: the hash of the table.
    package func convertJSON(at path: String, size: Int, for account: AccountID) async throws
        -> [UInt8]
    {
        if size <= Self.smallJSONBytes { return try JSONTable.convert(path) }
        let outcome = try await inTurn(of: account) { try await attempt(.convertJSON(path: path)) }
        guard case .converted(let hash) = try outcome.get().findings else {
            throw FileReader.otherAnswer
        }
        return hash
    }

    func convertLinks(at path: String, for account: AccountID) async throws {
        _ = try await inTurn(of: account) { try await attempt(.convertLinks(path: path)) }.get()
    }

    package func forgetPreviews() { state.withLock { $0.cache = [] } }

    private static let otherAnswer = ClientFailure.failed("the file's reader gave another answer")

    private func preview(_ work: FileTask.Work, of file: UploadedFile) async throws
        -> FileTask.Findings
    {
        try await preview(
            work, for: file.account, about: file.choices.servesClients == true ? nil : file.account)
    }

    /// - Parameter subject: the account on whose entries the result depends; nil for all accounts.
    private func preview(
        _ work: FileTask.Work, for account: AccountID, about subject: AccountID?
    ) async throws -> FileTask.Findings {
        let key = try await cacheKey(work, subject)
        let cached = { self.state.withLock { $0.cache.last { $0.key == key }?.outcome } }
        if let outcome = cached() { return try outcome.get().findings }
        return try await inTurn(of: account) {
            if let outcome = cached() { return outcome }
            let outcome = try await attempt(work)
            if case .failed = outcome { return outcome }
            state.withLock {
                $0.cache = $0.cache.suffix(FileReader.cacheLimit - 1) + [(key, outcome)]
            }
            return outcome
        }.get().findings
    }

    private func cacheKey(_ work: FileTask.Work, _ subject: AccountID?) async throws -> Digest {
        let latest = try await client.first(.transactions(account: subject))?.entry
        // A reading whose period has not ended becomes valid as time passes.
        let version = "\(latest?.rawValue ?? 0) \(client.clock.seconds / 600)"
        // The number of a discarded upload, and so its path, is used again.
        let path = FileTask(work: work).path
        let written = try? FileManager.default.attributesOfItem(atPath: path)[.modificationDate]
        let text = "\(work) \(version) \((written as? Date)?.timeIntervalSince1970 ?? 0)"
        return Digest.sha256(Array(text.utf8))
    }

    private func inTurn(
        of account: AccountID, _ body: () async throws -> Outcome
    ) async throws -> Outcome {
        let deadline = ContinuousClock.now + FileReader.queueTimeout
        while !state.withLock({
            $0.reading.count < FileReader.concurrentPreviews && $0.reading.insert(account).inserted
        }) {
            guard ContinuousClock.now < deadline else {
                throw ClientFailure.failed(Phrase("The portal is busy with other large files."))
            }
            try await Turn.waiting { try await Task.sleep(for: .milliseconds(20)) }
        }
        defer { _ = state.withLock { $0.reading.remove(account) } }
        return try await body()
    }

    private func attempt(_ work: FileTask.Work) async throws -> Outcome {
        try await children.attempt(FileTask(work: work))
    }
}
