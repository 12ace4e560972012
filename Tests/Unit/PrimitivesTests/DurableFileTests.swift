import Foundation
import Primitives
import Testing

@Suite("Files that outlast a loss of power")
struct DurableFileTests {
    private let directory = NSTemporaryDirectory() + "drec-durable-\(UUID().uuidString)"

    init() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
    }

    private func mode(_ path: String) throws -> Int? {
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        return (attributes[.posixPermissions] as? NSNumber)?.intValue
    }

    private func code(_ body: () throws -> Void) -> POSIXErrorCode? {
        do {
            try body()
            return nil
        } catch {
            return (error as? POSIXError)?.code
        }
    }

    @Test("A new file is private and whole, and never takes another one's place")
    func create() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let path = directory + "/key"
        let bytes = (0..<100_000).map { UInt8(truncatingIfNeeded: $0) }
        try DurableFile.create(path, with: bytes)
        #expect(FileManager.default.contents(atPath: path) == Data(bytes))
        #expect(try mode(path) == 0o600)
        #expect(code { try DurableFile.create(path, with: [1]) } == .EEXIST)
        #expect(FileManager.default.contents(atPath: path) == Data(bytes))
        #expect(code { try DurableFile.create("/nowhere/key", with: [1]) } == .ENOENT)
    }

    @Test("A file that is replaced is the new one, and nothing else is left")
    func replace() throws {
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let path = directory + "/settings"
        for text in ["a longer one", "short", ""] {
            try DurableFile.replace(path, with: Array(text.utf8))
            #expect(FileManager.default.contents(atPath: path) == Data(text.utf8))
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory) == ["settings"])
        #expect(code { try DurableFile.replace("/nowhere/x", with: []) } == .ENOENT)
    }
}
