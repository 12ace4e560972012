import ArgumentParser
import Client
import Foundation
import Primitives

/// The parsed arguments of a command, whatever their order and spelling on the command line.
///
/// The node, the keys, the output format and `--yes` are left out: they do not change the request.
enum ArgumentValues {
    static func of(_ arguments: any ParsableArguments) -> [String: CanonicalJSON] {
        if arguments is SigningOptions || arguments is IdempotencyOption || arguments is Question {
            return [:]
        }
        if let described = arguments as? any NamedValues { return described.values }
        var values: [String: CanonicalJSON] = [:]
        for (label, child) in Mirror(reflecting: arguments).children {
            guard let label, let parsed = (child as? any ParsedArgument)?.parsed else { continue }
            if let group = parsed as? any ParsableArguments {
                values.merge(of(group)) { [$0, $1] }
            } else {
                values[label] = json(parsed)
            }
        }
        // An option that a later version adds then changes no earlier request.
        return values.filter { $0.value != .array([]) && $0.value != false }
    }

    private static func json(_ value: Any) -> CanonicalJSON {
        let mirror: Mirror = .init(reflecting: value)
        if mirror.displayStyle == .optional || mirror.displayStyle == .collection {
            return .array(mirror.children.map { json($0.value) })
        }
        if let flag = value as? Bool { return flag ? true : false }
        guard !mirror.children.isEmpty else { return .string("\(value)") }
        return .array(mirror.children.map { [.string($0.label ?? ""), json($0.value)] })
    }
}

private protocol ParsedArgument {
    var parsed: Any { get }
}

extension Argument: ParsedArgument { fileprivate var parsed: Any { wrappedValue } }
extension Flag: ParsedArgument { fileprivate var parsed: Any { wrappedValue } }
extension Option: ParsedArgument { fileprivate var parsed: Any { wrappedValue } }
extension OptionGroup: ParsedArgument { fileprivate var parsed: Any { wrappedValue } }

/// Options whose mirror has only their descriptions.
private protocol NamedValues {
    var values: [String: CanonicalJSON] { get }
}

extension DescribedOptions: NamedValues {
    fileprivate var values: [String: CanonicalJSON] {
        texts.mapValues { .string($0) }.merging(numbers.mapValues { .unsigned($0) }) { $1 }
    }
}

extension Digest {
    /// Stands for a table that can be read only once.
    static let ofPipe: Digest = .sha256(Array("pipe".utf8))

    /// The hash of a table that a command reads later, and reports if it is missing.
    static func ofTable(at path: String) throws -> Digest {
        var hasher: SHA256Hasher = .init()
        var status: stat = .init()
        if stat(path, &status) == 0, status.st_mode & S_IFMT != S_IFDIR {
            guard status.st_mode & S_IFMT == S_IFREG else { return ofPipe }
            let handle: FileHandle = try .init(forReadingFrom: URL(fileURLWithPath: path))
            while let data = try handle.read(upToCount: 1 << 20), !data.isEmpty {
                hasher.update(Array(data))
            }
        }
        return hasher.finalize()
    }
}
