import Foundation

/// What `Package.swift` says each target depends on.
///
/// A module that a target imports and does not declare may be built in time or not: on a machine
/// that has built before it always is, on a fresh clone it is a matter of luck.
struct Manifest {
    /// The names in the list of dependencies of each target.
    let dependencies: [String: Set<String>]

    init(_ text: String) {
        let target = /\n    \w+\(\s*"(\w+)"(?:,\s*uses: \[([^\]]*)\])?/
        dependencies = Dictionary(
            text.matches(of: target).map { match in
                let names = match.2?.matches(of: /"(\w+)"/) ?? []
                return (String(match.1), Set(names.map { String($0.1) }))
            }, uniquingKeysWith: { $0.union($1) })
    }

    /// The imports of our own modules in the files of each target that its list leaves out.
    func violations(in files: [SourceFile]) -> [Violation] {
        files.flatMap { file -> [Violation] in
            guard let declared = dependencies[file.target] else { return [] }
            return file.imports.compactMap { line, module in
                dependencies[module] == nil || declared.contains(module)
                    ? nil
                    : Violation(
                        file.path, line,
                        "\(file.target) imports \(module) and does not declare it in Package.swift")
            }
        }
    }
}
