import Client
import Foundation
import FraudScreen
import Localization

/// The screen's store: a temporary file that is unlinked, so that no crash leaves it behind.
///
/// It is read and not mapped, so that its pages never count as the process's memory.
package final class ScratchFile: ScratchStore {
    /// `/tmp` is often in memory.
    package static var defaultFolder: String {
        ProcessInfo.processInfo.environment["TMPDIR"].flatMap { $0.isEmpty ? nil : $0 }
            ?? "/var/tmp"
    }

    private let folder: String
    private let bufferLimit: Int
    /// Nil until the buffer is full for the first time, so a small fleet needs no folder.
    private var descriptor: Int32?
    private var writtenCount: Int = 0
    /// The bytes that follow those in the file.
    private var buffer: [UInt8] = []

    package init(folder: String = defaultFolder, bufferLimit: Int = 8 << 20) {
        self.folder = folder
        self.bufferLimit = bufferLimit
    }

    deinit {
        if let descriptor { close(descriptor) }
    }

    package var byteCount: Int { writtenCount + buffer.count }

    package func append(_ bytes: UnsafeRawBufferPointer) throws {
        buffer.append(contentsOf: bytes)
        guard buffer.count > bufferLimit else { return }
        try buffer.withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return }
            try transfer(bytes.count) { file, done in
                pwrite(file, start + done, bytes.count - done, writtenCount + done)
            }
        }
        writtenCount += buffer.count
        buffer.removeAll(keepingCapacity: true)
    }

    package func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) throws {
        guard offset < writtenCount else {
            let first: Int = offset - writtenCount
            return buffer[first..<first + bytes.count].withUnsafeBytes(bytes.copyMemory)
        }
        guard let start = bytes.baseAddress else { return }
        try transfer(bytes.count) { file, done in
            pread(file, start + done, bytes.count - done, offset + done)
        }
    }

    package func truncate(to byteCount: Int) throws {
        if byteCount < writtenCount {
            guard ftruncate(try file(), byteCount) == 0 else { throw failure(errno) }
            writtenCount = byteCount
        }
        buffer.removeLast(self.byteCount - byteCount)
    }

    /// Repeats a system call until it has moved all bytes.
    private func transfer(_ count: Int, _ call: (_ file: Int32, _ done: Int) -> Int) throws {
        let file: Int32 = try file()
        var done: Int = 0
        while done < count {
            let moved: Int = call(file, done)
            if moved < 0, errno == EINTR { continue }
            guard moved > 0 else { throw failure(moved < 0 ? errno : EIO) }
            done += moved
        }
    }

    private func file() throws -> Int32 {
        if let descriptor { return descriptor }
        var name: [CChar] = .init("\(folder)/drec-screen-XXXXXX".utf8CString)
        let created: Int32 = mkstemp(&name)
        guard created >= 0 else { throw failure(errno) }
        unlink(name)
        descriptor = created
        return created
    }

    private func failure(_ code: Int32) -> ClientFailure {
        .failed(
            Phrase("The screen cannot store the readings in the temporary folder."),
            advice: "(\(folder): \(String(cString: strerror(code)))) TMPDIR chooses another folder."
        )
    }
}
