import Client
import NodeRuntime
package import Peering
import Primitives

/// Which observers a node lets connect, as its settings say it.
package enum AdmittedObservers: Equatable, Sendable {
    case anyone
    case nobody
    /// Those whose TLS keys are in this file: one of 64 hexadecimal digits a line. Empty lines and
    /// what follows a `#` say nothing. The line `members` admits the observers of all members.
    case listed(String)

    var file: String? {
        if case .listed(let path) = self { path } else { nil }
    }

    /// Reads the file, where there is one.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` naming file and line.
    package func policy() throws -> ObserverPolicy {
        switch self {
        case .anyone: return .anyone
        case .nobody: return .listed([])
        case .listed(let path):
            return .listed(try AdmittedObservers.list(in: path, "observers").keys)
        }
    }

    /// TLS keys that a file lists.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` naming setting, file and line.
    static func list(in path: String, _ setting: String) throws -> MemberExchange.ObserverList {
        let bytes = try KeyFile.readFile(path, limit: NodeConfiguration.byteLimit)
        var list: MemberExchange.ObserverList = .init()
        let lines = String(decoding: bytes, as: UTF8.self)
            .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (number, line) in zip(1..., lines) {
            let said = line.prefix { $0 != "#" }.filter { $0 != " " && $0 != "\t" }
            if said.isEmpty { continue }
            if said == "members", setting == "observers" {
                list.admitsMembers = true
                continue
            }
            guard let key = PublicKey(hex: said) else {
                throw ClientFailure.failed(
                    "\(setting): \(path), line \(number): a TLS key is 64 hexadecimal digits")
            }
            list.keys.insert(key)
        }
        return list
    }
}
