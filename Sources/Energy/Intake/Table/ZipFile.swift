import CMinizip

/// Reads the members of a ZIP file by name, one at a time.
package final class ZipReader {
    package let names: [String]
    private let file: OpenFile
    private let archive: ZipArchive
    private let members: [String: ZipArchive.Member]
    private var buffer: [UInt8] = []
    private var isAtEnd: Bool = true

    package init(path: String, memberLimit: Int) throws(IntakeError) {
        file = try OpenFile(path: path)
        archive = try ZipArchive(file)
        let all: [ZipArchive.Member] = try archive.members(limit: memberLimit)
        (names, members) = (all.map(\.name), Dictionary(all.map { ($0.name, $0) }) { $1 })
    }

    /// The length that the archive states; no more is ever read.
    package func byteCount(of name: String) -> UInt64 { members[name]?.byteCount ?? 0 }

    /// Starts to read a member. A missing one is empty.
    package func open(_ name: String) throws(IntakeError) {
        (buffer, isAtEnd) = ([], members[name] == nil)
        guard let member = members[name] else { return }
        try archive.open(member)
        // Some programs unpack by this second copy of the name, which minizip does not compare.
        guard
            try file.read(at: archive.endOfLocalName - UInt64(name.utf8.count)).starts(
                with: name.utf8)
        else { throw archive.damaged }
    }

    /// Returns fewer bytes only at the member's end.
    package func read(count: Int) throws(IntakeError) -> [UInt8] {
        while buffer.count < count, !isAtEnd {
            let chunk: [UInt8] = try archive.read()
            buffer += chunk
            isAtEnd = chunk.isEmpty
        }
        defer { buffer = Array(buffer.dropFirst(count)) }
        return Array(buffer.prefix(count))
    }
}

/// Writes a ZIP file, one member after the other.
package final class ZipWriter {
    private let path: String
    private var handle: zipFile?

    package init(path: String, appending: Bool = false) throws(IntakeError) {
        (self.path, handle) = (
            path, zipOpen64(path, appending ? APPEND_STATUS_ADDINZIP : APPEND_STATUS_CREATE)
        )
        guard handle != nil else { throw OpenFile.unreadable(path) }
    }

    deinit { zipClose(handle, nil) }

    /// Ends the current member, and starts another.
    package func add(_ name: String, _ bytes: [UInt8] = []) throws(IntakeError) {
        var facts: zip_fileinfo = zip_fileinfo()
        // A fixed date, so that equal contents give equal files.
        (facts.tmz_date.tm_year, facts.tmz_date.tm_mday) = (2_000, 1)
        try check(
            zipOpenNewFileInZip(
                handle, name, &facts, nil, 0, nil, 0, nil, Z_DEFLATED, Z_DEFAULT_COMPRESSION))
        try append(bytes)
    }

    package func append(_ bytes: [UInt8]) throws(IntakeError) {
        try check(zipWriteInFileInZip(handle, bytes, UInt32(bytes.count)))
    }

    package func finish() throws(IntakeError) {
        defer { handle = nil }
        try check(zipClose(handle, nil))
    }

    private func check(_ code: Int32) throws(IntakeError) {
        if code != ZIP_OK { throw .unreadable(path: path, reason: "the disk may be full") }
    }
}
