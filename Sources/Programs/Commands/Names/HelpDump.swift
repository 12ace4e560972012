import ArgumentParser
import Foundation

/// ArgumentParser's description of a command in JSON, from which tools learn what it accepts.
struct HelpDump {
    private typealias Object = [String: Any]

    private var dump: Object
    private var root: Object

    init(_ command: any ParsableCommand.Type) throws {
        dump =
            try JSONSerialization.jsonObject(with: Data(command._dumpHelp().utf8)) as? Object ?? [:]
        root = dump["command"] as? Object ?? [:]
    }

    var optionNames: [String] { Self.list("arguments", of: root).compactMap(Self.name) }

    /// All of drec. The former names are marked as hidden, like the parser's own hidden arguments.
    static func withFormerNames() throws -> String {
        var help: HelpDump = try HelpDump(DRECCommand.self)
        for (command, names) in FormerNames.options {
            edit(&help.root, at: FormerNames.words(command)) { add(options: names, to: &$0) }
        }
        for (former, current) in FormerNames.commands.reversed() {
            var copy: Object = [:]
            edit(&help.root, at: current) { copy = $0 }
            requireFormerOptions(in: &copy, at: current)
            copy["commandName"] = former.last
            copy["shouldDisplay"] = false
            edit(&help.root, at: former.dropLast()) {
                $0["subcommands"] = list("subcommands", of: $0) + [copy]
            }
        }
        help.dump["command"] = help.root
        let json: Data = try JSONSerialization.data(withJSONObject: help.dump, options: .sortedKeys)
        return String(decoding: json, as: UTF8.self)
    }

    private static func add(options names: [String: String], to command: inout Object) {
        var arguments: [Object] = list("arguments", of: command)
        for (former, current) in names.sorted(by: <) {
            guard let index = arguments.firstIndex(where: { name($0) == current }) else { continue }
            var copy: Object = arguments[index]
            copy["isOptional"] = true
            let spelling: Object = ["kind": "long", "name": former]
            copy["names"] = [spelling]
            copy["preferredName"] = spelling
            copy["shouldDisplay"] = false
            arguments.append(copy)
        }
        command["arguments"] = arguments
    }

    /// Only one spelling can be marked as required. A tool that uses a command's former name
    /// expects the former spelling.
    private static func requireFormerOptions(in command: inout Object, at path: [String]) {
        for (owner, names) in FormerNames.options {
            let words: [String] = FormerNames.words(owner)
            guard words.starts(with: path) else { continue }
            edit(&command, at: Array(words.dropFirst(path.count))) { inner in
                var arguments: [Object] = list("arguments", of: inner)
                for (former, current) in names.sorted(by: <) {
                    guard let old = arguments.firstIndex(where: { name($0) == former }),
                        let new = arguments.firstIndex(where: { name($0) == current })
                    else { continue }
                    arguments[old]["isOptional"] = arguments[new]["isOptional"]
                    arguments[new]["isOptional"] = true
                }
                inner["arguments"] = arguments
            }
        }
    }

    private static func edit(
        _ command: inout Object, at path: [String], _ change: (inout Object) -> Void
    ) {
        guard let name = path.first else { return change(&command) }
        var inner: [Object] = list("subcommands", of: command)
        for index in inner.indices where inner[index]["commandName"] as? String == name {
            edit(&inner[index], at: Array(path.dropFirst()), change)
        }
        command["subcommands"] = inner
    }

    private static func list(_ key: String, of object: Object) -> [Object] {
        object[key] as? [Object] ?? []
    }

    private static func name(_ argument: Object) -> String? {
        (argument["preferredName"] as? Object)?["name"] as? String
    }
}
