import Foundation
import Primitives

/// The files of webhooks in a node's data directory: who is told, what with, and how far.
package struct WebhookFiles: Sendable {
    /// The most targets of a node.
    package static let targetLimit = 32
    private static let byteLimit = 262_144

    private let data: String

    package init(data: String) { self.data = data }

    /// Who is told; written by the operator's verbs alone.
    package var targets: String { data + "/webhooks.json" }
    /// What messages are signed with.
    package var key: String { data + "/webhook.key" }
    /// What belongs to one target each.
    private var states: String { data + "/webhooks" }
    /// Written by the node alone.
    private func state(_ id: String) -> String { states + "/\(id).json" }
    /// Written by the operator's verbs alone.
    private func secrets(_ id: String) -> String { states + "/\(id).secret" }

    /// What is wrong with a file; the text names it.
    package struct DamagedFile: Error, CustomStringConvertible {
        package let description: String
    }

    /// The targets, none where there is no file.
    ///
    /// - Throws: ``DamagedFile``.
    package func loadTargets() throws -> [WebhookTarget] {
        guard let bytes = try read(targets) else { return [] }
        guard let json = try? CanonicalJSON(parsing: bytes, limit: WebhookFiles.byteLimit),
            let members = json.object, members.count == 1,
            let items = members["webhooks"]?.array
        else { throw DamagedFile(description: "\(targets) is not a webhooks file") }
        let found = items.compactMap { WebhookTarget($0) }
        guard found.count == items.count, Set(found.map(\.id)).count == found.count,
            found.count <= WebhookFiles.targetLimit
        else { throw DamagedFile(description: "\(targets) has a webhook that cannot be read") }
        return found
    }

    package func write(_ targets: [WebhookTarget]) throws {
        let json: CanonicalJSON = ["webhooks": .array(targets.map(\.json))]
        try replace(self.targets, by: json.canonicalBytes)
    }

    /// What messages to a target are signed with beside the node's key, the newest first; none for
    /// a target that never got one.
    ///
    /// - Throws: ``DamagedFile``: without it the target could take nothing.
    package func loadSecrets(_ id: String) throws -> [WebhookSecret] {
        guard let bytes = try read(secrets(id)) else { return [] }
        let lines = String(decoding: bytes, as: UTF8.self).split(separator: "\n")
        let found = lines.compactMap { WebhookSecret($0) }
        guard !found.isEmpty, found.count == lines.count else {
            throw DamagedFile(description: "\(secrets(id)) has no secret of a webhook")
        }
        return found
    }

    /// Gives a target a new secret. Messages are signed with the one before too, so that the
    /// receiver may change to the new one at any time; older ones are forgotten.
    package func add(_ secret: WebhookSecret, to id: String) throws {
        let kept = [secret] + (try loadSecrets(id).prefix(1))
        try makeStates()
        let text = kept.map { $0.text + "\n" }.joined()
        try replace(secrets(id), by: Array(text.utf8), isSecret: true)
    }

    /// How far a target is; nil before its first start.
    ///
    /// - Throws: ``DamagedFile``: to begin anew would leave events out or tell them all again.
    package func loadState(_ id: String) throws -> WebhookState? {
        guard let bytes = try read(state(id)) else { return nil }
        guard let json = try? CanonicalJSON(parsing: bytes, limit: WebhookFiles.byteLimit),
            let found = WebhookState(json)
        else { throw DamagedFile(description: "\(state(id)) cannot be read") }
        return found
    }

    func write(_ state: WebhookState, of id: String) throws {
        try makeStates()
        try replace(self.state(id), by: state.json.canonicalBytes)
    }

    private func makeStates() throws {
        try FileManager.default.createDirectory(
            atPath: states, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    /// Removes what belongs to a target that is one no more.
    package func forget(_ id: String) {
        for path in [state(id), secrets(id)] {
            try? FileManager.default.removeItem(atPath: path)
        }
    }

    /// What changes when the targets are written: nil where there is no file.
    var version: String? {
        guard let found = try? FileManager.default.attributesOfItem(atPath: targets),
            let time = found[.modificationDate] as? Date
        else { return nil }
        let number = (found[.systemFileNumber] as? NSNumber)?.uint64Value ?? 0
        return "\(number) \(time.timeIntervalSinceReferenceDate)"
    }

    private func read(_ path: String) throws -> [UInt8]? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        guard let bytes = FileManager.default.contents(atPath: path),
            bytes.count <= WebhookFiles.byteLimit
        else { throw DamagedFile(description: "\(path) cannot be read") }
        return Array(bytes)
    }

    private func replace(_ path: String, by bytes: [UInt8], isSecret: Bool = false) throws {
        do {
            try DurableFile.replace(path, with: bytes, isSecret: isSecret)
        } catch let error as POSIXError {
            let reason = String(cString: strerror(error.code.rawValue))
            throw DamagedFile(description: "\(path) cannot be written: \(reason)")
        }
    }
}
