import Foundation

/// A file that a child process writes its output to.
enum LogFile {
    /// The last 4 kB; empty if it cannot be read.
    static func end(of path: String) -> String {
        guard let file = FileHandle(forReadingAtPath: path) else { return "" }
        defer { try? file.close() }
        let size = (try? file.seekToEnd()) ?? 0
        try? file.seek(toOffset: size - min(size, 4_096))
        return String(decoding: (try? file.readToEnd()) ?? Data(), as: UTF8.self)
    }
}
