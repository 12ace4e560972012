import NodeAPI

/// A setting that a node accepts, with its row of the manual in Markdown.
struct NodeSetting {
    static let host: String = "127.0.0.1"
    static let publicPort: Int = 8080
    static let memberPort: Int = 8081
    static let peerPort: Int = 7600
    static let logLevel: String = "info"
    private static let limits: ServerLimits = ServerLimits()

    let name: String
    /// Its default.
    let standard: String
    let meaning: String

    private init(_ name: String, _ standard: String, _ meaning: String) {
        self.name = name
        self.standard = standard
        self.meaning = meaning
    }

    /// `DREC_NODE_PORTAL_MAIL_FROM` for `portal.mailFrom`.
    static func variable(for name: String) -> String {
        let letters: [String] = name.map { $0.isUppercase ? "_\($0)" : $0.uppercased() }
        return "DREC_NODE_" + letters.joined().replacing(".", with: "_")
    }

    /// All but the shares.
    static let all: [NodeSetting] = [
        NodeSetting("data", "required", "the node's directory"),
        NodeSetting("genesis", "required", "the genesis file"),
        NodeSetting("voteKey", "none: an observer", "key file that signs votes"),
        NodeSetting(
            "tlsKey", "none: no peers, for the only authority",
            "key file for connections with other nodes"),
        NodeSetting("logKey", "none", "key file that signs the log"),
        NodeSetting(
            "peers", "none: no outgoing connections",
            "file of [other nodes' addresses](#other-nodes)"),
        NodeSetting(
            "observers", "`anyone`",
            "which observers may connect: `anyone`, `none`, or a file of their TLS keys"),
        NodeSetting(
            "profileReaders", "none", "file of the observers that get [profiles](#profiles)"),
        NodeSetting("profilesFrom", "none", "an observer's own authority, by name or TLS key"),
        NodeSetting("public.host", host, "address that the public port listens on"),
        NodeSetting("public.port", String(publicPort), "port for pages and queries for everybody"),
        NodeSetting(
            "public.address", "`portal.address`, else the request's host over HTTP",
            "external URL of the pages"),
        NodeSetting("public.members", "none", "file of other members' pages"),
        NodeSetting("member.host", host, "address that the member port listens on"),
        NodeSetting("member.port", String(memberPort), "port for submissions"),
        NodeSetting("portal.host", host, "address that the portal port listens on"),
        NodeSetting("portal.port", "none: no portal", "port for the [portal](../Configure.md)"),
        NodeSetting("portal.address", "the port itself", "external URL of the portal"),
        NodeSetting("portal.mail", "none", "program that sends the portal's mail"),
        NodeSetting("portal.mailFrom", "`drec@` the portal's host", "sender of that mail"),
        NodeSetting(
            "portal.webhooks", "`off`",
            "`public` or `any` lets accounts add [webhooks](#the-portal)"),
        NodeSetting(
            "portal.factors", "none", "a table of [emission factors](#the-portal) for all users"),
        NodeSetting("portal.contact", "none", "how users reach you, shown on the help page"),
        NodeSetting(
            "portal.sponsor", "none: no applications", "account that approves applications"),
        NodeSetting("metrics.host", host, "address that the metrics port listens on"),
        NodeSetting("metrics.port", "none", "private port for [metrics](Metrics.md)"),
        NodeSetting("peer.host", host, "address that the peer port listens on"),
        NodeSetting("peer.port", String(peerPort), "port for connections from other nodes"),
        NodeSetting(
            "limits.requestsPerSecond", String(limits.requestsPerSecond),
            "requests a second from one address; 0 for no limit"),
        NodeSetting(
            "limits.burst", String(limits.burst), "requests that one address may send in a burst"),
        NodeSetting("limits.connections", String(limits.connections), "connections of all clients"),
        NodeSetting(
            "limits.connectionsPerAddress", String(limits.connectionsPerAddress),
            "connections from one address"),
        NodeSetting("limits.loopback", "`exempt`", "`limited`: limits also apply to local clients"),
        NodeSetting("limits.clientHeader", "none", "header in which a proxy names the client"),
        NodeSetting(
            "limits.proxies", "none",
            "addresses or networks of proxies that are not local, separated by commas"),
        NodeSetting(
            "log.level", "`\(logLevel)`",
            "`trace`, `debug`, `info`, `notice`, `warning`, `error`, `critical`"),
    ]
}
