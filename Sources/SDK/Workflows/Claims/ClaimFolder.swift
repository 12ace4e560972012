package import Claims
import Client
import Foundation
import Intake
package import Localization
import Primitives

/// The files of one claim between its steps. Each is private, and replaced atomically.
package struct ClaimFolder: Codable, Sendable {
    /// A directory with its slash, or the start of the files' names.
    package let prefix: String

    package init(prefix: String) { self.prefix = prefix }

    package func bytes(_ name: String) throws -> [UInt8]? {
        guard FileManager.default.fileExists(atPath: prefix + name) else { return nil }
        return try KeyFile.readFile(prefix + name, limit: 4 * ClaimLimits.documentBytes)
    }

    package func write(_ bytes: [UInt8], as name: String) throws {
        try DurableFile.replace(prefix + name, with: bytes, isSecret: true)
    }

    package func load<Value: Decodable>(_ name: String) throws -> Value? {
        guard let bytes = try bytes(name) else { return nil }
        guard let value = try? JSONDecoder().decode(Value.self, from: Data(bytes)) else {
            throw ClientFailure.refused(Phrase("The file {name} is damaged.", ["name": name]))
        }
        return value
    }

    package func save(_ value: some Encodable, as name: String) throws {
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        try write(Array(encoder.encode(value)), as: name)
    }

    package func claim() throws -> ClaimFile {
        guard let bytes = try bytes(ReportFiles.claim) else { throw ClaimPlan.missing }
        return try ClaimFile(parsing: bytes)
    }

    package func plan() throws -> ClaimPlan {
        guard let plan: ClaimPlan = try load(ClaimPlan.fileName) else { throw ClaimPlan.missing }
        return plan
    }

    /// The node's warnings about the latest report, which no proof can show.
    package func reportWarnings() throws -> [Phrase] { try load(Self.warningsName) ?? [] }

    package func add(reportWarning warning: Phrase) throws {
        try save(reportWarnings() + [warning], as: Self.warningsName)
    }

    static let warningsName: String = "warnings.json"
    package static let leftOutName: String = "left-out.json"

    /// Keeps a claim that is redeemed or reported, so that a later one restates it.
    package func keep(_ file: ClaimFile) throws {
        try write(file.bytes, as: Self.keptName(file.id))
    }

    /// Keeps the claims of an earlier report, or one `claim.json`.
    package func adopt(claimsAt path: String, for request: ClaimRequest) throws {
        let limit: Int = ClaimLimits.documentBytes
        let archive: ZipReader? = try? ZipReader(path: path, memberLimit: ClaimLimits.members)
        let bytes: [UInt8] =
            try archive?.contents(ReportFiles.claim, limit: limit)
            ?? KeyFile.readStart(of: path, count: limit + 1)
        guard let file = try? ClaimFile(parsing: bytes), request.isSubject(of: file.claim) else {
            throw ClientFailure.refused(
                Phrase("The earlier report must be one for the same beneficiary and period."))
        }
        try keep(file)
        if try self.bytes(ReportFiles.claim) == nil { try write(bytes, as: ReportFiles.claim) }
        for id in file.claim.restates {
            if let earlier = try archive?.contents(ReportFiles.restated(id), limit: limit) {
                try keep(ClaimFile(parsing: earlier))
            }
        }
    }

    func kept(_ id: String) throws -> ClaimFile? {
        try bytes(Self.keptName(id)).map { try ClaimFile(parsing: $0, name: Self.keptName(id)) }
    }

    /// Ascending by id.
    func keptClaims() throws -> [ClaimFile] {
        let start: URL = URL(filePath: prefix + Self.keptPrefix)
        let names: [String] = try FileManager.default.contentsOfDirectory(
            atPath: start.deletingLastPathComponent().path)
        return try names.sorted().compactMap { name in
            guard name.hasPrefix(start.lastPathComponent), name.hasSuffix(".json") else {
                return nil
            }
            return try kept(String(name.dropFirst(start.lastPathComponent.count).dropLast(5)))
        }
    }

    package static let keptPrefix: String = "signed-"

    static func keptName(_ id: String) -> String { "\(keptPrefix)\(id).json" }
}
