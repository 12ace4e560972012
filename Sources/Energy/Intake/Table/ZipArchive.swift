import CMinizip
import Localization
import Primitives

/// A ZIP archive by minizip, the reader that zlib's authors keep.
final class ZipArchive: NamedFile {
    struct Member: Sendable {
        let name: String
        let byteCount: UInt64
        let compressedByteCount: UInt64
        let isEncrypted: Bool
        /// Where its entry is. A name in a legacy code page would not be found again.
        fileprivate let position: unz64_file_pos
    }

    /// Most files in an archive that are looked at.
    static let memberLimit = 1_000

    private let handle: unzFile
    let name: String

    /// - Throws: ``IntakeError/unsuitable(path:reason:)`` for what is no such archive.
    init(_ file: OpenFile) throws(IntakeError) {
        name = file.name
        guard let handle = unzOpen64(file.path) else {
            throw file.unsuitable(Phrase("This file is a damaged archive: get it again."))
        }
        self.handle = handle
    }

    deinit { unzClose(handle) }

    /// The files in it, in their order.
    func members(limit: Int = memberLimit) throws(IntakeError) -> [Member] {
        var members: [Member] = []
        var code = unzGoToFirstFile(handle)
        while code == UNZ_OK {
            guard members.count < limit else {
                throw unsuitable(
                    Phrase("This file has more than {limit} files in it.", ["limit": limit]))
            }
            var facts = unz_file_info64()
            var title: [UInt8] = .zeros(1_024)
            var position = unz64_file_pos()
            guard unzGetFilePos64(handle, &position) == UNZ_OK,
                unzGetCurrentFileInfo64(
                    handle, &facts, &title, UInt(title.count - 1), nil, 0, nil, 0) == UNZ_OK
            else { throw damaged }
            members.append(
                Member(
                    name: String(decoding: title.prefix { $0 != 0 }, as: UTF8.self),
                    byteCount: facts.uncompressed_size,
                    compressedByteCount: facts.compressed_size, isEncrypted: facts.flag & 1 != 0,
                    position: position))
            code = unzGoToNextFile(handle)
        }
        guard code == UNZ_END_OF_LIST_OF_FILE else { throw damaged }
        return members
    }

    /// Makes a file the one that ``read()`` reads.
    func open(_ member: Member) throws(IntakeError) {
        guard !member.isEncrypted else {
            throw unsuitable(Phrase("This file is protected by a password: save it without one."))
        }
        var position: unz64_file_pos = member.position
        // Built without bzip2, minizip would return such a file's compressed bytes.
        var method: Int32 = 0
        guard unzGoToFilePos64(handle, &position) == UNZ_OK,
            unzOpenCurrentFile2(handle, &method, nil, 0) == UNZ_OK,
            method == 0 || method == Z_DEFLATED
        else { throw damaged }
    }

    /// The offset at which the name in the open file's own header ends.
    var endOfLocalName: UInt64 {
        UInt64(unzGetCurrentFileZStreamPos64(handle))
            - UInt64(clamping: unzGetLocalExtrafield(handle, nil, 0))
    }

    /// The next bytes of the open file; none at its end.
    func read() throws(IntakeError) -> [UInt8] {
        var chunk: [UInt8] = .zeros(chunkByteCount)
        let count = unzReadCurrentFile(handle, &chunk, UInt32(chunk.count))
        guard count >= 0 else { throw damaged }
        // The checksum is known to be right only when the file is closed at its end.
        if count == 0, unzCloseCurrentFile(handle) != UNZ_OK { throw damaged }
        chunk.removeLast(chunk.count - Int(count))
        return chunk
    }

    var damaged: IntakeError { unsuitable(Phrase("This file is a damaged archive: get it again.")) }
}
