// swift-tools-version: 6.3
import PackageDescription

// The targets follow below, by layer. Sources/README.md says what each one does.
let package = Package(
    name: "drec",
    products: [
        .executable(name: "drec", targets: ["drec"]),
        .executable(name: "simulate", targets: ["simulate"]),
    ],
    // Exact versions: all members of a network run the same code from the same commit, and the
    // canonical bytes of transactions and blocks rest on swift-protobuf's serializer.
    dependencies: [
        // The public formats.
        .package(url: "https://github.com/apple/swift-protobuf.git", exact: "1.39.0"),
        // Structured logs.
        .package(url: "https://github.com/apple/swift-log.git", exact: "1.16.2"),
        // Counters and timers of a node.
        .package(url: "https://github.com/apple/swift-metrics.git", exact: "2.13.0"),
        // The command line.
        .package(url: "https://github.com/apple/swift-argument-parser.git", exact: "1.8.2"),
        // Configuration from flags, environment and a file.
        .package(
            url: "https://github.com/apple/swift-configuration.git", exact: "1.4.0",
            traits: ["JSON"]),
        // Start, graceful stop and signals.
        .package(
            url: "https://github.com/swift-server/swift-service-lifecycle.git", exact: "2.13.0"),
        // HTTP requests of commands, connectors and webhooks.
        .package(url: "https://github.com/swift-server/async-http-client.git", exact: "1.37.0"),
        // SQLite.
        .package(url: "https://github.com/groue/GRDB.swift.git", exact: "7.10.0"),
        // The HTTP servers.
        .package(url: "https://github.com/hummingbird-project/hummingbird.git", exact: "2.28.1"),
        // Byte buffers of the HTTP servers and clients, sockets of the peers.
        .package(url: "https://github.com/apple/swift-nio.git", exact: "2.101.2"),
        // Parts of requests and answers, where connections of the HTTP servers are watched.
        .package(url: "https://github.com/apple/swift-nio-extras.git", exact: "1.35.2"),
        // Peers' connections: TLS 1.3 with keys of our own.
        .package(url: "https://github.com/apple/swift-nio-ssl.git", exact: "2.37.6"),
        // Methods, statuses and fields of HTTP.
        .package(url: "https://github.com/apple/swift-http-types.git", exact: "1.8.0"),
        // Names of files, as the package below takes them.
        .package(url: "https://github.com/apple/swift-system.git", exact: "1.8.1"),
        // Runs the programs that partners' databases are asked by.
        .package(url: "https://github.com/swiftlang/swift-subprocess.git", exact: "1.0.2"),
        // An ordered set, which holds a million names in a third of a dictionary's memory.
        .package(url: "https://github.com/apple/swift-collections.git", exact: "1.6.0"),

        // Used only through the packages above; see the target IndirectPackages.
        .package(url: "https://github.com/apple/swift-algorithms.git", exact: "1.2.1"),
        .package(url: "https://github.com/apple/swift-asn1.git", exact: "1.7.4"),
        .package(url: "https://github.com/apple/swift-async-algorithms.git", exact: "1.1.4"),
        .package(url: "https://github.com/apple/swift-atomics.git", exact: "1.3.0"),
        .package(url: "https://github.com/apple/swift-certificates.git", exact: "1.21.1"),
        .package(url: "https://github.com/apple/swift-crypto.git", exact: "4.5.2"),
        .package(url: "https://github.com/apple/swift-distributed-tracing.git", exact: "1.7.3"),
        .package(url: "https://github.com/apple/swift-http-structured-headers.git", exact: "1.7.0"),
        .package(url: "https://github.com/apple/swift-nio-http2.git", exact: "1.46.0"),
        .package(url: "https://github.com/apple/swift-nio-transport-services.git", exact: "1.28.0"),
        .package(url: "https://github.com/apple/swift-numerics.git", exact: "1.1.1"),
        .package(url: "https://github.com/apple/swift-service-context.git", exact: "1.5.1"),
    ],
    swiftLanguageModes: [.v6]
)

// MARK: - Settings and helpers

// No warnings, explicit existentials, and imports that declare what they expose.
let strict: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .treatAllWarnings(as: .error),
]

// The run-time checks for overlapping access to memory take a twelfth of a node's time in the
// targets that handle each reading. Debug builds, and so the tests, keep them.
let uncheckedAccess: [SwiftSetting] = [
    .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
]

/// A folder of Swift libraries. Calling it declares one of them.
struct Folder {
    let path: String

    @MainActor func callAsFunction(
        _ name: String, uses: [Target.Dependency] = [], exclude: [String] = [],
        embeds: [String] = [], settings: [SwiftSetting] = strict
    ) -> Target {
        .target(
            name: name, dependencies: uses, path: "\(path)/\(name)", exclude: exclude,
            resources: embeds.map(Resource.embedInCode), swiftSettings: settings)
    }
}

let system: Folder = .init(path: "Sources/System")
let core: Folder = .init(path: "Sources/Core")
let common: Folder = .init(path: "Sources/Common")
let energy: Folder = .init(path: "Sources/Energy")
let node: Folder = .init(path: "Sources/Node")
let web: Folder = .init(path: "Sources/Web")
let sdk: Folder = .init(path: "Sources/SDK")
let portal: Folder = .init(path: "Sources/Portal")
let programs: Folder = .init(path: "Sources/Programs")
let support: Folder = .init(path: "Tests/Support")

func systemLibrary(_ name: String, pkgConfig: String? = nil, apt: String...) -> Target {
    .systemLibrary(
        name: name, path: "Sources/System/\(name)", pkgConfig: pkgConfig, providers: [.apt(apt)])
}

func cTarget(
    _ name: String, uses: [Target.Dependency] = [], exclude: [String] = [],
    sources: [String]? = nil, settings: [CSetting] = [], links: [String] = []
) -> Target {
    .target(
        name: name, dependencies: uses, path: "Sources/System/\(name)", exclude: exclude,
        sources: sources, cSettings: settings, linkerSettings: links.map { .linkedLibrary($0) })
}

@MainActor func executable(_ name: String, uses: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: uses, path: "Sources/Programs/\(name)", swiftSettings: strict)
}

@MainActor func tests(
    _ name: String, uses: [Target.Dependency], exclude: [String] = [], resources: [Resource] = [],
    in folder: String = "Tests/Unit"
) -> Target {
    .testTarget(
        name: name, dependencies: uses, path: "\(folder)/\(name)", exclude: exclude,
        resources: resources, swiftSettings: strict)
}

func product(_ name: String, of package: String) -> Target.Dependency {
    .product(name: name, package: package)
}

let argumentParser: Target.Dependency = product("ArgumentParser", of: "swift-argument-parser")
let configuration: Target.Dependency = product("Configuration", of: "swift-configuration")
let grdb: Target.Dependency = product("GRDB", of: "GRDB.swift")
let heap: Target.Dependency = product("HeapModule", of: "swift-collections")
let httpClient: Target.Dependency = product("AsyncHTTPClient", of: "async-http-client")
let httpTesting: Target.Dependency = product("HummingbirdTesting", of: "hummingbird")
let httpTypes: Target.Dependency = product("HTTPTypes", of: "swift-http-types")
let hummingbird: Target.Dependency = product("Hummingbird", of: "hummingbird")
let lifecycle: Target.Dependency = product("ServiceLifecycle", of: "swift-service-lifecycle")
let logging: Target.Dependency = product("Logging", of: "swift-log")
let metrics: Target.Dependency = product("Metrics", of: "swift-metrics")
let nioCompression: Target.Dependency = product("NIOHTTPCompression", of: "swift-nio-extras")
let nioCore: Target.Dependency = product("NIOCore", of: "swift-nio")
let nioEmbedded: Target.Dependency = product("NIOEmbedded", of: "swift-nio")
let nioFoundation: Target.Dependency = product("NIOFoundationCompat", of: "swift-nio")
let nioHTTP1: Target.Dependency = product("NIOHTTP1", of: "swift-nio")
let nioHTTPTypes: Target.Dependency = product("NIOHTTPTypes", of: "swift-nio-extras")
let nioPosix: Target.Dependency = product("NIOPosix", of: "swift-nio")
let nioSSL: Target.Dependency = product("NIOSSL", of: "swift-nio-ssl")
let nioTLS: Target.Dependency = product("NIOTLS", of: "swift-nio")
let orderedCollections: Target.Dependency = product("OrderedCollections", of: "swift-collections")
let protobuf: Target.Dependency = product("SwiftProtobuf", of: "swift-protobuf")
let sqlite: Target.Dependency = product("GRDBSQLite", of: "GRDB.swift")
let subprocess: Target.Dependency = product("Subprocess", of: "swift-subprocess")
let systemPackage: Target.Dependency = product("SystemPackage", of: "swift-system")

// MARK: - System: C libraries, and files embedded in the program

let commit: String = Context.environment["DREC_COMMIT"] ?? ""
package.targets += [
    // Signatures, encryption and password hashes.
    systemLibrary("CSodium", pkgConfig: "libsodium", apt: "libsodium-dev"),
    // Hashes, and the certificate around a node's TLS key.
    systemLibrary("CLibcrypto", pkgConfig: "libcrypto", apt: "libssl-dev"),
    // Workbooks and compressed files.
    systemLibrary("CExpat", pkgConfig: "expat", apt: "libexpat1-dev"),
    systemLibrary("CMinizip", pkgConfig: "minizip", apt: "libminizip-dev"),
    // Parses the manual's Markdown.
    systemLibrary("CMarkdown", apt: "libcmark-gfm-dev", "libcmark-gfm-extensions-dev"),
    // Loads the modules of hardware tokens, and reads their URIs.
    systemLibrary("CP11Kit", pkgConfig: "p11-kit-1", apt: "libp11-kit-dev"),
    // QR codes of printed statements.
    systemLibrary("CQRCode", pkgConfig: "libqrencode", apt: "libqrencode-dev"),
    // The strength of passwords.
    systemLibrary("CZxcvbn", apt: "libzxcvbn-dev"),
    // Re-encodes photos, and reads their orientation.
    cTarget("CPhotos", links: ["turbojpeg", "exif"]),
    // Reads the system's time zones with cctz, from libabsl-dev.
    cTarget("CZones"),
    // A file layer and a setting of SQLite that need C.
    cTarget("CStorage", uses: [sqlite]),
    // Each kind of embedded data has its own target, so that a change recompiles little.
    cTarget("CCommit", settings: [.define("DREC_COMMIT", to: "\"\(commit)\"")]),
    cTarget("CCountries"),
    cTarget("CTranslations", sources: ["translations.c"]),
    cTarget("CYields"),
    cTarget("CPageFiles"),
    // Declares the manual's files. Only executables depend on CManualFiles, which has their
    // bytes, so that an edited page recompiles no library.
    systemLibrary("CManual"),
    cTarget("CManualFiles", exclude: ["manual.css"]),
    system(
        "IndirectPackages",
        uses: [
            product("Algorithms", of: "swift-algorithms"),
            product("AsyncAlgorithms", of: "swift-async-algorithms"),
            product("Atomics", of: "swift-atomics"), product("Crypto", of: "swift-crypto"),
            product("NIOHTTP2", of: "swift-nio-http2"),
            product("NIOTransportServices", of: "swift-nio-transport-services"),
            product("RawStructuredFieldValues", of: "swift-http-structured-headers"),
            product("RealModule", of: "swift-numerics"),
            product("ServiceContextModule", of: "swift-service-context"),
            product("SwiftASN1", of: "swift-asn1"),
            product("Tracing", of: "swift-distributed-tracing"),
            product("X509", of: "swift-certificates"),
        ]),
]

// MARK: - Core: the results that every member must compute alike

package.targets += [
    core("Wire", uses: [protobuf], settings: uncheckedAccess),
    core(
        "Primitives", uses: ["CCountries", "CLibcrypto", "CSodium", "Wire", protobuf],
        exclude: [
            "Countries/make-countries.py", "Countries/make-foreign-names.py",
            "Countries/LICENSE.unicode", "Countries/countries.txt", "Countries/foreign-names.txt",
        ]),
    core("Merkle", uses: ["Primitives"]),
    core("Consensus", uses: ["Primitives", "Wire", protobuf]),
    core(
        "Ledger", uses: ["Merkle", "Primitives", "Wire", protobuf],
        settings: strict + uncheckedAccess),
    core("Replica", uses: ["Consensus", "Ledger", "Merkle", "Primitives", "Wire", protobuf]),
    core("Verifier", uses: ["Merkle", "Primitives", "Wire", protobuf]),
]

// MARK: - Common: shared by the layers below

package.targets += [
    common("Localization", uses: ["CTranslations", "Primitives"], exclude: ["translations.py"]),
    common("ManualReader", uses: ["CManual", "CMarkdown", grdb]),
    common("Outbound", uses: [httpClient, nioCore, nioPosix, nioSSL]),
    common(
        "LedgerSchema", uses: ["Ledger", "Localization", "Merkle", "Primitives", "Wire", protobuf]),
    common("FairShares", uses: ["Localization", "Primitives"]),
    common("FileFormats", uses: ["CMinizip"]),
]

// MARK: - Energy: meter data, before and after the ledger

package.targets += [
    energy(
        "Intake",
        uses: [
            "CExpat", "CMinizip", "CZones", "Localization", "Primitives", "Wire",
            orderedCollections, protobuf,
        ]),
    energy(
        "Connectors",
        uses: [
            "Intake", "Outbound", "Primitives", httpClient, nioCompression, nioCore, nioHTTP1,
            nioSSL,
        ], embeds: ["connectors.json"]),
    energy(
        "Claims", uses: ["Merkle", "Primitives", "Verifier", "Wire", heap],
        embeds: ["Report/report-1.html", "Report/report-2.html"]),
    energy("FraudScreen", uses: ["Localization", "Primitives"]),
]

// MARK: - Node: disk and peers

package.targets += [
    node(
        "Store",
        uses: [
            "CStorage", "Ledger", "LedgerSchema", "Merkle", "Primitives", "Verifier", "Wire", grdb,
            protobuf, sqlite,
        ], settings: strict + uncheckedAccess),
    node(
        "Peering",
        uses: [
            "CLibcrypto", "Primitives", lifecycle, logging, metrics, nioCore, nioFoundation,
            nioPosix, nioSSL, nioTLS,
        ]),
    node("Gateway", uses: ["Ledger", "LedgerSchema", "Merkle", "Primitives", "Verifier", "Wire"]),
    node("OffChainStore", uses: ["FairShares", "Primitives", grdb, sqlite]),
    node(
        "NodeRuntime",
        uses: [
            "Consensus", "CSodium", "FairShares", "Gateway", "Ledger", "LedgerSchema", "Merkle",
            "OffChainStore", "Peering", "Primitives", "Replica", "Store", "Verifier", "Wire",
            lifecycle, logging, metrics,
        ]),
]

// MARK: - Web: the node's routes and public pages

package.targets += [
    web(
        "NodeAPI",
        uses: [
            "FairShares", "Gateway", "Ledger", "LedgerSchema", "Localization", "Merkle", "Outbound",
            "Primitives", "Verifier", "Wire", httpClient, httpTypes, hummingbird, lifecycle,
            logging, nioCore, nioHTTP1, nioHTTPTypes, nioPosix, protobuf,
        ]),
    web(
        "Explorer",
        uses: [
            "Claims", "CPageFiles", "Gateway", "Ledger", "LedgerSchema", "Localization",
            "ManualReader", "Markup", "Merkle", "Primitives", "Verifier", "Wire", httpTypes,
            hummingbird, nioCore,
        ], exclude: ["BrowserVerifier", "Map/make-world.py", "Map/world.txt", "Site/share.png"]),
    web(
        "Markup",
        uses: [
            "Claims", "CQRCode", "Ledger", "LedgerSchema", "Localization", "Primitives", "Verifier",
            "Wire",
        ],
        embeds: [
            "Styles/base.css", "Styles/parts.css", "Styles/graphics.css", "Styles/tables.css",
            "Styles/forms.css", "Styles/navigation.css", "Styles/components.css",
            "Styles/phone.css", "Styles/market.css", "Styles/print.css",
        ]),
]

// MARK: - SDK: using a node over HTTP

package.targets += [
    sdk(
        "Client",
        uses: [
            "FairShares", "Intake", "Ledger", "LedgerSchema", "Localization", "Primitives", "Wire",
            grdb, httpClient, nioCore, nioHTTP1, nioSSL, protobuf,
        ]),
    sdk(
        "Workflows",
        uses: [
            "Claims", "Client", "FraudScreen", "Intake", "Ledger", "LedgerSchema", "Localization",
            "Primitives", "Verifier", "Wire", protobuf,
        ]),
]

// MARK: - Portal: a member's site for its participants

package.targets += [
    portal(
        "PortalCore",
        uses: [
            "Client", "CPhotos", "CSodium", "CZxcvbn", "FairShares", "Intake", "Ledger",
            "LedgerSchema", "Localization", "Primitives", "Wire", "Workflows", grdb, lifecycle,
            logging, metrics, nioPosix, protobuf, subprocess, systemPackage,
        ]),
    portal(
        "PortalImports",
        uses: [
            "Client", "Connectors", "FairShares", "Intake", "Ledger", "LedgerSchema",
            "Localization", "PortalCore", "Primitives", "Wire", "Workflows", grdb, logging,
            subprocess, systemPackage,
        ]),
    portal(
        "PortalAutomation",
        uses: [
            "Claims", "Client", "FairShares", "FraudScreen", "Intake", "Ledger", "LedgerSchema",
            "Localization", "PortalCore", "PortalImports", "Primitives", "Wire", "Workflows", grdb,
            lifecycle, logging, subprocess, systemPackage,
        ]),
    portal(
        "PortalAPI",
        uses: [
            "Claims", "Client", "FairShares", "FileFormats", "FormData", "Intake", "Ledger",
            "LedgerSchema", "Localization", "PortalAutomation", "PortalCore", "PortalImports",
            "Primitives", "Wire", "Workflows", httpTypes, hummingbird, lifecycle, nioCore, protobuf,
        ]),
    portal(
        "FormData",
        uses: [
            "Claims", "Client", "FairShares", "Intake", "LedgerSchema", "Localization", "Markup",
            "PortalAutomation", "PortalCore", "PortalImports", "Primitives", "Workflows", httpTypes,
            hummingbird, nioCore,
        ]),
    portal(
        "PortalKit",
        uses: [
            "Client", "FairShares", "FormData", "Intake", "Ledger", "LedgerSchema", "Localization",
            "Markup", "PortalCore", "PortalImports", "Primitives", "Wire", "Workflows", httpTypes,
            hummingbird, nioCore, protobuf,
        ]),
    portal(
        "FleetPages",
        uses: [
            "Client", "Connectors", "FormData", "Intake", "Ledger", "LedgerSchema", "Localization",
            "Markup", "PortalAutomation", "PortalCore", "PortalImports", "PortalKit", "Primitives",
            "Wire", "Workflows", httpTypes, hummingbird,
        ]),
    portal(
        "TradePages",
        uses: [
            "Claims", "Client", "FairShares", "FormData", "Intake", "Ledger", "LedgerSchema",
            "Localization", "Markup", "PortalAutomation", "PortalCore", "PortalImports",
            "PortalKit", "Primitives", "Wire", "Workflows", httpTypes, hummingbird, protobuf,
        ]),
    portal(
        "AccountPages",
        uses: [
            "Client", "FairShares", "FormData", "Ledger", "LedgerSchema", "Localization", "Markup",
            "PortalAutomation", "PortalCore", "PortalKit", "Primitives", "Wire", "Workflows",
            httpTypes, hummingbird,
        ]),
    portal(
        "PortalSite",
        uses: [
            "AccountPages", "Client", "FleetPages", "FormData", "Intake", "Ledger", "LedgerSchema",
            "Localization", "Markup", "PortalAutomation", "PortalCore", "PortalImports",
            "PortalKit", "Primitives", "TradePages", "Wire", "Workflows", httpTypes, hummingbird,
        ]),
]

// MARK: - Programs: drec and the simulator

package.targets += [
    programs(
        "Archive",
        uses: [
            "Client", "FileFormats", "Ledger", "LedgerSchema", "Merkle", "NodeAPI", "Primitives",
            "Verifier", "Wire", protobuf,
        ], embeds: ["SQL/duckdb.sql", "SQL/spark.sql", "SQL/views.sql", "SQL/audit.sql"]),
    programs(
        "Commands",
        uses: [
            "Archive", "CCommit", "Claims", "Client", "Connectors", "CP11Kit", "CSodium",
            "CStorage", "CYields", "Explorer", "FairShares", "FormData", "FraudScreen", "Gateway",
            "Intake", "Ledger", "LedgerSchema", "Localization", "ManualReader", "Markup", "Merkle",
            "NodeAPI", "NodeRuntime", "OffChainStore", "Outbound", "Peering", "PortalAPI",
            "PortalAutomation", "PortalCore", "PortalImports", "Primitives", "Replica", "Store",
            "Verifier", "Wire", "Workflows", argumentParser, configuration, httpClient, httpTypes,
            hummingbird, lifecycle, logging, metrics, nioCore, nioHTTP1, nioPosix, nioSSL, protobuf,
            sqlite,
        ]),
    executable("drec", uses: ["CManualFiles", "Commands", "PortalSite"]),
    programs(
        "Simulator",
        uses: [
            "Consensus", "Ledger", "Merkle", "Primitives", "Replica", "Verifier", "Wire", protobuf,
        ]),
    executable("simulate", uses: ["Simulator", argumentParser]),
]

// MARK: - Tests

package.targets += [
    support("ListedGateway", uses: ["Gateway", "Ledger", "LedgerSchema", "Primitives", "Wire"]),
    support("Mutations"),
    support("PageText"),
    support("SampleNetworks", uses: ["Ledger", "Mutations", "Primitives", "Wire", protobuf]),
    // Has no tests, but needs `@testable`. Each target of pages has its own tests, so that an
    // edit to a page recompiles few of them.
    tests(
        "PortalSamples",
        uses: [
            "Client", "FormData", "Ledger", "Localization", "Markup", "PageText", "PortalKit",
            "Primitives", "Wire",
        ], in: support.path),
    tests(
        "AccountPagesTests",
        uses: [
            "AccountPages", "Client", "FormData", "Ledger", "LedgerSchema", "Localization",
            "Markup", "PortalCore", "PortalKit", "PortalSamples", "Primitives", "Wire", "Workflows",
            httpTypes,
        ]),
    tests("ClaimsTests", uses: ["Claims", "Mutations", "Primitives"]),
    tests(
        "ClientTests",
        uses: [
            "Client", "Intake", "Ledger", "LedgerSchema", "Localization", "Mutations", "Primitives",
            "Wire",
        ]),
    tests(
        "CommandsTests",
        uses: [
            "Client", "Commands", "Explorer", "FairShares", "Ledger", "LedgerSchema",
            "Localization", "NodeAPI", "OffChainStore", "Peering", "Primitives", "SampleNetworks",
            "Workflows", logging,
        ]),
    tests("ConnectorsTests", uses: ["Connectors", "Intake", "Mutations", "Primitives", nioHTTP1]),
    tests("ConsensusTests", uses: ["Consensus", "Mutations", "Primitives", "Wire", protobuf]),
    tests(
        "ExplorerTests",
        uses: [
            "Explorer", "Gateway", "Ledger", "LedgerSchema", "ListedGateway", "Localization",
            "Markup", "Merkle", "Mutations", "PageText", "Primitives", "Verifier", "Wire",
            httpTesting, httpTypes, hummingbird, nioCore, protobuf,
        ]),
    tests("FileFormatsTests", uses: ["FileFormats", "Mutations"]),
    tests(
        "FleetPagesTests",
        uses: [
            "Client", "FleetPages", "FormData", "Intake", "Ledger", "LedgerSchema", "Localization",
            "Markup", "PortalAutomation", "PortalCore", "PortalImports", "PortalKit",
            "PortalSamples", "PortalSite", "Primitives", "Wire", grdb,
        ]),
    tests(
        "FraudScreenTests",
        uses: [
            "FraudScreen", "Intake", "LedgerSchema", "Localization", "Mutations", "Primitives",
            "Wire",
        ]),
    tests(
        "IntakeTests",
        uses: [
            "CZones", "FileFormats", "Intake", "Localization", "Mutations", "Primitives", "Wire",
        ],
        exclude: ["Exports"]),
    tests(
        "LedgerTests",
        uses: ["Ledger", "Merkle", "Mutations", "Primitives", "SampleNetworks", "Wire", protobuf],
        exclude: ["reservation_model.py"]),
    tests(
        "LocalizationTests",
        uses: ["Localization", "Markup", "Mutations", "PageText", "Primitives"]),
    tests("MerkleTests", uses: ["Merkle", "Primitives"], exclude: ["Vectors"]),
    tests(
        "NodeAPITests",
        uses: [
            "FairShares", "Gateway", "Ledger", "LedgerSchema", "ListedGateway", "Localization",
            "Merkle", "Mutations", "NodeAPI", "Outbound", "Primitives", "Verifier", "Wire",
            httpTesting, httpTypes, hummingbird, lifecycle, logging, nioCore, nioEmbedded, protobuf,
        ]),
    tests(
        "NodeRuntimeTests",
        uses: [
            "Archive", "Consensus", "Explorer", "FileFormats", "Gateway", "Ledger", "LedgerSchema",
            "Localization", "Merkle", "NodeAPI", "NodeRuntime", "OffChainStore", "PageText",
            "Peering", "Primitives", "Replica", "SampleNetworks", "Store", "Verifier", "Wire", grdb,
            httpTesting, httpTypes, hummingbird, lifecycle, logging, metrics, nioCore, protobuf,
            subprocess, systemPackage,
        ], exclude: ["Answers/Recorded"]),
    tests("OffChainStoreTests", uses: ["OffChainStore", "Primitives", grdb]),
    tests(
        "PeeringTests",
        uses: ["Peering", "Primitives", lifecycle, logging, nioCore, nioPosix, nioSSL]),
    tests(
        "PortalTests",
        uses: [
            "Client", "Connectors", "FairShares", "FormData", "Intake", "Ledger", "LedgerSchema",
            "Localization", "Mutations", "PortalAPI", "PortalAutomation", "PortalCore",
            "PortalImports", "PortalSamples", "Primitives", "Wire", "Workflows", grdb, logging,
        ]),
    tests(
        "PrimitivesTests", uses: ["Mutations", "Primitives"], exclude: ["make-signature-vectors.py"]
    ),
    tests(
        "ReplicaTests",
        uses: [
            "Consensus", "Ledger", "Merkle", "Mutations", "Primitives", "Replica", "SampleNetworks",
            "Wire", protobuf,
        ]),
    tests("SimulatorTests", uses: ["Mutations", "Simulator"], resources: [.copy("Seeds.txt")]),
    tests(
        "StoreTests",
        uses: [
            "Ledger", "LedgerSchema", "Merkle", "Mutations", "Primitives", "Replica",
            "SampleNetworks", "Store", "Verifier", "Wire", grdb, protobuf,
        ]),
    tests(
        "TradePagesTests",
        uses: [
            "Client", "FormData", "Ledger", "LedgerSchema", "Localization", "Markup",
            "PortalAutomation", "PortalCore", "PortalKit", "PortalSamples", "Primitives",
            "TradePages", "Wire", "Workflows", protobuf,
        ]),
    tests(
        "VerifierTests",
        uses: [
            "CSodium", "Ledger", "LedgerSchema", "Merkle", "Mutations", "Primitives", "Replica",
            "SampleNetworks", "Store", "Verifier", "Wire", "Workflows", protobuf,
        ]),
    tests(
        "WorldTests",
        uses: [
            "Client", "Commands", "Explorer", "Intake", "Ledger", "LedgerSchema", "Mutations",
            "NodeAPI", "NodeRuntime", "OffChainStore", "Peering", "PortalAPI", "PortalAutomation",
            "PortalCore", "PortalImports", "PortalSite", "Primitives", "Store", "Wire",
            "Workflows", argumentParser, grdb, httpClient, hummingbird, lifecycle, logging, nioCore,
            nioHTTP1,
        ], exclude: ["Operations/Scripts"], in: "Tests"),
    // All tests are one executable, which gets the manual's files through this small target.
    tests("TidyTests", uses: ["CManualFiles"], in: "Tests"),
]

// `Tests/run --stories` optimises only the tests that it runs.
if let only = Context.environment["DREC_TEST_TARGET"] {
    package.targets.removeAll { $0.isTest && $0.name != only }
    package.targets.first { $0.name == only }?.dependencies.append("CManualFiles")
}
