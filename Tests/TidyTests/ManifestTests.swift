import Testing

@Suite struct ManifestTests {
    @Test("each target declares what it imports")
    func declared() throws {
        let manifest = Manifest(try #require(Repository.text("Package.swift")))
        #expect(manifest.dependencies["Ledger"]?.contains("Merkle") == true)
        #expect(manifest.dependencies["LedgerTests"]?.contains("Mutations") == true)
        #expect(Set(Layer.allCases.flatMap(\.targets)).isSubset(of: manifest.dependencies.keys))
        expectNone(manifest.violations(in: Repository.sources + Repository.tests))
    }

    /// CI does not build that package.
    @Test("the fuzzer's package has every target that its own targets import")
    func fuzzer() throws {
        let targets = Manifest(try #require(Repository.text("Package.swift"))).dependencies.keys
        let manifest = try #require(Repository.text("Tests/Fuzz/Package.swift"))
        let linked = Set(Repository.names(in: "Tests/Fuzz/Sources"))
        let files = (Repository.sources + Repository.tests).filter { linked.contains($0.target) }
        let imported = Set(files.flatMap(\.imports).map { $1 }).intersection(targets)
        #expect(imported.isSuperset(of: ["Ledger", "Mutations"]))
        #expect(imported.subtracting(linked) == [])
        #expect(linked.filter { !manifest.contains("name: \"\($0)\"") } == [])
    }

    @Test("an import that is not declared is found")
    func findsUndeclared() {
        let manifest = Manifest(
            """
            package.targets += [
                core("One"),
                core(
                    "Two", uses: ["One", protobuf]),
                web("Three", uses: ["Two"], exclude: ["One"]),
            ]
            """)
        let files = ["Two", "Three"].map { target in
            SourceFile(path: "Sources/Core/\(target)/File.swift", text: "import One\n")
        }
        #expect(manifest.violations(in: files).map(\.path) == ["Sources/Core/Three/File.swift"])
    }
}
