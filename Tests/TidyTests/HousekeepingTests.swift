import Testing

@Suite struct HousekeepingTests {
    @Test("the top level holds only what has its place there")
    func topLevelObeys() {
        let names = Repository.topLevel
        #expect(names.contains("Package.swift"))
        expectNone(Housekeeping.topLevelViolations(names))
    }

    @Test("every dependency has one version")
    func versionsObey() throws {
        let manifest = try #require(Repository.text("Package.swift"))
        #expect(manifest.contains("exact:"))
        expectNone(Housekeeping.versionViolations(in: manifest))
        let loose = #".package(url: "https://a.example/b.git", from: "1.2.3"), .package(path: "c")"#
        #expect(Housekeeping.versionViolations(in: loose).count == 1)
    }

    @Test("every package that SwiftPM resolves is pinned")
    func indirectPackagesObey() throws {
        let manifest = try #require(Repository.text("Package.swift"))
        let resolved = try #require(Repository.text("Package.resolved"))
        let names = resolved.matches(of: /"identity" : "([^"]+)"/).map(\.1)
        #expect(names.contains("swift-atomics"))
        #expect(names.filter { !manifest.lowercased().contains("/\($0).git\"") } == [])
    }

    @Test("the manifest, the README and the container image name the tested Swift version")
    func swiftVersionsAgree() throws {
        let script = try #require(Repository.text("Network/Build/ensure-packages.sh"))
        let match = try #require(script.firstMatch(of: /swift_version=((\d+\.\d+)\.\d+)/))
        for (path, text) in [
            ("Package.swift", "swift-tools-version: \(match.2)\n"),
            ("README.md", "Swift \(match.1)"), ("Docker/Dockerfile", "=swift:\(match.1)-"),
        ] {
            #expect(Repository.text(path)?.contains(text) == true, "\(path) lacks \(text)")
        }
    }

    @Test("no file names a path of one machine")
    func filesObey() {
        let directories = ["Sources", "Tests", "Network", "Genesis", "Docker", ".ci"]
        let atTop = Repository.topLevel.filter { name in
            name.hasSuffix(".swift") || name.hasSuffix(".md")
                || [".swift-format", ".gitignore", ".dockerignore"].contains(name)
        }
        for path in directories.flatMap(Repository.files(below:)) + atTop {
            guard let text = Repository.text(path) else { continue }
            expectNone(Housekeeping.pathViolations(in: text, of: path))
        }
    }

    @Test(
        "an entry without a place is found",
        arguments: ["docs", "LICENSE.txt", "Makefile", "sources", "notes.md", "Examples"])
    func findsEntry(name: String) {
        #expect(Housekeeping.topLevelViolations(["Sources", name, ".ci"]).map(\.path) == [name])
    }

    @Test("a machine's path is found", arguments: Housekeeping.machinePaths)
    func findsPath(path: String) {
        let text = "one\ncd \(path)x\n\"\(path)\"\n"
        #expect(Housekeeping.pathViolations(in: text, of: "Network/run").map(\.line) == [2, 3])
    }

    @Test("the middle of a longer path is not found", arguments: Housekeeping.machinePaths)
    func passesMiddle(path: String) {
        let text = "Pages\(path)List.swift ../a\(path)b ${HOME}\(path)\n"
        #expect(Housekeeping.pathViolations(in: text, of: "Network/run").isEmpty)
    }

    @Test("only the scripts that look for a toolchain may name its place")
    func scriptsMayLook() {
        for path in Housekeeping.machinePaths {
            for script in Housekeeping.mayLook {
                let found = Housekeeping.pathViolations(in: path + "\n", of: script)
                #expect(found.isEmpty == path.contains("swift"))
            }
        }
    }
}
