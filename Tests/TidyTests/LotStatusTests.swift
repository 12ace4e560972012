import Testing

/// A lot's status says nothing about frozen, doubted or withdrawn energy. Whatever people read
/// must use `Standing`.
@Suite struct LotStatusTests {
    private static let targets: Set = Layer.portal.targets.union(["Explorer", "Commands"])

    private static let exempt = [
        // Benchmarks move lots and show none.
        "Sources/Programs/Commands/Bench/",
        // An entry's page quotes its receipt, which never changes.
        "Sources/Web/Explorer/Words/EventSentences.swift",
    ]

    private static let words = [
        "ProtoLotStatus", "isSpent", "byStatus", "registryLocked", "lot.status",
        "lot.text(\"status\")", "lot[\"status\"]", ".lotStatus", "statusKilowattHours",
    ]

    private func violations(in files: [SourceFile]) -> [Violation] {
        files.filter {
            Self.targets.contains($0.target) && !Self.exempt.contains(where: $0.path.hasPrefix)
        }
        .filter { (Self.words + [".lots(", "lots?"]).contains(where: $0.mentions) }
        .flatMap { file in
            zip(1..., file.lines).filter { _, line in
                Self.words.contains { line.contains($0) }
                    || line.contains(".lots(") && line.contains("status:")
                    || line.contains("/v1/") && line.contains("lots?")
                        && line.contains("status=")
            }.map { Violation(file.path, $0.0, "judge by Standing, not by a lot's status") }
        }
    }

    @Test("Pages, the portal and commands do not judge by lot status")
    func sourcesObey() {
        expectNone(violations(in: Repository.sources))
    }

    @Test(
        "a judgement by lot status is found where people read it, and only there",
        arguments: [
            "switch lot.status {", "let all = ProtoLotStatus.counted", "totals.byStatus.redeemed",
            "client.all(.lots(owner: id, status: .active))", "item.statusKilowattHours",
            "client.all(\"/v1/lots?owner=A2&status=active\")", "lot.text(\"status\") == \"active\"",
        ])
    func findsSeeded(line: String) {
        let found = ["Explorer", "PortalSite", "Commands", "Store"].map { target in
            violations(in: [SourceFile(seededIn: target, text: line)]).count
        }
        #expect(found == [1, 1, 1, 0])
    }
}
