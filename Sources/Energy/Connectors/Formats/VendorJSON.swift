import Foundation

/// A value inside a JSON text. Numbers keep their digits, and members their order.
struct VendorJSON: Sendable {
    enum Kind {
        case object, array, string, number, boolean, null
    }

    private static let numberLengthLimit: Int = 64

    private let bytes: [UInt8]
    private let entries: [JSONIndex.Entry]
    private var index: Int = 0

    init(_ bytes: [UInt8]) throws {
        self.bytes = bytes
        entries = try JSONIndex.entries(of: bytes)
    }

    var kind: Kind {
        switch Unicode.Scalar(bytes[Int(entries[index].start)]) {
        case "{": .object
        case "[": .array
        case "\"": .string
        case "t", "f": .boolean
        case "n": .null
        default: .number
        }
    }

    var source: ArraySlice<UInt8> {
        bytes[Int(entries[index].start)..<Int(entries[index].end)]
    }

    /// A string's content, or a number or boolean as written.
    var text: String? {
        switch kind {
        case .object, .array, .null: return nil
        case .number, .boolean: return String(decoding: source, as: UTF8.self)
        case .string:
            let content: Range<Int> = Int(entries[index].start) + 1..<Int(entries[index].end) - 1
            let isEscaped: Bool = bytes.withUnsafeBufferPointer { buffer in
                buffer.baseAddress.flatMap { memchr($0 + content.lowerBound, 0x5c, content.count) }
                    != nil
            }
            return isEscaped
                ? try? JSONDecoder().decode(String.self, from: Data(source))
                : String(decoding: bytes[content], as: UTF8.self)
        }
    }

    var integer: Int? { text.flatMap { Int($0) } }

    /// A number, which may be written as a string.
    var decimal: Decimal? {
        // Decimal alone would read "1,234" as 1.
        guard let text, text.utf8.count <= Self.numberLengthLimit,
            kind == .number || Self.isNumber(text),
            Double(text).map({ $0 == 0 || (1e-30...1e30).contains(abs($0)) }) == true
        else { return nil }
        return Double(text) == 0 ? 0 : Decimal(string: text)
    }

    static func isNumber(_ text: String) -> Bool {
        let value: VendorJSON? = try? VendorJSON(Array(text.utf8))
        return value?.kind == .number && value?.text == text
    }

    /// Whether this is one of the ways in which vendors write “no data”.
    var isBlank: Bool {
        switch kind {
        case .null: true
        case .number: false
        case .object, .array: Int(entries[index].next) == index + 1
        case .string, .boolean: ["", "false", "N/A", "-", "--"].contains(text)
        }
    }

    /// An array's elements, or an object's names and values in turn.
    var children: some Sequence<VendorJSON> {
        sequence(state: index + 1) { (next: inout Int) -> VendorJSON? in
            guard next < Int(entries[index].next) else { return nil }
            defer { next = Int(entries[next].next) }
            return value(at: next)
        }
    }

    var names: [String] {
        guard kind == .object else { return [] }
        return children.enumerated().filter { $0.offset.isMultiple(of: 2) }.map {
            $0.element.text ?? ""
        }
    }

    subscript(step: String) -> VendorJSON? {
        if kind == .array, let offset: Int = Int(step), offset >= 0 {
            return children.dropFirst(offset).first { _ in true }
        }
        guard kind == .object else { return nil }
        var name: Int = index + 1
        while name < Int(entries[index].next) {
            if value(at: name).text == step { return value(at: name + 1) }
            name = Int(entries[name + 1].next)
        }
        return nil
    }

    subscript(pointer: JSONPointer?) -> VendorJSON? {
        pointer?.steps.reduce(self) { (value: VendorJSON?, step: String) in value?[step] }
    }

    private func value(at index: Int) -> VendorJSON {
        var value: VendorJSON = self
        value.index = index
        return value
    }
}

/// A path to a value (RFC 6901).
struct JSONPointer: Sendable {
    let steps: [String]

    init?(_ text: String) {
        guard text.isEmpty || text.hasPrefix("/") else { return nil }
        steps = text.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map {
            String($0).replacing("~1", with: "/").replacing("~0", with: "~")
        }
    }
}
