// swift-tools-version: 6.3
import PackageDescription

// Every target of ours: Swift 6 mode, no warnings, explicit existentials, imports that say what
// they show.
let house: [SwiftSetting] = [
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

let protobuf = Target.Dependency.product(name: "SwiftProtobuf", package: "swift-protobuf")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let grdb = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let sqlite = Target.Dependency.product(name: "GRDBSQLite", package: "GRDB.swift")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let nioHTTPTypes = Target.Dependency.product(name: "NIOHTTPTypes", package: "swift-nio-extras")
let httpTypes = Target.Dependency.product(name: "HTTPTypes", package: "swift-http-types")
let hummingbirdTesting = Target.Dependency.product(
    name: "HummingbirdTesting", package: "hummingbird")
let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")
let system = Target.Dependency.product(name: "SystemPackage", package: "swift-system")
let lifecycle = Target.Dependency.product(
    name: "ServiceLifecycle", package: "swift-service-lifecycle")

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
        // The verbs' connection to a node, and a node's to those whom it tells of events.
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
    targets: [
        .systemLibrary(
            name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"])]),
        // Hashes, and the certificate around a node's TLS key.
        .systemLibrary(
            name: "CLibcrypto", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
        // QR codes of printed statements.
        .systemLibrary(
            name: "CQRCode", pkgConfig: "libqrencode", providers: [.apt(["libqrencode-dev"])]),
        // Loads the modules of hardware tokens, and reads their URIs.
        .systemLibrary(
            name: "CP11Kit", pkgConfig: "p11-kit-1", providers: [.apt(["libp11-kit-dev"])]),
        // The strength of passwords.
        .systemLibrary(name: "CZxcvbn", providers: [.apt(["libzxcvbn-dev"])]),
        // Compressed files and workbooks of meter reads.
        .systemLibrary(
            name: "CMinizip", pkgConfig: "minizip", providers: [.apt(["libminizip-dev"])]),
        .systemLibrary(name: "CExpat", pkgConfig: "expat", providers: [.apt(["libexpat1-dev"])]),
        // Says which commit was built. Only this file is compiled anew for another one.
        .target(
            name: "CCommit",
            cSettings: [
                .define("DREC_COMMIT", to: "\"\(Context.environment["DREC_COMMIT"] ?? "")\"")
            ]),
        .target(
            name: "IndirectPackages",
            dependencies: [
                .product(name: "Algorithms", package: "swift-algorithms"),
                .product(name: "AsyncAlgorithms", package: "swift-async-algorithms"),
                .product(name: "Atomics", package: "swift-atomics"),
                .product(name: "SwiftASN1", package: "swift-asn1"),
                .product(name: "X509", package: "swift-certificates"),
                .product(name: "Crypto", package: "swift-crypto"),
                .product(name: "Tracing", package: "swift-distributed-tracing"),
                .product(
                    name: "RawStructuredFieldValues", package: "swift-http-structured-headers"),
                .product(name: "NIOHTTP2", package: "swift-nio-http2"),
                .product(name: "NIOTransportServices", package: "swift-nio-transport-services"),
                .product(name: "RealModule", package: "swift-numerics"),
                .product(name: "ServiceContextModule", package: "swift-service-context"),
            ], swiftSettings: house),
        // What SQLite can be told from C only.
        .target(name: "CStorage", dependencies: [sqlite]),
        // Re-encodes photos with libturbojpeg, and reads their orientation with libexif.
        .target(
            name: "CPhotos", linkerSettings: [.linkedLibrary("turbojpeg"), .linkedLibrary("exif")]),
        .target(
            name: "Wire", dependencies: [protobuf],
            exclude: [
                "transaction.proto", "vote.proto", "receipt.proto", "state.proto", "block.proto",
                "consensus.proto", "snapshot.proto", "profile.proto", "generate.sh",
                "make-fields.py",
            ], swiftSettings: uncheckedAccess),
        // The tables of countries, as data in the program.
        .target(name: "CCountries"),
        .target(
            name: "Primitives",
            dependencies: ["CCountries", "CLibcrypto", "CSodium", "Wire", protobuf],
            exclude: [
                "Countries/make-countries.py", "Countries/make-foreign-names.py",
                "Countries/LICENSE.unicode", "Countries/countries.txt",
                "Countries/foreign-names.txt",
            ], swiftSettings: house),
        // The PO files of the languages, as data in the program.
        .target(name: "CTranslations", sources: ["translations.c"]),
        .target(name: "CYields"),
        .target(
            name: "Localization", dependencies: ["CTranslations", "Primitives"],
            exclude: ["translations.py"], swiftSettings: house),
        .target(
            name: "Shares", dependencies: ["Localization", "Primitives"], swiftSettings: house),
        .target(name: "Merkle", dependencies: ["Primitives"], swiftSettings: house),
        .target(
            name: "Consensus", dependencies: ["Primitives", "Wire", protobuf],
            swiftSettings: house),
        .target(
            name: "Ledger", dependencies: ["Primitives", "Wire", "Merkle", protobuf],
            swiftSettings: house + uncheckedAccess),
        // Checks proof files with no store, network, node or ledger in it.
        .target(
            name: "Verifier", dependencies: ["Primitives", "Wire", "Merkle", protobuf],
            swiftSettings: house),
        // Matches consumption with proved energy. It has no file, network or clock.
        .target(
            name: "Claims",
            dependencies: [
                "Primitives", "Wire", "Merkle", "Verifier",
                .product(name: "HeapModule", package: "swift-collections"),
            ],
            resources: [
                .embedInCode("Report/report-1.html"), .embedInCode("Report/report-2.html"),
            ],
            swiftSettings: house),
        .target(
            name: "Replica",
            dependencies: ["Primitives", "Wire", "Merkle", "Consensus", "Ledger", protobuf],
            swiftSettings: house),
        // Describes each action, event, record and list once, for all that show or take them.
        .target(
            name: "Catalogue",
            dependencies: ["Localization", "Primitives", "Wire", "Merkle", "Ledger", protobuf],
            swiftSettings: house),
        .target(
            name: "Store",
            dependencies: [
                "Primitives", "Wire", "Merkle", "Ledger", "Catalogue", "Verifier", "CStorage", grdb,
                sqlite, protobuf,
            ],
            swiftSettings: house + uncheckedAccess),
        .target(
            name: "Registry", dependencies: ["Shares", "Primitives", grdb, sqlite],
            swiftSettings: house),
        .target(
            name: "Peering",
            dependencies: [
                "Primitives", "CLibcrypto", nioCore, nioPosix, nioSSL, lifecycle, logging, metrics,
                .product(name: "NIOFoundationCompat", package: "swift-nio"),
                .product(name: "NIOTLS", package: "swift-nio"),
            ], swiftSettings: house),
        .target(
            name: "Node",
            dependencies: [
                "CSodium", "Shares", "Primitives", "Wire", "Merkle", "Consensus", "Ledger",
                "Catalogue", "Verifier",
                "Replica", "Store", "Registry", "Peering", "Gateway", lifecycle, logging, metrics,
            ], swiftSettings: house),
        .target(
            name: "Screen", dependencies: ["Localization", "Primitives"], swiftSettings: house),
        .target(
            name: "Intake",
            dependencies: [
                "Localization", "Primitives", "Wire", "CMinizip", "CExpat", protobuf,
                .product(name: "OrderedCollections", package: "swift-collections"),
            ],
            swiftSettings: house),
        // Reads what loggers and payment systems push. It has no file, network or clock.
        .target(name: "Gzip", dependencies: ["CMinizip"], swiftSettings: house),
        .target(name: "Parquet", dependencies: ["Gzip"], swiftSettings: house),
        .target(
            name: "Inboxes", dependencies: ["Primitives", "Intake"],
            swiftSettings: house),
        // HTML that is escaped by construction, and how it looks.
        .target(
            name: "Markup", dependencies: ["Localization", "Primitives", "Verifier", "CQRCode"],
            resources: [
                .embedInCode("Styles/base.css"), .embedInCode("Styles/parts.css"),
                .embedInCode("Styles/graphics.css"), .embedInCode("Styles/tables.css"),
                .embedInCode("Styles/forms.css"), .embedInCode("Styles/navigation.css"),
                .embedInCode("Styles/components.css"), .embedInCode("Styles/phone.css"),
                .embedInCode("Styles/market.css"), .embedInCode("Styles/print.css"),
            ],
            swiftSettings: house),
        // The market's cards and filters, which public pages and the portal share.
        .target(
            name: "MarketViews",
            dependencies: [
                "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Claims", "Markup",
            ],
            swiftSettings: house),
        // Parses the manual's Markdown.
        .systemLibrary(
            name: "CMarkdown",
            providers: [.apt(["libcmark-gfm-dev", "libcmark-gfm-extensions-dev"])]),
        // Declares the manual's files. Only executables depend on CManualFiles, which has their
        // bytes, so that an edited page recompiles no library.
        .systemLibrary(name: "CManual"),
        .target(name: "Manual", dependencies: ["CManual", "CMarkdown"], swiftSettings: house),
        .target(name: "CManualFiles", exclude: ["manual.css"]),
        // The scripts, the map and the picture of public pages, as data in the program.
        .target(name: "CPageFiles"),
        .target(
            name: "Pages",
            dependencies: [
                "Localization", "Primitives", "Wire", "Merkle", "Ledger", "Catalogue", "Verifier",
                "Gateway", "Claims", "Manual",
                "Markup", "MarketViews", "CPageFiles", hummingbird, httpTypes, nioCore,
            ],
            exclude: ["BrowserVerifier", "Map/make-world.py", "Map/world.txt", "Site/share.png"],
            swiftSettings: house),
        .target(
            name: "API",
            dependencies: [
                "Shares", "Outbound",
                "Localization", "Primitives", "Wire", "Merkle", "Ledger", "Catalogue", "Verifier",
                "Gateway",
                hummingbird,
                httpTypes, nioHTTPTypes, nioCore, nioHTTP1, logging, protobuf,
            ], swiftSettings: house),
        // Keeps the requests that a node makes for its users away from private networks.
        .target(
            name: "Outbound",
            dependencies: [
                nioCore, nioPosix, nioSSL,
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
            ], swiftSettings: house),
        // Fetches daily energy from vendors' monitoring services.
        .target(
            name: "Connectors",
            dependencies: [
                "Primitives", "Intake", "Outbound", nioCore, nioHTTP1, nioSSL,
                .product(name: "NIOHTTPCompression", package: "swift-nio-extras"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
            ], resources: [.embedInCode("connectors.json")], swiftSettings: house),
        // Tells others of events: messages of Standard Webhooks.
        .target(
            name: "Webhooks",
            dependencies: [
                "Outbound",
                "Primitives", "Catalogue", "Gateway", "API", lifecycle, logging, nioCore, nioPosix,
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
            ], swiftSettings: house),
        .target(
            name: "Client",
            dependencies: [
                "Shares", "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Intake",
                grdb,
                protobuf, nioCore, nioSSL,
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
            ], swiftSettings: house),
        .target(
            name: "Workflows",
            dependencies: [
                "Localization", "Primitives", "Wire", "Ledger", "Catalogue", "Client", "Claims",
                "Intake", "Screen", "Verifier", protobuf,
            ], swiftSettings: house),
        // The portal's database, logins, keys and scheduler.
        .target(
            name: "Custody",
            dependencies: [
                "Shares", "CPhotos", "CSodium", "CZxcvbn", "Catalogue", "Client", "Intake",
                "Ledger",
                "Localization", "Primitives", "Wire", "Workflows", grdb, logging, metrics, nioPosix,
                lifecycle, subprocess, protobuf, system,
            ], swiftSettings: house),
        // Uploads, vendors, inboxes and databases: the ways in which readings arrive.
        .target(
            name: "Recording",
            dependencies: [
                "Shares", "Catalogue", "Client", "Connectors", "Custody", "Inboxes", "Intake",
                "Ledger",
                "Localization", "Primitives", "Wire", grdb, logging, subprocess, system,
            ], swiftSettings: house),
        // Orders, reports, notifications and housekeeping.
        .target(
            name: "Routines",
            dependencies: [
                "Shares", "Catalogue", "Claims", "Client", "Custody", "Intake", "Ledger",
                "Localization",
                "Primitives", "Recording", "Screen", "Wire", "Workflows", grdb, logging, lifecycle,
                subprocess, system,
            ], swiftSettings: house),
        // Parses the requests that pages and endpoints share.
        .target(
            name: "FormData",
            dependencies: [
                "Shares", "Catalogue", "Claims", "Client", "Custody", "Intake", "Localization",
                "Markup",
                "Primitives", "Recording", "Routines", "Workflows", httpTypes, hummingbird, nioCore,
            ], swiftSettings: house),
        // The portal's interfaces for programs.
        .target(
            name: "Endpoints",
            dependencies: [
                "Shares", "Catalogue", "Claims", "Client", "Custody", "FormData", "Gzip", "Inboxes",
                "Intake",
                "Ledger", "Localization", "Primitives", "Recording", "Routines", "Wire",
                "Workflows", httpTypes, hummingbird, nioCore, lifecycle, protobuf,
            ], swiftSettings: house),
        // Routing, layout, forms and lists of the portal's pages.
        .target(
            name: "PortalKit",
            dependencies: [
                "Shares", "Catalogue", "Client", "Custody", "FormData", "Intake", "Ledger",
                "Localization",
                "Markup", "Primitives", "Recording", "Wire", "Workflows", httpTypes, hummingbird,
                nioCore, protobuf,
            ], swiftSettings: house),
        // The pages of the portal. These three do not import each other.
        .target(
            name: "FleetPages",
            dependencies: [
                "Catalogue", "Client", "Connectors", "Custody", "FormData", "Inboxes", "Intake",
                "Ledger", "Localization", "Markup", "PortalKit", "Primitives", "Recording",
                "Routines", "Wire", "Workflows", httpTypes, hummingbird,
            ], swiftSettings: house),
        .target(
            name: "TradePages",
            dependencies: [
                "Shares", "Catalogue", "Claims", "Client", "Custody", "FormData", "Intake",
                "Ledger",
                "Localization", "MarketViews", "Markup", "PortalKit", "Primitives", "Recording",
                "Routines", "Wire", "Workflows", httpTypes, hummingbird, protobuf,
            ], swiftSettings: house),
        .target(
            name: "AccountPages",
            dependencies: [
                "Shares", "Catalogue", "Client", "Custody", "FormData", "Ledger", "Localization",
                "Markup",
                "PortalKit", "Primitives", "Routines", "Wire", "Workflows", httpTypes, hummingbird,
            ], swiftSettings: house),
        // The overview, the search, and the list of all pages.
        .target(
            name: "Portal",
            dependencies: [
                "AccountPages", "Catalogue", "Client", "Custody", "FleetPages", "FormData",
                "Intake", "Ledger", "Localization", "Markup", "PortalKit", "Primitives",
                "Recording", "Routines", "TradePages", "Wire", "Workflows", httpTypes, hummingbird,
            ], swiftSettings: house),
        // The ledger as Parquet tables.
        .target(
            name: "Archive",
            dependencies: [
                "Primitives", "Wire", "Merkle", "Ledger", "Catalogue", "Verifier", "API", "Client",
                "Parquet", protobuf,
            ],
            resources: [
                .embedInCode("SQL/duckdb.sql"), .embedInCode("SQL/spark.sql"),
                .embedInCode("SQL/views.sql"), .embedInCode("SQL/audit.sql"),
            ],
            swiftSettings: house),
        .target(
            name: "Commands",
            dependencies: [
                "Shares", "Archive", "Screen", "CP11Kit", "CYields",
                "Connectors", "Outbound",
                "Localization", "Primitives", "Wire", "Merkle", "Ledger", "Catalogue", "Verifier",
                "Replica",
                "Store",
                "Registry", "Gateway", "Intake", "Client", "Workflows", "Peering", "Node", "API",
                "Markup", "Claims", "Manual",
                "Pages", "Custody", "Recording", "Routines", "Endpoints", "Webhooks", "CCommit",
                "CSodium", "CStorage", "FormData", sqlite,
                hummingbird, httpTypes, lifecycle, logging, metrics, protobuf, nioCore, nioPosix,
                nioSSL,
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "Configuration", package: "swift-configuration"),
            ], swiftSettings: house),
        .executableTarget(
            name: "drec", dependencies: ["CManualFiles", "Commands", "Portal"], exclude: ["Manual"],
            swiftSettings: house),
        // Not a part of drec: whole networks in one thread, from seeds.
        .target(
            name: "Simulator",
            dependencies: [
                "Primitives", "Wire", "Merkle", "Consensus", "Ledger", "Verifier", "Replica",
                protobuf,
            ], swiftSettings: house),
        .executableTarget(
            name: "simulate",
            dependencies: [
                "Simulator", .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ], swiftSettings: house),
        .target(
            name: "Gateway",
            dependencies: ["Primitives", "Merkle", "Ledger", "Catalogue", "Verifier", "Wire"],
            swiftSettings: house),

        // What several test targets need; no product contains them.
        .target(
            name: "SampleNetworks",
            dependencies: ["Ledger", "Primitives", "Wire", protobuf],
            path: "Tests/SampleNetworks", swiftSettings: house),
        .target(
            name: "ListedGateway",
            dependencies: ["Gateway", "Ledger", "Catalogue", "Primitives", "Wire"],
            path: "Tests/ListedGateway", swiftSettings: house),
        .target(name: "Mutations", path: "Tests/Mutations", swiftSettings: house),
        .testTarget(
            name: "PrimitivesTests", dependencies: ["Primitives", "Mutations"],
            exclude: ["make-signature-vectors.py"], swiftSettings: house),
        .target(
            name: "PageText", path: "Tests/PageText",
            swiftSettings: house),
        .testTarget(
            name: "LocalizationTests",
            dependencies: ["Localization", "Markup", "Mutations", "PageText", "Primitives"],
            swiftSettings: house),
        .testTarget(
            name: "MerkleTests", dependencies: ["Merkle", "Primitives"], exclude: ["Vectors"],
            swiftSettings: house),
        .testTarget(
            name: "ConsensusTests",
            dependencies: ["Consensus", "Primitives", "Wire", "Mutations", protobuf],
            swiftSettings: house),
        .testTarget(
            name: "LedgerTests",
            dependencies: [
                "Ledger", "Merkle", "Primitives", "Wire", "SampleNetworks", "Mutations", protobuf,
            ], exclude: ["reservation_model.py"], swiftSettings: house),
        .testTarget(
            name: "ScreenTests",
            dependencies: [
                "Screen", "Catalogue", "Intake", "Localization", "Primitives", "Wire", "Mutations",
            ],
            swiftSettings: house),
        .testTarget(
            name: "IntakeTests",
            dependencies: ["Localization", "Intake", "Primitives", "Wire", "Mutations"],
            exclude: ["Exports"], swiftSettings: house),
        .testTarget(
            name: "ParquetTests", dependencies: ["Parquet", "Gzip", "Mutations"],
            swiftSettings: house),
        .testTarget(
            name: "InboxesTests",
            dependencies: ["Inboxes", "Gzip", "Intake", "Primitives", "Mutations"],
            swiftSettings: house),
        .testTarget(
            name: "PagesTests",
            dependencies: [
                "PageText", "Localization", "Pages", "Markup", "Gateway", "Ledger", "Catalogue",
                "Merkle", "Verifier",
                "Primitives", "Wire", "ListedGateway", "Mutations", hummingbird, httpTypes, nioCore,
                hummingbirdTesting, protobuf,
            ], swiftSettings: house),
        .testTarget(
            name: "APITests",
            dependencies: [
                "Shares", "Outbound",
                "Localization", "API", "Webhooks", "Gateway", "Ledger", "Catalogue", "Merkle",
                "Verifier",
                "Primitives", "Wire",
                hummingbird, httpTypes, nioCore, hummingbirdTesting, protobuf, "Mutations",
                "ListedGateway", logging, lifecycle,
                .product(name: "NIOEmbedded", package: "swift-nio"),
            ], swiftSettings: house),
        .testTarget(
            name: "ReplicaTests",
            dependencies: [
                "Replica", "Consensus", "Ledger", "Merkle", "Primitives", "Wire",
                "SampleNetworks", "Mutations", protobuf,
            ], swiftSettings: house),
        .testTarget(
            name: "SimulatorTests", dependencies: ["Simulator", "Mutations"],
            resources: [.copy("Seeds.txt")], swiftSettings: house),
        .testTarget(
            name: "StoreTests",
            dependencies: [
                "Store", "Replica", "Ledger", "Catalogue", "Merkle", "Verifier", "Primitives",
                "Wire",
                "SampleNetworks", "Mutations", grdb, protobuf,
            ], swiftSettings: house),
        .testTarget(
            name: "VerifierTests",
            dependencies: [
                "Verifier", "Merkle", "Primitives", "Wire", "Ledger", "Catalogue", "Replica",
                "Store", "SampleNetworks", "Mutations", "CSodium", protobuf,
            ], swiftSettings: house),
        .testTarget(
            name: "ConnectorsTests",
            dependencies: ["Connectors", "Intake", "Primitives", "Mutations", nioHTTP1],
            swiftSettings: house),
        .testTarget(
            name: "ClaimsTests", dependencies: ["Claims", "Primitives", "Mutations"],
            swiftSettings: house),
        .testTarget(
            name: "RegistryTests", dependencies: ["Registry", "Primitives", grdb],
            swiftSettings: house),
        .testTarget(
            name: "PeeringTests",
            dependencies: [
                "Peering", "Primitives", nioCore, nioPosix, nioSSL, lifecycle, logging,
            ], swiftSettings: house),
        .testTarget(
            name: "NodeTests",
            dependencies: [
                "PageText", "Localization", "Node", "Gateway", "Store", "Registry", "Peering",
                "Replica", "Consensus",
                "Ledger", "Catalogue", "Merkle", "Verifier", "Primitives", "Wire", "SampleNetworks",
                "API", "Pages", "Archive", "Parquet", grdb, lifecycle, logging, metrics, protobuf,
                hummingbird,
                hummingbirdTesting, httpTypes, nioCore, subprocess, system,
            ], exclude: ["Answers/Recorded"],
            swiftSettings: house),
        .testTarget(
            name: "ClientTests",
            dependencies: [
                "Localization", "Catalogue", "Client", "Intake", "Ledger", "Mutations",
                "Primitives", "Wire",
            ],
            swiftSettings: house),
        // Has no tests, but needs `@testable`. Each target of pages has its own tests, so that an
        // edit to a page recompiles few of them.
        .testTarget(
            name: "PortalSamples",
            dependencies: [
                "Client", "FormData", "Ledger", "Localization", "Markup", "PageText", "PortalKit",
                "Primitives", "Wire",
            ], swiftSettings: house),
        .testTarget(
            name: "PortalTests",
            dependencies: [
                "Shares", "Catalogue", "Client", "Connectors", "Custody", "Endpoints", "FormData",
                "Intake",
                "Ledger", "Localization", "Mutations", "PortalSamples", "Primitives", "Recording",
                "Routines", "Wire", "Workflows", grdb, logging,
            ], swiftSettings: house),
        .testTarget(
            name: "FleetPagesTests",
            dependencies: [
                "Catalogue", "Client", "Custody", "FleetPages", "FormData", "Intake", "Ledger",
                "Localization", "Markup", "Portal", "PortalKit", "PortalSamples", "Primitives",
                "Recording", "Routines", "Wire", grdb,
            ], swiftSettings: house),
        .testTarget(
            name: "TradePagesTests",
            dependencies: [
                "Catalogue", "Client", "Custody", "FormData", "Ledger", "Localization", "Markup",
                "PortalKit", "PortalSamples", "Primitives", "Routines", "TradePages", "Wire",
                "Workflows", protobuf,
            ], swiftSettings: house),
        .testTarget(
            name: "AccountPagesTests",
            dependencies: [
                "AccountPages", "Catalogue", "Client", "Custody", "FormData",
                "Ledger", "Localization", "Markup", "PortalKit", "PortalSamples", "Primitives",
                "Wire", "Workflows", httpTypes,
            ], swiftSettings: house),
        .testTarget(
            name: "CommandsTests",
            dependencies: [
                "Shares", "Localization", "API", "Client", "Workflows", "Commands", "Ledger",
                "Catalogue",
                "Pages", "Peering", "Primitives", "Registry", "SampleNetworks", logging,
            ],
            swiftSettings: house),
        .testTarget(
            name: "WorldTests",
            dependencies: [
                "Mutations", "API", "Client", "Commands", "Ledger", "Node", "Pages", "Primitives",
                "Registry", "Store", "Custody", "Recording", "Routines", "Endpoints", "Portal",
                "Catalogue", "Intake", "Peering", "Wire", grdb, hummingbird, lifecycle, logging,
                nioCore, nioHTTP1, .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ], swiftSettings: house),
        // All tests are one executable, which gets the manual's files through this small target.
        .testTarget(
            name: "TidyTests", dependencies: ["CManualFiles"], swiftSettings: house),
    ],
    swiftLanguageModes: [.v6]
)

// `Tests/run --stories` optimises only the tests that it runs.
if let only = Context.environment["DREC_TEST_TARGET"] {
    package.targets.removeAll { $0.isTest && $0.name != only }
    package.targets.first { $0.name == only }?.dependencies.append("CManualFiles")
}
