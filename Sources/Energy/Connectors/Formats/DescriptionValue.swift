/// A mistake in a connector's description, worded for its author.
package struct DescriptionProblem: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}

/// A member of a description, which may be missing. It knows its path, for messages.
struct DescriptionValue {
    /// The extended description's value, if any, and then the one that is merged over it.
    let layers: [VendorJSON]
    var path: String = ""

    var kind: VendorJSON.Kind { layers.last?.kind ?? .null }
    var optional: DescriptionValue? { kind == .null ? nil : self }
    var unmerged: DescriptionValue { DescriptionValue(layers: layers.suffix(1), path: path) }

    subscript(name: String) -> DescriptionValue {
        DescriptionValue(
            layers: kind == .object ? layers.compactMap { $0[name] } : [], path: "\(path)/\(name)")
    }

    func problem(_ text: String) -> DescriptionProblem {
        DescriptionProblem(path.isEmpty ? text : "\(path): \(text)")
    }

    func expected(_ text: String) -> DescriptionProblem {
        problem((kind == .null ? "missing; " : "") + "expected \(text)")
    }

    func members() throws -> [(name: String, value: DescriptionValue)] {
        guard kind == .object else { throw expected("an object") }
        var own: Set<String> = []
        if let name: String = layers.last?.names.first(where: { !own.insert($0).inserted }) {
            throw self[name].problem("appears twice")
        }
        var seen: Set<String> = []
        return layers.flatMap(\.names).filter { seen.insert($0).inserted }.compactMap { name in
            self[name].optional.map { (name, $0) }
        }
    }

    func allow(_ names: [String]) throws {
        _ = try members()
        if let name: String = layers.last?.names.first(where: { !names.contains($0) }) {
            throw self[name].problem("unknown member; expected \(names.joined(separator: ", "))")
        }
    }

    func elements() throws -> [DescriptionValue] {
        guard kind == .array, let list: VendorJSON = layers.last else { throw expected("a list") }
        return list.children.enumerated().map {
            DescriptionValue(layers: [$1], path: "\(path)/\($0)")
        }
    }

    func scalar() throws -> String {
        guard let text: String = layers.last?.text, !text.hasControls else {
            throw expected("a number, a boolean or one line of text")
        }
        return text
    }

    func text() throws -> String {
        guard kind == .string, try !scalar().isEmpty else { throw expected("text") }
        return try scalar()
    }

    func name() throws -> String {
        guard try text().isName else {
            throw expected("a name of up to \(String.nameLimit) letters, digits, - and _")
        }
        return try text()
    }

    func choice(_ choices: [String]) throws -> String {
        guard let text: String = try? text(), choices.contains(text) else {
            throw expected(choices.joined(separator: " or "))
        }
        return text
    }

    func flag() throws -> Bool {
        guard kind == .null || kind == .boolean else { throw expected("true or false") }
        return layers.last?.text == "true"
    }

    func integer(_ range: ClosedRange<Int>) throws -> Int {
        guard kind == .number, let number: Int = layers.last?.integer, range.contains(number) else {
            throw expected("an integer from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    func pointer() throws -> JSONPointer {
        guard kind == .string, let pointer: JSONPointer = JSONPointer(try scalar()) else {
            throw expected("a JSON Pointer such as /data/list")
        }
        return pointer
    }
}

extension String {
    static let nameLimit: Int = 40

    var hasControls: Bool { unicodeScalars.contains { $0.properties.generalCategory == .control } }

    var isName: Bool {
        (1...Self.nameLimit).contains(utf8.count)
            && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }
}
