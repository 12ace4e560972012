import Foundation
package import Ledger
import Localization
package import Primitives
import Synchronization

/// Profiles in a private file beside the key, from before their roots go to the ledger until the
/// node has them.
///
/// A profile's salts exist once: were they lost between finality and the node's answer, nobody
/// could ever tell what the chain's root stands for.
///
/// `{"format": "drec-profiles-1", "network": genesis hash, "until": seconds, "profiles": […]}`
package struct KeptProfiles {
    private static let format = "drec-profiles-1"
    private static let suffix = ".profiles-"
    private static let byteLimit = 1_024 * 1_024 * 1_024
    /// Profiles that are on their way to a node together.
    private static let atOnce = 64

    private struct Content: Decodable {
        let format: String
        let network: String
        let until: UInt64
        let profiles: [CanonicalJSON]
    }

    package let path: String
    package let profiles: [Profile]
    private let network: String
    /// Unix seconds after which no transaction that names them can become final.
    private let until: UInt64

    /// Writes the profiles down.
    ///
    /// - Parameter key: path of the key file that they are kept beside.
    init(_ profiles: [Profile], beside key: String, network: Digest, at now: Timestamp) throws {
        self.profiles = profiles
        self.network = network.hex
        until = now.rawValue + LedgerLimits.validitySeconds
        path = key + KeptProfiles.suffix + (profiles.first?.root.hex.prefix(16) ?? "none")
        let file: CanonicalJSON = [
            "format": .string(KeptProfiles.format), "network": .string(self.network),
            "until": .unsigned(until), "profiles": .array(profiles.map(\.json)),
        ]
        // A repeated command has the same profile.
        guard !FileManager.default.fileExists(atPath: path) || profiles.count > 1 else { return }
        try KeyFile.writePrivately(file.canonicalBytes, to: path)
    }

    /// Reads a file of them; nil for any other file.
    package init?(path: String, bytes: [UInt8]) {
        guard let json = try? CanonicalJSON(parsing: bytes, limit: KeptProfiles.byteLimit),
            let file = try? json.decoded(as: Content.self), file.format == KeptProfiles.format
        else { return nil }
        let profiles = file.profiles.compactMap { Profile(parsing: $0.canonicalBytes) }
        guard profiles.count == file.profiles.count else { return nil }
        self.path = path
        network = file.network
        until = file.until
        self.profiles = profiles
    }

    /// Keeps profiles in a private file while `body` has their roots put on the chain and gives
    /// them to the node. Where it ends in anything but success or a refusal, the file stays.
    package static func keeping(
        _ profiles: [Profile], _ signer: Signer, _ body: (KeptProfiles?) async throws -> Void
    ) async throws {
        guard !profiles.isEmpty else { return try await body(nil) }
        let kept = try KeptProfiles(
            profiles, beside: signer.path, network: try await signer.genesis().hash,
            at: signer.client.clock.now)
        do {
            try await body(kept)
        } catch ClientFailure.refused(let reason) {
            kept.remove()
            throw ClientFailure.refused(reason)
        }
        kept.remove()
    }

    package func remove() { try? FileManager.default.removeItem(atPath: path) }

    /// Gives the node what earlier runs with this key could not, so that it is not lost.
    ///
    /// What the node does not take stays in its file; after ``until`` it never will, because no
    /// root of it is on the chain, or it was erased.
    package static func deliverEarlier(_ signer: Signer) async throws {
        let network = try await signer.genesis().hash
        let name = URL(fileURLWithPath: signer.path)
        let folder = name.deletingLastPathComponent().path
        let prefix = name.lastPathComponent + suffix
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        for name in names.sorted() where name.hasPrefix(prefix) {
            let path = folder + "/" + name
            guard let bytes = try? KeyFile.readFile(path),
                let kept = KeptProfiles(path: path, bytes: bytes), kept.network == network.hex
            else { continue }
            await kept.deliver(signer)
        }
    }

    /// Gives the node the profile of a recorded change.
    ///
    /// - Parameter root: the root on the ledger. If an earlier run of a repeated command has
    ///   recorded it, the profile with those salts is in that run's file.
    package static func deliver(
        _ profile: Profile, keptIn file: String?, recorded root: Digest?, by signer: Signer
    ) async throws {
        guard root == profile.root else { return try await deliverEarlier(signer) }
        try await signer.client.upload([profile], file)
    }

    private func deliver(_ signer: Signer) async {
        let taken = Mutex(0)
        do {
            try await forEachAtOnce(profiles, atMost: KeptProfiles.atOnce) { profile in
                do {
                    try await signer.client.putProfile(profile)
                    taken.withLock { $0 += 1 }
                } catch ClientFailure.refused {}
            }
        } catch {
            return signer.client.note("\(path): \(error)")
        }
        let given = taken.withLock { $0 }
        if given > 0 {
            signer.client.note("\(given.counted("profile")) of an earlier run given to the node")
        }
        let isOver = until < signer.client.clock.seconds
        if given == profiles.count || isOver { remove() }
    }
}

extension NodeClient {
    /// Gives the node the profiles of a recorded change.
    ///
    /// - Parameter file: where they are kept until then. Their salts are nowhere else.
    package func upload(_ profiles: [Profile], _ file: String?) async throws {
        do {
            try await putProfiles(profiles)
        } catch let failure as ClientFailure {
            let kept = file.map { " It is in \($0); upload it with: drec account profile upload" }
            throw ClientFailure.failed(
                Phrase("The change is recorded, but the node did not take the profile."),
                advice: "\(failure)\(kept ?? "")")
        }
    }
}
