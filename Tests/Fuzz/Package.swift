// swift-tools-version: 6.3
import PackageDescription

// Coverage-guided fuzzing of everything that decodes bytes from outside; see the script `run`.
//
// A package of its own, because each target is compiled with libFuzzer's instrumentation. `package`
// access does not cross packages, so the sources are the product's own, by links.
let fuzzed: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .unsafeFlags(["-sanitize=fuzzer,address"]),
]
let protobuf = Target.Dependency.product(name: "SwiftProtobuf", package: "swift-protobuf")

let package = Package(
    name: "fuzz",
    dependencies: [
        .package(url: "https://github.com/apple/swift-protobuf.git", exact: "1.39.0"),
        .package(url: "https://github.com/apple/swift-collections.git", exact: "1.6.0"),
    ],
    targets: [
        .systemLibrary(name: "CSodium", path: "Sources/CSodium", pkgConfig: "libsodium"),
        .systemLibrary(name: "CMinizip", path: "Sources/CMinizip", pkgConfig: "minizip"),
        .systemLibrary(name: "CExpat", path: "Sources/CExpat", pkgConfig: "expat"),
        .systemLibrary(name: "CLibcrypto", path: "Sources/CLibcrypto", pkgConfig: "libcrypto"),
        .target(name: "Wire", dependencies: [protobuf], swiftSettings: fuzzed),
        .target(name: "CCountries"),
        .target(name: "CZones"),
        .target(name: "CPageFiles"),
        .target(
            name: "Primitives",
            dependencies: ["CCountries", "CLibcrypto", "CSodium", "Wire", protobuf],
            exclude: [
                "Countries/make-countries.py", "Countries/make-foreign-names.py",
                "Countries/LICENSE.unicode", "Countries/countries.txt",
                "Countries/foreign-names.txt",
            ], swiftSettings: fuzzed),
        .target(name: "CTranslations", sources: ["translations.c"]),
        .target(
            name: "Localization", dependencies: ["CTranslations", "Primitives"],
            exclude: ["translations.py"], swiftSettings: fuzzed),
        .target(name: "Merkle", dependencies: ["Primitives"], swiftSettings: fuzzed),
        .target(
            name: "Ledger", dependencies: ["Primitives", "Wire", "Merkle", protobuf],
            swiftSettings: fuzzed),
        .target(
            name: "Verifier", dependencies: ["Primitives", "Wire", "Merkle", protobuf],
            swiftSettings: fuzzed),
        .target(
            name: "Claims",
            dependencies: [
                "Primitives", "Merkle", "Verifier",
                .product(name: "HeapModule", package: "swift-collections"),
            ],
            resources: [
                .embedInCode("Report/report-1.html"), .embedInCode("Report/report-2.html"),
            ],
            swiftSettings: fuzzed),
        .target(
            name: "Intake",
            dependencies: [
                "Localization", "Primitives", "Wire", "CMinizip", "CExpat", "CZones", protobuf,
                .product(name: "OrderedCollections", package: "swift-collections"),
            ],
            swiftSettings: fuzzed),
        .target(name: "FileFormats", dependencies: ["CMinizip"], swiftSettings: fuzzed),
        .target(name: "Mutations", swiftSettings: fuzzed),
        .target(
            name: "SampleNetworks",
            dependencies: ["Ledger", "Mutations", "Primitives", "Wire", protobuf],
            swiftSettings: fuzzed),
        .executableTarget(
            name: "Fuzz",
            dependencies: [
                "Claims", "Intake", "Ledger", "Merkle", "Primitives", "SampleNetworks", "Verifier",
                "Wire", "FileFormats", "CPageFiles", protobuf,
            ],
            swiftSettings: fuzzed + [.unsafeFlags(["-parse-as-library"])],
            linkerSettings: [.unsafeFlags(["-sanitize=fuzzer,address"])]),
    ],
    swiftLanguageModes: [.v6]
)
