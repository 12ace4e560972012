import Client
import Configuration
package import Explorer
package import FairShares
import Foundation
package import NodeAPI
package import NodeRuntime
import Peering
package import Primitives

/// How one process of a node is set up. What all nodes of a network share is the genesis document.
package struct NodeConfiguration: Equatable, Sendable {
    /// The largest file that is read, in bytes.
    package static let byteLimit = 65_536

    /// Directory of `chain.sqlite` and `registry.sqlite`.
    package var data: String
    /// The network's genesis file.
    package var genesis: String
    /// Key file that signs votes; nil for an observer.
    package var voteKey: String?
    /// Key file of the connections with peers; nil for a node that has none.
    package var tlsKey: String?
    /// Key file that signs the log.
    package var logKey: String?
    package var publicHost: String
    package var publicPort: Int
    /// Where readers find the public pages, such as `https://north.example`; nil for the host that
    /// each of them asks.
    package var publicAddress: WebAddress?
    /// A JSON file of other members' public addresses by their names.
    package var publicMembers: String?
    package var memberHost: String
    package var memberPort: Int
    /// Nil for a node without a portal.
    package var portal: Portal?
    package var metricsHost: String
    /// 0 for a node without a port for metrics.
    package var metricsPort: Int
    /// The listening address for peers, used if there is a TLS key.
    package var peerHost: String
    package var peerPort: Int
    /// A JSON file of the authorities' addresses by their names.
    package var peers: String?
    package var observers: AdmittedObservers
    /// A file of the TLS keys of the member's own observers, which get its profiles.
    package var profileReaders: String?
    /// Name of the authority that an observer gets profiles from: its own member.
    package var profilesFrom: String?
    /// How much the public and the member port take on.
    package var limits: ServerLimits
    /// The operator's limits, where they differ from the usual ones.
    package var shares: [Share: Int]
    /// trace, debug, info, notice, warning, error or critical.
    package var logLevel: String
    /// The operator's word that an authority whose record of its votes is lost may sign again. It
    /// is given for one start and has no place in a file.
    package var signingWord: ResumeConfirmation?

    /// The servers to which accounts may add webhooks.
    package enum WebhookReach: String, Sendable {
        case off, `public`, any
    }

    /// The portal's settings.
    package struct Portal: Equatable, Sendable {
        package var host: String
        package var port: Int
        /// How browsers reach it where a proxy is before it, such as `https://portal.example`.
        package var address: WebAddress?
        /// The account that decides on applications for accounts; nil disables the form.
        package var sponsor: AccountID?
        /// A program that sends mail as `sendmail -t` does; nil for no mail.
        package var mail: String?
        /// The sender's address; nil for `drec@` the portal's host.
        package var mailFrom: String?
        /// How users reach the operator, shown on the help page.
        package var contact: String?
        package var webhooks: WebhookReach = .off
        /// A table of emission factors for all users' reports.
        package var factors: String?

        /// As links have it.
        package var link: String {
            address?.text ?? "http://\(PeerAddress(host: host, port: port))"
        }
    }

    /// Every setting and the environment's name for it.
    package static let settings: [String: String] =
        (NodeSetting.all.map(\.name) + Share.allCases.map(\.setting)).reduce(into: [:]) {
            $0[$1] = NodeSetting.variable(for: $1)
        }

    /// Reads flags, then environment (`DREC_NODE_…`), file and defaults, once.
    ///
    /// An unknown setting is a problem too: a misspelt one would change nothing, silently.
    ///
    /// - Parameters:
    ///   - file: a JSON file; relative paths in it are relative to its folder, all others to the
    ///     working directory.
    ///   - flags: values by key, such as `public.port`.
    ///   - requiresFiles: false leaves missing and damaged files to the caller.
    /// - Throws: ``ClientFailure/failed(_:)`` with all problems at once.
    package static func load(
        file: String?, flags: [String: String],
        environment: [String: String] = ProcessInfo.processInfo.environment,
        requiresFiles: Bool = true
    ) throws -> NodeConfiguration {
        let own = environment.filter { $0.key.hasPrefix("DREC_NODE_") }
        let known = Set(settings.values)
        var problems = own.keys.filter { !known.contains($0) }.map {
            "\($0): is not a known setting"
        }
        var written: [String: CanonicalJSON] = [:]
        if let file { written = try settings(in: file, &problems) }
        var reader = SettingReader(
            config: config(flags: flags, environment: own), written: written,
            folder: file.map { URL(fileURLWithPath: $0).deletingLastPathComponent().path } ?? ".",
            requiresFiles: requiresFiles, problems: problems.sorted())
        let configuration = NodeConfiguration(
            data: reader.path("data", isDirectory: true), genesis: reader.path("genesis"),
            voteKey: reader.voteKey(), tlsKey: reader.optionalPath("tlsKey"),
            logKey: reader.optionalPath("logKey"),
            publicHost: reader.host("public.host", default: NodeSetting.host),
            publicPort: reader.port("public.port", default: NodeSetting.publicPort),
            publicAddress: reader.webAddress("public.address"),
            publicMembers: reader.optionalPath("public.members"),
            memberHost: reader.host("member.host", default: NodeSetting.host),
            memberPort: reader.port("member.port", default: NodeSetting.memberPort),
            portal: reader.portal(),
            metricsHost: reader.host("metrics.host", default: NodeSetting.host),
            metricsPort: reader.port("metrics.port", default: 0),
            peerHost: reader.host("peer.host", default: NodeSetting.host),
            peerPort: reader.port("peer.port", default: NodeSetting.peerPort),
            peers: reader.optionalPath("peers"), observers: reader.observers("observers"),
            profileReaders: reader.optionalPath("profileReaders"),
            profilesFrom: reader.name("profilesFrom"), limits: reader.limits(),
            shares: reader.shares(),
            logLevel: reader.level("log.level", default: NodeSetting.logLevel))
        reader.checkKeys()
        reader.checkPorts(of: configuration)
        guard reader.problems.isEmpty else {
            throw ClientFailure.failed(
                "the configuration has \(reader.problems.count) "
                    + (reader.problems.count == 1 ? "problem" : "problems") + ":\n  "
                    + reader.problems.joined(separator: "\n  "))
        }
        return configuration
    }

    private static func config(flags: [String: String], environment: [String: String])
        -> ConfigReader
    {
        ConfigReader(providers: [
            InMemoryProvider(
                name: "flags",
                values: Dictionary(
                    uniqueKeysWithValues: flags.map { name, value in
                        (
                            AbsoluteConfigKey(ConfigKey("node.\(name)")),
                            ConfigValue(.string(value), isSecret: false)
                        )
                    })),
            EnvironmentVariablesProvider(
                environmentVariables: Dictionary(
                    uniqueKeysWithValues: environment.map {
                        (String($0.key.dropFirst("DREC_".count)), $0.value)
                    })),
        ]).scoped(to: "node")
    }

    /// The settings of a file by their keys; what is none of them is added to the problems.
    static func settings(
        in file: String, _ problems: inout [String]
    ) throws -> [String: CanonicalJSON] {
        let bytes = try KeyFile.readFile(file, limit: byteLimit)
        let root: CanonicalJSON
        do {
            root = try CanonicalJSON(parsing: bytes, limit: byteLimit)
        } catch {
            throw ClientFailure.failed("cannot read the configuration \(file): \(error)")
        }
        guard let outer = root.object, let node = outer["node"]?.object else {
            throw ClientFailure.failed(
                "cannot read the configuration \(file): it is not an object with a member node")
        }
        problems += outer.keys.filter { $0 != "node" }.map { name in
            settings.keys.contains { $0 == name || $0.hasPrefix(name + ".") }
                ? "\(name): belongs inside \"node\"" : "\(name): is not a known setting"
        }
        var found: [String: CanonicalJSON] = [:]
        for (name, value) in node {
            let members = value.object.map { members in
                members.map { ("\(name).\($0.key)", $0.value) }
            }
            for (key, value) in members ?? [(name, value)] {
                if settings[key] == nil { problems.append("\(key): is not a known setting") }
                found[key] = value
            }
        }
        return found
    }
}
