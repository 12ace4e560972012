import Client
import Foundation
import Testing
import Workflows

@Suite("The screen's temporary file")
struct ScratchFileTests {
    private let folder = FileManager.default.temporaryDirectory.path + "/\(UUID().uuidString)"

    private func append(_ bytes: [UInt8], to file: ScratchFile) throws {
        try bytes.withUnsafeBytes { try file.append($0) }
    }

    private func read(_ offsets: Range<Int>, from file: ScratchFile) throws -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: offsets.count)
        try bytes.withUnsafeMutableBytes { try file.read(into: $0, at: offsets.lowerBound) }
        return bytes
    }

    @Test("Bytes are read from the file and from its buffer, and the folder stays empty")
    func roundTrip() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let file = ScratchFile(folder: folder, bufferLimit: 4)
        for bytes: [UInt8] in [[1, 2, 3], [4, 5, 6], [7, 8], [9]] { try append(bytes, to: file) }
        #expect(try read(4..<6, from: file) == [5, 6])
        #expect(try read(6..<8, from: file) == [7, 8])
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder).isEmpty)

        try file.truncate(to: 8)
        #expect(file.byteCount == 8)
        try file.truncate(to: 3)
        try append([10, 11, 12, 13, 14], to: file)
        #expect(try read(0..<3, from: file) == [1, 2, 3])
        #expect(try read(3..<8, from: file) == [10, 11, 12, 13, 14])
    }

    @Test("A missing folder fails only when the buffer is full, and the failure names TMPDIR")
    func missingFolder() throws {
        let file = ScratchFile(folder: folder, bufferLimit: 4)
        try append([1, 2, 3, 4], to: file)
        let failure = #expect(throws: ClientFailure.self) { try append([5], to: file) }
        #expect(failure?.description.contains("TMPDIR chooses another folder") == true)
    }
}
