import Foundation
import NIOCore

/// A large body in a file without a name, from which the system sends it without a copy.
///
/// The server library's parts of an answer know bytes alone, so it goes down a connection's
/// pipeline as an event, of which ``HTTP1Rules`` makes a write.
final class BodyFile: Sendable {
    /// Below it a copy costs less than a second call to the system.
    private static let smallest = 64 * 1_024

    let count: Int
    private let descriptor: Int32

    /// Nil for a small body, and where no temporary file can be written: bytes do as well.
    init?(_ body: ByteBuffer) {
        guard body.readableBytes >= BodyFile.smallest, let file = tmpfile() else { return nil }
        defer { fclose(file) }
        let written = body.withUnsafeReadableBytes { write(fileno(file), $0.baseAddress, $0.count) }
        guard written == body.readableBytes else { return nil }
        let kept = fcntl(fileno(file), F_DUPFD_CLOEXEC, 0)
        guard kept >= 0 else { return nil }
        (count, descriptor) = (written, kept)
    }

    deinit { close(descriptor) }

    /// All of it for one write, until that is done.
    func region(until done: EventLoopFuture<Void>) -> FileRegion {
        // A handle is for one thread at a time, and this one does not own the file.
        let handle = NIOFileHandle(_deprecatedTakingOwnershipOfDescriptor: descriptor)
        done.whenComplete { _ in
            withExtendedLifetime(self) { _ = try? handle.takeDescriptorOwnership() }
        }
        return FileRegion(fileHandle: handle, readerIndex: 0, endIndex: count)
    }
}
