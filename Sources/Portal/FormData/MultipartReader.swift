import Foundation

/// Takes `multipart/form-data` (RFC 7578) apart while it comes, so that a file of any size needs
/// little memory.
package struct MultipartReader {
    /// The start of a part, some of its bytes, or its end.
    package enum Piece: Equatable {
        /// A part begins: the field's name, and the file's where it is one.
        case part(name: String, file: String?)
        case bytes([UInt8])
        case end
    }

    /// The reason why a form did not arrive complete.
    package enum Problem: Error {
        case malformed
        case tooLarge
    }

    private enum Place {
        /// Before the first boundary.
        case start, head, body, over
    }

    /// Bytes of a part's head.
    private static let headLimit = 8_192

    private let boundary: [UInt8]
    private var place = Place.start
    private var held: [UInt8] = []

    /// - Parameter type: the request's media type; nil where it is another one.
    package init?(type: String) {
        let parts = type.split(separator: ";").map { $0.drop { $0 == " " } }
        guard parts.first?.lowercased() == "multipart/form-data",
            let mark = parts.dropFirst().first(where: { $0.lowercased().hasPrefix("boundary=") })
        else { return nil }
        let text = mark.dropFirst("boundary=".count).filter { $0 != "\"" }
        guard (1...70).contains(text.utf8.count) else { return nil }
        boundary = Array("\r\n--\(text)".utf8)
        // The first boundary may have no line before it.
        held = [0x0D, 0x0A]
    }

    /// - Throws: ``Problem``.
    package mutating func take(_ bytes: some Sequence<UInt8>) throws -> [Piece] {
        held += bytes
        var pieces: [Piece] = []
        while let more = try step(&pieces), more {}
        return pieces
    }

    /// - Throws: ``Problem/malformed`` where the last boundary never came.
    package func finish() throws {
        guard case .over = place else { throw Problem.malformed }
    }

    /// Whether there may be more in what is held; nil at the end.
    private mutating func step(_ pieces: inout [Piece]) throws -> Bool? {
        switch place {
        case .over: return nil
        case .start:
            guard let found = find(boundary) else {
                guard held.count < MultipartReader.headLimit else { throw Problem.malformed }
                return false
            }
            held.removeFirst(found + boundary.count)
            place = .head
            return true
        case .head: return try head(&pieces)
        case .body:
            guard let found = find(boundary) else {
                // The end may be the beginning of a boundary.
                let free = held.count - boundary.count
                if free > 0 {
                    pieces.append(.bytes(Array(held.prefix(free))))
                    held.removeFirst(free)
                }
                return false
            }
            if found > 0 { pieces.append(.bytes(Array(held.prefix(found)))) }
            pieces.append(.end)
            held.removeFirst(found + boundary.count)
            place = .head
            return true
        }
    }

    /// What stands behind a boundary: the head of the next part, or `--`.
    private mutating func head(_ pieces: inout [Piece]) throws -> Bool {
        guard held.count >= 2 else { return false }
        if held.starts(with: [0x2D, 0x2D]) {
            place = .over
            held = []
            return false
        }
        guard let end = find([0x0D, 0x0A, 0x0D, 0x0A]) else {
            guard held.count < MultipartReader.headLimit else { throw Problem.malformed }
            return false
        }
        let lines = String(decoding: held.prefix(end), as: UTF8.self)
            .split(separator: "\r\n").map(String.init)
        held.removeFirst(end + 4)
        let prefix = "content-disposition: form-data"
        guard let line = lines.first(where: { $0.lowercased().hasPrefix(prefix) }),
            let name = MultipartReader.value("name", in: line)
        else { throw Problem.malformed }
        pieces.append(.part(name: name, file: MultipartReader.value("filename", in: line)))
        place = .body
        return true
    }

    /// A parameter in quotes; browsers write quotation marks in names as `%22`.
    private static func value(_ name: String, in line: String) -> String? {
        guard let start = line.range(of: "; \(name)=\"") else { return nil }
        let rest = line[start.upperBound...]
        return rest.firstIndex(of: "\"").map { String(rest[..<$0]).replacing("%22", with: "\"") }
    }

    private func find(_ mark: [UInt8]) -> Int? {
        guard held.count >= mark.count, let first = mark.first else { return nil }
        return held.withUnsafeBufferPointer { held in
            let last = held.count - mark.count
            var index = 0
            while index <= last {
                if held[index] == first, zip(held[index...], mark).allSatisfy(==) { return index }
                index += 1
            }
            return nil
        }
    }
}
