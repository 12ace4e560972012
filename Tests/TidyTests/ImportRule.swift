/// A limit on what some sources may import. A violation is reported with the rule's name.
struct ImportRule: Sendable {
    let name: String
    /// Below `Sources`: layers, targets, or parts of a target.
    let folders: [String]
    private let forbids: @Sendable (String) -> Bool

    private init(_ name: String, in folders: [String], forbidding modules: Set<String>) {
        self.name = name
        self.folders = folders
        forbids = { modules.contains($0) }
    }

    private init(_ name: String, in folders: [String], only modules: Set<String>) {
        self.name = name
        self.folders = folders
        forbids = { !modules.contains($0) && !["Foundation", "FoundationEssentials"].contains($0) }
    }

    static let all = layers + core + portal + programs

    private static let formats: Set = ["Primitives", "Wire", "SwiftProtobuf"]
    private static let sql: Set = ["GRDB", "GRDBSQLite", "CStorage"]
    private static let httpServer: Set = ["Hummingbird", "HummingbirdCore", "HTTPTypes"]
    private static let network = httpServer.union([
        "AsyncHTTPClient", "NIOCore", "NIOPosix", "NIOSSL", "Outbound",
    ])
    private static let nodeAndWeb = Layer.node.targets.union(Layer.web.targets)
    private static let featurePages: Set = ["AccountPages", "FleetPages", "TradePages"]
    private static let pages = featurePages.union(["PortalKit", "PortalSite"])

    private static let order = Layer.allCases.map {
        Self(
            "a layer imports only itself and the layers above it in Sources/README.md",
            in: [$0.rawValue], forbidding: $0.laterTargets)
    }

    private static let layers =
        order + [
            Self(
                "Web reaches the node only through Gateway", in: ["Web", "Node/Gateway"],
                forbidding: Layer.node.targets.subtracting(["Gateway"]).union(sql)),
            Self("SDK imports neither Node nor Web", in: ["SDK"], forbidding: nodeAndWeb),
            Self(
                "of Node and Web, Portal imports only Markup", in: ["Portal"],
                forbidding: nodeAndWeb.subtracting(["Markup"])),
            Self(
                "storage and peers do not know their driver",
                in: ["Node/Store", "Node/OffChainStore", "Node/Peering"],
                forbidding: ["NodeRuntime", "Replica"]),
            Self(
                "parsers and calculations use no database and no network",
                in: [
                    "Common/FileFormats", "Common/LedgerSchema", "Energy/Claims",
                    "Energy/FraudScreen", "Energy/Intake",
                ], forbidding: sql.union(network)),
        ]

    private static let core = [
        Self(
            "the core uses only cryptography, protobuf and the list of countries", in: ["Core"],
            only: Layer.core.targets.union(["CSodium", "CLibcrypto", "CCountries", "SwiftProtobuf"])
        ),
        Self("Merkle knows no message", in: ["Core/Merkle"], only: ["Primitives"]),
        Self(
            "only Replica joins consensus and the ledger", in: ["Core/Consensus", "Core/Ledger"],
            forbidding: ["Consensus", "Ledger", "Replica", "Verifier"]),
        Self(
            "verifying shares formats and hashing with a node, but no rule",
            in: ["Core/Verifier", "Energy/Claims"],
            only: formats.union(["CSodium", "HeapModule", "Merkle", "Verifier"])),
    ]

    private static let portal = [
        Self(
            "the portal's services know no HTML and no HTTP server",
            in: inPortal(["PortalCore", "PortalImports", "PortalAutomation"]),
            forbidding: httpServer.union(pages).union(["FormData", "Markup", "PortalAPI"])),
        Self(
            "pages and endpoints contain no SQL",
            in: inPortal(pages.union(["FormData", "PortalAPI"])), forbidding: sql),
        Self(
            "the pages of one feature do not import another's", in: inPortal(featurePages),
            forbidding: featurePages),
        Self(
            "endpoints import no pages", in: ["Portal/PortalAPI"],
            forbidding: pages.union(["Markup"])),
        Self("pages import no endpoints", in: inPortal(pages), forbidding: ["PortalAPI"]),
    ]

    private static let programs = [
        Self(
            "an edit to a portal page does not recompile the commands", in: ["Programs/Commands"],
            forbidding: pages),
        Self(
            "drec only joins the commands and the portal's pages", in: ["Programs/drec"],
            only: ["Commands", "PortalSite"]),
        Self(
            "the simulator is no part of drec", in: ["Programs/Archive", "Programs/Commands"],
            forbidding: ["Simulator"]),
        Self(
            "the simulator runs only the core", in: ["Programs/Simulator"],
            only: Layer.core.targets.union(formats).union(["CSodium"])),
        Self(
            "the simulator's auditors share no code with what they check",
            in: ["Programs/Simulator/Audit"], only: formats),
    ]

    private static func inPortal(_ targets: Set<String>) -> [String] {
        targets.map { "Portal/\($0)" }
    }

    /// Names the first rule that each import breaks.
    static func violations(in files: [SourceFile]) -> [Violation] {
        files.flatMap { file -> [Violation] in
            let rules = all.filter { $0.folders.contains { file.path.hasPrefix("Sources/\($0)/") } }
            if rules.isEmpty { return [Violation(file.path, "move it into the folder of a layer")] }
            return file.imports.compactMap { line, module in
                guard let rule = rules.first(where: { $0.forbids(module) }) else { return nil }
                return Violation(
                    file.path, line, "\(file.target) may not import \(module): \(rule.name)")
            }
        }
    }
}
