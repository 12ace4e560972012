/// Who may import whom. A target's level is above the levels of all it imports.
struct ImportMatrix {
    /// A target's place.
    struct Row {
        let target: String
        let level: Int
        let own: Set<String>
        /// Nil for any module of a package that the manifest names.
        let others: Set<String>?

        init(_ target: String, level: Int, own: Set<String>, others: Set<String>? = []) {
            self.target = target
            self.level = level
            self.own = own
            self.others = others
        }
    }

    let rows: [String: Row]

    init(_ rows: [Row]) {
        self.rows = Dictionary(uniqueKeysWithValues: rows.map { ($0.target, $0) })
    }

    /// The modules that every target may import.
    static let everywhere: Set<String> = ["Foundation", "FoundationEssentials"]

    /// A library's other modules, which its users cannot avoid: Swift asks for an import of the
    /// module that declares a member.
    static let families: [String: Set<String>] = [
        "NIO": ["NIOCore", "NIOPosix", "NIOTLS", "NIOHTTP1", "NIOFoundationCompat"],
        "Hummingbird": ["HummingbirdCore", "HTTPTypes", "NIOCore", "NIOHTTPTypes", "Logging"],
        "Metrics": ["CoreMetrics"],
        // Whoever encodes or decodes a message of ours calls SwiftProtobuf's members.
        "Wire": ["SwiftProtobuf"],
    ]

    static let drec: ImportMatrix = {
        let zero: Set = ["CSodium", "Wire"]
        let toOne = zero.union(["Primitives"])
        let toTwo = toOne.union(["Merkle", "Consensus"])
        let toThree = toTwo.union(["Ledger", "Verifier", "Intake"])
        let toFour = toThree.union(["Replica"])
        let shells: Set = ["Store", "Registry", "Peering", "Gateway"]
        return ImportMatrix(
            [
                Row("CSodium", level: 0, own: []),
                Row("CLibcrypto", level: 0, own: []),
                Row("CQRCode", level: 0, own: []),
                Row("CP11Kit", level: 0, own: []),
                Row("CYields", level: 0, own: []),
                Row("CZxcvbn", level: 0, own: []),
                Row("CMinizip", level: 0, own: []),
                Row("CExpat", level: 0, own: []),
                Row("CStorage", level: 0, own: []),
                Row("CPhotos", level: 0, own: []),
                Row("Wire", level: 0, own: [], others: ["SwiftProtobuf"]),
                Row("CCountries", level: 0, own: []),
                Row("CPageFiles", level: 0, own: []),
                Row("CManual", level: 0, own: []),
                Row("CManualFiles", level: 0, own: []),
                Row("CMarkdown", level: 0, own: []),
                Row("Manual", level: 1, own: ["CManual", "CMarkdown"]),
                Row("Primitives", level: 1, own: zero.union(["CCountries", "CLibcrypto"])),
                Row("CTranslations", level: 0, own: []),
                Row(
                    "Localization", level: 2, own: ["CTranslations", "Primitives"],
                    others: ["Synchronization"]),
                Row(
                    "Shares", level: 3, own: ["Localization", "Primitives"],
                    others: ["Synchronization"]),
                Row("Merkle", level: 2, own: ["Primitives"]),
                // Reads and writes its own messages; knows no other.
                Row("Consensus", level: 2, own: ["Primitives", "Wire"]),
                Row("Ledger", level: 3, own: toOne.union(["Merkle"])),
                // What a verifier shares with a node is formats and hashing, no rule and no vote.
                Row("Verifier", level: 3, own: toOne.union(["Merkle"])),
                Row(
                    "Intake", level: 3,
                    own: ["Localization", "Primitives", "Wire", "CMinizip", "CExpat"],
                    others: ["OrderedCollections", "Synchronization", "Glibc"]),
                Row(
                    "Claims", level: 4, own: ["Primitives", "Wire", "Merkle", "Verifier"],
                    others: ["HeapModule"]),
                Row(
                    "Outbound", level: 0, own: [],
                    others: ["NIO", "NIOSSL", "AsyncHTTPClient", "Glibc"]),
                Row(
                    "Connectors", level: 4, own: ["Primitives", "Intake", "Outbound"],
                    others: ["NIO", "NIOSSL", "NIOHTTPCompression", "AsyncHTTPClient"]),
                Row("Inboxes", level: 4, own: ["Primitives", "Intake"]),
                Row("Screen", level: 3, own: ["Localization", "Primitives"]),
                Row("Gzip", level: 1, own: ["CMinizip"]),
                Row("Parquet", level: 2, own: ["Gzip"]),
                Row(
                    "Archive", level: 7,
                    own: toThree.union(["Catalogue", "API", "Client", "Parquet"])),
                Row("Replica", level: 4, own: toThree),
                // Describes what is in the ledger; knows no store, no node and no face.
                Row("Catalogue", level: 4, own: toOne.union(["Localization", "Ledger", "Merkle"])),
                Row("Simulator", level: 5, own: toFour),
                Row(
                    "Store", level: 5, own: toThree.union(["Catalogue", "CStorage"]),
                    // Mutex comes with the toolchain.
                    others: ["GRDB", "GRDBSQLite", "Logging", "Synchronization"]),
                Row(
                    "Registry", level: 5, own: toOne.union(["Shares"]),
                    // Mutex comes with the toolchain.
                    others: ["GRDB", "GRDBSQLite", "Logging", "Synchronization"]),
                Row(
                    "Peering", level: 5, own: toOne.union(["CLibcrypto"]),
                    // Mutex and atomics come with the toolchain.
                    others: [
                        "NIO", "NIOSSL", "Logging", "ServiceLifecycle", "Metrics",
                        "Synchronization",
                    ]),
                Row("Gateway", level: 5, own: toThree.union(["Catalogue"])),
                Row(
                    "Node", level: 6, own: toFour.union(shells).union(["Catalogue", "Shares"]),
                    // Mutex and flock come with the toolchain.
                    others: ["ServiceLifecycle", "Logging", "Metrics", "Synchronization", "Glibc"]),
                Row(
                    "API", level: 6,
                    own: toThree.union([
                        "Localization", "Catalogue", "Gateway", "Outbound", "Shares",
                    ]),
                    // Mutex and atomics come with the toolchain.
                    others: ["Hummingbird", "NIO", "Synchronization"]),
                // Knows proof files, since a page may hold one.
                Row(
                    "Markup", level: 4, own: ["Localization", "Primitives", "Verifier", "CQRCode"]),
                Row(
                    "MarketViews", level: 5,
                    own: toOne.union(["Localization", "Ledger", "Catalogue", "Claims", "Markup"])),
                Row(
                    "Pages", level: 6,
                    own: toThree.union([
                        "Localization", "Catalogue", "Gateway", "Markup", "MarketViews", "Claims",
                        "CPageFiles", "Manual",
                    ]),
                    others: ["Hummingbird", "Mustache"]),
                Row(
                    "Webhooks", level: 7,
                    own: ["Primitives", "Catalogue", "Gateway", "API", "Outbound"],
                    // Mutex, rename and the system's look-up of names come with the toolchain.
                    others: [
                        "NIO", "AsyncHTTPClient", "ServiceLifecycle", "Logging", "Synchronization",
                        "Glibc",
                    ]),
                Row(
                    "Client", level: 5,
                    own: [
                        "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Intake",
                        "Shares",
                    ],
                    // Mutex and flock come with the toolchain.
                    others: [
                        "GRDB", "NIO", "NIOSSL", "AsyncHTTPClient", "Synchronization", "Glibc",
                    ]),
                Row(
                    "Workflows", level: 6,
                    own: [
                        "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Client",
                        "Claims", "Intake", "Screen", "Verifier",
                    ]),
                Row(
                    "Commands", level: 12,
                    own: toFour.union(shells).union([
                        "Localization", "Catalogue", "Client", "Node", "API", "Markup", "Pages",
                        "Workflows", "Archive", "Custody", "Recording", "Routines", "Endpoints",
                        "Webhooks", "Claims", "Connectors",
                        "Outbound", "Screen", "Shares", "Manual",
                        "CStorage", "CP11Kit", "CYields", "FormData",
                    ]),
                    others: nil),
                Row("IndirectPackages", level: 0, own: []),
                Row("drec", level: 14, own: ["Commands", "Portal"]),
                Row("simulate", level: 9, own: ["Simulator"], others: ["ArgumentParser"]),
            ] + portal)
    }()

    /// Services know no pages and no HTTP server. Pages and endpoints know no SQL, and neither
    /// knows the other.
    private static let portal: [Row] = {
        let common: Set = [
            "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Intake", "Client",
            "Workflows", "Claims", "Shares",
        ]
        let services = common.union(["Custody", "Recording", "Routines"])
        let pages = services.union(["FormData", "Markup", "PortalKit"])
        // Mutex and atomics come with the toolchain.
        let storage: Set = ["GRDB", "Logging", "Subprocess", "SystemPackage", "Synchronization"]
        let http: Set = ["Hummingbird", "Synchronization"]
        return [
            Row(
                "Custody", level: 7, own: common.union(["CPhotos", "CSodium", "CZxcvbn"]),
                others: storage.union(["Metrics", "NIO", "ServiceLifecycle"])),
            Row(
                "Recording", level: 8, own: common.union(["Custody", "Connectors", "Inboxes"]),
                others: storage),
            Row(
                "Routines", level: 9, own: common.union(["Custody", "Recording", "Screen"]),
                others: storage.union(["ServiceLifecycle"])),
            Row("FormData", level: 10, own: services.union(["Markup"]), others: http),
            Row(
                "Endpoints", level: 11, own: services.union(["FormData", "Gzip", "Inboxes"]),
                others: http.union(["ServiceLifecycle"])),
            Row("PortalKit", level: 11, own: pages.subtracting(["PortalKit"]), others: http),
            Row(
                "FleetPages", level: 12, own: pages.union(["Connectors", "Inboxes"]), others: http),
            Row("TradePages", level: 12, own: pages.union(["MarketViews"]), others: http),
            Row("AccountPages", level: 12, own: pages, others: http),
            Row(
                "Portal", level: 13,
                own: pages.union(["FleetPages", "TradePages", "AccountPages"]),
                others: http),
        ]
    }()

    /// The targets of the portal.
    static let portalTargets = Set(portal.map(\.target))

    /// The imports of files that the table does not allow.
    func violations(in files: [SourceFile]) -> [Violation] {
        files.flatMap { file -> [Violation] in
            guard let row = rows[file.target] else {
                let message = "target '\(file.target)' is unknown: add it to the table"
                return [Violation(file.path, "\(message) in ImportMatrix.swift")]
            }
            return file.imports.compactMap { line, module in
                allows(module, in: row)
                    ? nil : Violation(file.path, line, "\(row.target) may not import \(module)")
            }
        }
    }

    /// The checkers of a simulation: they may read what travels and hash it, and share nothing
    /// else with what they check.
    static let auditors = (
        path: "Sources/Simulator/Audit/",
        modules: everywhere.union(["Primitives", "Wire", "SwiftProtobuf"])
    )

    /// The imports of checkers that would let them share code with the replica.
    static func auditorViolations(in files: [SourceFile]) -> [Violation] {
        files.filter { $0.path.hasPrefix(auditors.path) }.flatMap { file in
            file.imports.filter { !auditors.modules.contains($0.module) }.map {
                Violation(file.path, $0.line, "a checker may not import \($0.module)")
            }
        }
    }

    private func allows(_ module: String, in row: Row) -> Bool {
        if rows[module] != nil { return row.own.contains(module) }
        guard let others = row.others else { return true }
        if Self.everywhere.contains(module) || others.contains(module) { return true }
        return others.union(row.own).contains { Self.families[$0]?.contains(module) == true }
    }
}

extension SourceFile {
    /// The modules that a file imports, each with its line's number.
    var imports: [(line: Int, module: String)] {
        let before: Set<Substring> = [
            "package", "public", "internal", "fileprivate", "private", "testable", "preconcurrency",
            "_exported", "_implementationOnly",
        ]
        let kinds: Set<Substring> = [
            "struct", "class", "enum", "protocol", "typealias", "func", "let", "var", "actor",
        ]
        return zip(1..., code).compactMap { number, line in
            var words = line.words[...]
            while let word = words.first, before.contains(word) { words.removeFirst() }
            guard words.first == "import" else { return nil }
            words.removeFirst()
            if let word = words.first, kinds.contains(word), words.count > 1 { words.removeFirst() }
            return words.first.map { (number, String($0)) }
        }
    }
}
