import Testing

/// The rules of the portal that imports cannot express.
@Suite struct PortalRulesTests {
    private struct Rule {
        let texts: [String]
        let remedy: String
        var targets = Layer.portal.targets
        /// The folders or files that may contain the texts.
        var owners: [String] = []
    }

    private static let rules = [
        Rule(
            texts: ["SystemClock", "WallClock.system", "Date()", "Date.now"],
            remedy: "use the context's clock",
            targets: Layer.portal.targets.union(["Workflows"])),
        Rule(
            texts: ["\"/my"], remedy: "use PortalURL",
            owners: ["Sources/Portal/PortalCore/Links/"]),
        Rule(
            texts: ["SELECT ", "UPDATE ", "DELETE FROM", "INSERT "], remedy: "call a service",
            targets: Layer.portal.targets.subtracting([
                "PortalCore", "PortalImports", "PortalAutomation",
            ])),
        Rule(
            texts: ["cancelWhenGracefulShutdown"], remedy: "write a Routine",
            owners: [
                "Sources/Portal/PortalCore/Scheduling/",
                "Sources/Portal/PortalAPI/Platform/PlatformService.swift",
            ]),
    ]

    private func violations(in files: [SourceFile]) -> [Violation] {
        Self.rules.flatMap { rule in
            files.filter {
                rule.targets.contains($0.target) && rule.texts.contains(where: $0.mentions)
            }
            .filter { !rule.owners.contains(where: $0.path.hasPrefix) }
            .flatMap { file in
                zip(1..., file.lines).filter { _, line in
                    rule.texts.contains { line.contains($0) }
                }
                .map { Violation(file.path, $0.0, rule.remedy) }
            }
        }
    }

    @Test func `the portal has one clock, one list of URLs, one scheduler, and no SQL in pages`() {
        expectNone(violations(in: Repository.sources))
    }

    @Test(arguments: [
        ("PortalAutomation", "let now = SystemClock.now"), ("Workflows", "let now = Date()"),
        ("TradePages", #".link("/my/market", text)"#), ("PortalAPI", #"read("SELECT 1")"#),
        ("PortalImports", "await cancelWhenGracefulShutdown {"),
    ])
    func `a breach is found`(target: String, line: String) {
        let file = SourceFile(seededIn: target, text: line + "\n")
        #expect(violations(in: [file]).count == 1)
    }
}
