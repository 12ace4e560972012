import Client
import Foundation
import GRDB
import Ledger
package import Primitives
import Wire
import Workflows

/// The requests that a restart or a stalled network has interrupted.
///
/// Each is a file that holds its sender's key, encrypted with `portal.key`, for as long as it is
/// unfinished. No backup has these files, so a restore revives neither a key nor a request.
extension Outbox {
    /// What has become of the request that sent a transaction.
    package enum Sequel: Sendable {
        case unfinished
        case finished(LogIndex)
    }

    private struct Unfinished: Codable {
        let work: StoredWork
        let key: String
        let roles: KeyRoles.RawValue
        let own: UInt64
        let account: UInt64
        let channel: Int
        let signer: [UInt8]
        let seed: [UInt8]
        let made: UInt64
    }

    /// The ledger must still know the earlier rounds, which it does for 35 days.
    private static let resumedSeconds: UInt64 = 30 * Timestamp.secondsPerDay

    private static func id(of row: RequestRow) -> String { "\(row.name.hex)-\(row.roles.rawValue)" }
    private static func place(_ id: String) -> Seal.Place { .init(table: "request", id: id) }
    private static func keyPlace(_ id: String) -> Seal.Place { .init(table: "request key", id: id) }
    private func path(_ id: String) -> String { "\(folder)/\(id)" }

    func isUnfinished(_ row: RequestRow) -> Bool {
        FileManager.default.fileExists(atPath: path(Self.id(of: row)))
    }

    func forgetWork(of row: RequestRow) { unlink(path(Self.id(of: row))) }

    private func unfinished(_ id: String) -> Unfinished? {
        guard let sealed = FileManager.default.contents(atPath: path(id)),
            let bytes = Seal.decrypt(Array(sealed), keys.portalKey, at: Self.place(id))
        else { return nil }
        return try? JSONDecoder().decode(Unfinished.self, from: Data(bytes))
    }

    /// The latest sender's key replaces an earlier one, whose access may have ended.
    ///
    /// It needs no sync: after a power cut, the sender's repetition finishes the request.
    func keep(
        _ work: StoredWork, of row: RequestRow, _ request: OperationRequest, from own: AccountID,
        by signer: Signer, channel: ProtoChannel
    ) throws {
        let id: String = Self.id(of: row)
        let earlier: Unfinished? = self.unfinished(id)
        guard earlier?.signer != row.signer.bytes else { return }
        let unfinished: Unfinished = .init(
            work: work, key: request.key, roles: request.roles.rawValue, own: own.rawValue,
            account: signer.account.rawValue, channel: channel.rawValue,
            signer: row.signer.bytes,
            seed: keys.seal(try signer.storableKey(), at: Self.keyPlace(id)),
            made: earlier?.made ?? store.clock.seconds)
        let sealed: [UInt8] = Seal.encrypt(
            Array(try JSONEncoder().encode(unfinished)), keys.portalKey, at: Self.place(id))
        mkdir(folder, 0o700)
        let descriptor: Int32 = open(path(id), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(contentsOf: sealed)
    }

    /// The ids of the unfinished requests that nothing runs now.
    package func interrupted() -> [String] {
        let ids: [String] = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return ids.filter { !turns.isBusy(String($0.prefix { $0 != "-" })) }.sorted()
    }

    /// The portal may replace a transaction that was not final in time, so only its request shows
    /// the outcome. Nil if the portal has not gone on with it.
    package func sequel(of transaction: Digest) async throws -> Sequel? {
        let found: [(id: String, result: Data?)] = try await store.read(
            """
            SELECT name, roles, result FROM late_transaction JOIN request USING (name, roles)
            WHERE id = \(Data(transaction.bytes))
            """
        ) { ("\($0.bytes("name").hex)-\($0.unsigned("roles"))", $0["result"]) }
        guard let (id, result) = found.first else { return nil }
        guard let result else {
            return FileManager.default.fileExists(atPath: path(id)) ? .unfinished : nil
        }
        let number: UInt64? = try JSONDecoder().decode(RequestRow.Result.self, from: result).number
        return number.map { .finished(LogIndex($0)) }
    }

    func note(late transaction: String, of row: RequestRow) async throws {
        let logSize: UInt64 = try await client.get(.status).logSize
        try await store.write(
            """
            INSERT OR IGNORE INTO late_transaction VALUES (\(Data([UInt8](hex: transaction) ?? [])),
                \(Data(row.name)), \(row.roles.rawValue), \(logSize))
            """)
    }

    /// A request's latest attempt, if it is pending and the network has recorded nothing since.
    /// Further attempts would then only fill the pools.
    func awaitedTransaction(of name: [UInt8]) async throws -> Digest? {
        let latest: [(id: Digest, logSize: UInt64)] = try await store.read(
            "SELECT * FROM late_transaction WHERE name = \(Data(name)) ORDER BY rowid DESC LIMIT 1"
        ) { row in Digest(bytes: row.bytes("id")).map { ($0, row.unsigned("log_size")) } }
        guard let (id, logSize) = latest.first, try await client.get(.status).logSize == logSize,
            case .pending(let pending) = try await client.find(.transaction(id))
        else { return nil }
        return pending.problem == nil ? id : nil
    }

    /// For a restore into a folder that has been in use.
    package func forgetInterrupted() {
        for id in interrupted() { unlink(path(id)) }
    }

    /// Finishes a request, or drops it if it is too old or its sender has lost access.
    ///
    /// - Throws: its refusal, or a failure after which it is still unfinished.
    package func resume(_ id: String) async throws {
        let name: [UInt8] = [UInt8](hex: String(id.prefix { $0 != "-" })) ?? []
        guard try await awaitedTransaction(of: name) == nil,
            FileManager.default.fileExists(atPath: path(id))
        else { return }
        guard let found = unfinished(id),
            store.clock.seconds < found.made + Self.resumedSeconds,
            let key = try await keys.open(found.seed, at: Self.keyPlace(id)),
            try await isPermitted(key.publicKey)
        else {
            unlink(path(id))
            return
        }
        do {
            try await run(found, with: key)
        } catch is KeyedRequest.Ended {
            if interrupted().contains(id) { unlink(path(id)) }
        }
    }

    /// The ledger checks the key's roles and delegations.
    func isPermitted(_ key: PublicKey) async throws -> Bool {
        guard let holder = try await store.holders(of: [key])[key] else { return false }
        guard !holder.isExpired(at: store.clock.now) else { return false }
        return try await client.validKey(key) != nil
    }

    private func run(_ found: Unfinished, with key: SigningKey) async throws {
        let work: StoredWork = found.work
        let channel: ProtoChannel = .init(rawValue: found.channel) ?? .api
        let signer: Signer = .init(
            client: client, account: AccountID(found.account), keys: [key],
            path: "\(URL(filePath: store.path).deletingLastPathComponent().path)/A\(found.account)")
        var request: OperationRequest = .init(
            work.name, key: found.key, input: work.input, roles: KeyRoles(rawValue: found.roles))
        request.store = KeyedRequest(
            outbox: self, own: AccountID(found.own),
            journal: JournalKey(number: [], isMove: work.isMove), work: work, isResumption: true)
        if StoredWork.Kind(rawValue: work.name) == nil {
            let business: Business = .init(
                signer, channel: channel, preparePhoto: PhotoEncoder.prepare)
            _ = try await work.perform(as: request, by: business)
        } else {
            _ = try await work.trade(as: request, by: signer, channel: channel)
        }
    }
}
