import Foundation

/// Files that outlast a loss of power: their bytes are synced with them, their names with the
/// directory that has them.
///
/// For the shells of a node and for its verbs; nothing in the core has a file.
package enum DurableFile {
    /// Makes a file that its owner alone may read, where there is none. A failure leaves none.
    ///
    /// - Throws: `POSIXError`, with `EEXIST` for a name that is taken.
    package static func create(_ path: String, with bytes: [UInt8]) throws {
        let file = try open(path, O_EXCL, mode: 0o600)
        do {
            try fill(file, with: bytes)
        } catch {
            unlink(path)
            throw error
        }
        try keepName(of: path)
    }

    /// Puts a file in the place of another one: whoever reads sees the old one or the new one, and
    /// after a crash one of them is there.
    ///
    /// - Parameter isSecret: only the owner may read it.
    /// - Throws: `POSIXError`; the old file is then as it was.
    package static func replace(
        _ path: String, with bytes: [UInt8], isSecret: Bool = false
    ) throws {
        let new = path + ".new"
        // A crash may have left one, with a mode of its own.
        unlink(new)
        try fill(try open(new, O_EXCL, mode: isSecret ? 0o600 : 0o644), with: bytes)
        guard rename(new, path) == 0 else { throw failure() }
        try keepName(of: path)
    }

    /// Waits until the names in a file's directory are on the disk.
    ///
    /// A file system that cannot sync a directory, or a directory that may not be listed, is no
    /// failure: there is nothing else that could be done.
    ///
    /// - Throws: `POSIXError`.
    package static func keepName(of path: String) throws {
        let directory = URL(fileURLWithPath: path).deletingLastPathComponent().path
        let descriptor = Foundation.open(directory, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 || errno == EINVAL else { throw failure() }
    }

    private static func open(_ path: String, _ flag: Int32, mode: mode_t) throws -> Int32 {
        let descriptor = Foundation.open(path, O_CREAT | O_WRONLY | O_CLOEXEC | flag, mode)
        guard descriptor >= 0 else { throw failure() }
        return descriptor
    }

    /// Writes, syncs and closes a file.
    private static func fill(_ descriptor: Int32, with bytes: [UInt8]) throws {
        defer { close(descriptor) }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
            guard count >= 0 || errno == EINTR else { throw failure() }
            rest = rest.dropFirst(max(0, count))
        }
        guard fsync(descriptor) == 0 else { throw failure() }
    }

    /// What the last call of the system said.
    private static func failure() -> POSIXError {
        POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO)
    }
}
