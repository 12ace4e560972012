import Testing

@testable import FormData

@Suite("Forms with files")
struct MultipartReaderTests {
    private static let body =
        "--x1\r\nContent-Disposition: form-data; name=\"kind\"\r\n\r\nreads\r\n"
        + "--x1\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a %22b%22.csv\"\r\n"
        + "Content-Type: text/csv\r\n\r\nid,wh\r\n--x2\r\n-\r\n--x\r\n--x1--\r\n"

    /// The parts with their bytes joined, read in pieces of a size.
    private func parts(_ text: String, _ size: Int) throws -> [String] {
        var reader = try #require(MultipartReader(type: "multipart/form-data; boundary=x1"))
        var parts: [String] = []
        let bytes = Array(text.utf8)
        for start in stride(from: 0, to: bytes.count, by: size) {
            for piece in try reader.take(bytes[start..<min(start + size, bytes.count)]) {
                switch piece {
                case .part(let name, let file): parts.append("\(name) \(file ?? "-"): ")
                case .bytes(let bytes):
                    parts[parts.count - 1] += String(decoding: bytes, as: UTF8.self)
                case .end: parts[parts.count - 1] += "|"
                }
            }
        }
        try reader.finish()
        return parts
    }

    @Test("Fields and files come out whole, however the request is cut", arguments: 1...90)
    func whole(_ size: Int) throws {
        #expect(
            try parts(Self.body, size) == [
                "kind -: reads|", "file a \"b\".csv: id,wh\r\n--x2\r\n-\r\n--x|",
            ])
    }

    @Test("What is cut off, has no boundary or an endless head is refused")
    func malformed() {
        for length in [10, 60, 150, Self.body.utf8.count - 6] {
            #expect(throws: MultipartReader.Problem.self) {
                try parts(String(decoding: Self.body.utf8.prefix(length), as: UTF8.self), 7)
            }
        }
        let endless = "--x1\r\n" + String(repeating: "a: b\r\n", count: 3_000)
        #expect(throws: MultipartReader.Problem.self) { try parts(endless, 1_000) }
        for type in ["", "text/csv", "multipart/form-data", "multipart/form-data; boundary="] {
            #expect(MultipartReader(type: type) == nil)
        }
    }
}
