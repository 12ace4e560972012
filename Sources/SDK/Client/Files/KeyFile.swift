import Foundation
package import Primitives

/// A signing key in a file that only its owner may read.
package enum KeyFile {
    private static let format = "drec-key-1"
    /// The largest key file that is read, in bytes.
    private static let byteLimit = 4_096
    /// The largest file of any kind that is read whole, in bytes.
    private static let largestFile = 64 * 1_024 * 1_024

    private struct Content: Decodable {
        let format: String
        let publicKey: String
        let seed: String
    }

    /// A new random key, which is in no file yet.
    package static func random() throws -> SigningKey {
        guard let key = SigningKey(seed: UInt8.randomBytes(SigningKey.seedByteCount)) else {
            throw ClientFailure.failed("no key could be made")
        }
        return key
    }

    /// Writes a new random key; an existing file is never overwritten.
    package static func create(at path: String) throws -> SigningKey {
        let key = try random()
        try write(key, to: path)
        return key
    }

    /// Writes a key; an existing file is never overwritten.
    package static func write(_ key: SigningKey, to path: String) throws {
        let json: CanonicalJSON = [
            "format": .string(format), "publicKey": .string(key.publicKey.hex),
            "seed": .string(key.seed.hex),
        ]
        try writePrivately(json.canonicalBytes + [UInt8(ascii: "\n")], to: path)
    }

    /// Reads a key that nobody but its owner may read.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` naming the file, never its content.
    package static func load(_ path: String) throws -> SigningKey {
        // A pipe would keep the verb waiting for its writer.
        if FileStatus(path: path)?.kind == .pipe {
            throw ClientFailure.failed("\(path) is not a key file")
        }
        let bytes = try readFile(path, limit: byteLimit)
        let text = bytes.last == UInt8(ascii: "\n") ? Array(bytes.dropLast()) : bytes
        guard let value = try? CanonicalJSON(parsing: text, limit: byteLimit),
            value.object?.count == 3, let content = try? value.decoded(as: Content.self),
            content.format == format, let seed = [UInt8](hex: content.seed),
            let key = SigningKey(seed: seed), content.publicKey == key.publicKey.hex
        else { throw ClientFailure.failed("\(path) is not a key file") }
        // Of the file itself, where the path is a link to it.
        guard FileStatus(path: path)?.isOpenToOthers == false else {
            throw ClientFailure.failed(
                "\(path) can be read by others; make it private with: chmod 600 '\(path)'")
        }
        return key
    }

    /// As ``load(_:)``; a failure names the option.
    package static func load(_ path: String, option: String) throws -> SigningKey {
        do {
            return try load(path)
        } catch let failure as ClientFailure {
            throw ClientFailure.failed("\(option): \(failure)")
        }
    }

    /// The key of a file, which is made where it is missing.
    package static func loadOrCreate(_ path: String, option: String) throws -> SigningKey {
        do {
            return FileManager.default.fileExists(atPath: path)
                ? try load(path) : try create(at: path)
        } catch let failure as ClientFailure {
            throw ClientFailure.failed("\(option): \(failure)")
        }
    }

    /// Creates a file with mode 0600, failing where one exists. It outlasts a loss of power.
    package static func writePrivately(_ bytes: [UInt8], to path: String) throws {
        do {
            try DurableFile.create(path, with: bytes)
        } catch {
            throw ClientFailure.failed("cannot create \(path): \(SystemReason.of(error))")
        }
    }

    /// Reads a file whole; the limit also bounds what a pipe or a device gives.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` where it cannot be read or is larger, in bytes.
    package static func readFile(_ path: String, limit: Int = largestFile) throws -> [UInt8] {
        let bytes = try readStart(of: path, count: limit + 1)
        guard bytes.count <= limit else {
            throw ClientFailure.failed("\(path) is larger than \(limit) bytes")
        }
        return bytes
    }

    /// Reads so many bytes of a file, or all where it has fewer.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` where it cannot be read.
    package static func readStart(of path: String, count: Int) throws -> [UInt8] {
        var bytes: [UInt8] = []
        do {
            let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
            // A pipe gives what it has, not all that was asked for.
            while bytes.count < count,
                let data = try handle.read(upToCount: count - bytes.count), !data.isEmpty
            {
                bytes += data
            }
        } catch {
            let owner = FileOwner.reason(of: path).map { "; " + $0 } ?? ""
            throw ClientFailure.failed("cannot read \(path): \(SystemReason.of(error))\(owner)")
        }
        return bytes
    }
}

extension UInt8 {
    /// 16 random bytes, for the salt of a profile's field.
    package static func salt() -> [UInt8] { randomBytes(16) }

    fileprivate static func randomBytes(_ count: Int) -> [UInt8] {
        var random = SystemRandomNumberGenerator()
        // Each draw is a system call, and a fleet's profiles need millions of salts.
        var bytes: [UInt8] = []
        while bytes.count < count { bytes.append(bigEndian: random.next()) }
        return Array(bytes.prefix(count))
    }
}
