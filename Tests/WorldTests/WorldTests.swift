import Foundation
import Mutations
import Testing

private let environment = ProcessInfo.processInfo.environment

/// Serialized, since each test keeps a node and its commands busy.
@Suite("The physical world", .serialized)
struct WorldTests {
    private static let chosenSeeds = environment["DREC_WORLD_SEEDS"]
    private static let isOnlyFraud = environment["DREC_WORLD_FRAUD"] != nil
    private static let isQuick = environment["DREC_TIER"] == "quick"

    /// `DREC_WORLD_SEEDS` is a seed or a range, such as `1001..6000`.
    static func seeds(usually count: UInt64 = 3) throws -> ClosedRange<UInt64> {
        guard let chosenSeeds else { return TestTier.seeds(count) }
        let ends = chosenSeeds.components(separatedBy: "..").map { UInt64($0) }
        guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1], first <= last
        else { throw WorldError("DREC_WORLD_SEEDS must be a number or a range, such as 1..100") }
        return first...last
    }

    static func seeds(or usual: [UInt64]) throws -> [UInt64] {
        chosenSeeds == nil ? usual : Array(try seeds())
    }

    @Test("Random stories keep every invariant")
    func stories() async throws {
        let seeds = try Self.seeds()
        let usual = Self.isQuick && Self.chosenSeeds == nil ? 15 : 40
        let length = try #require(Int(environment["DREC_WORLD_LENGTH"] ?? "\(usual)"))
        let failures = try await InProcessDriver.drive { driver in
            var run = Run(stage: Stage(driver))
            for seed in seeds {
                let switches = seed % 4 == 2
                var story = Story(seed: seed, length: length, rules: switches ? 6 : 11)
                story.switches = switches
                story.isLive = [0, 3].contains(seed % 4)
                if !Self.isOnlyFraud { try run.play(story) }
                if Self.isOnlyFraud || seed % 4 == 1 {
                    try run.play(.fraud(seed: seed, length: length))
                }
            }
            return run.failures
        }
        for failure in failures { Issue.record("\(failure)") }
    }

    @Test("Every action is accepted somewhere, and keeps every invariant")
    func tours() async throws {
        let (failures, missing) = try await InProcessDriver.drive { driver in
            var run = Run(stage: Stage(driver))
            for tour in Story.tours { try run.play(tour) }
            return (run.failures, run.missing)
        }
        for failure in failures { Issue.record("\(failure)") }
        #expect(missing == [])
    }

    @Test("Energy that a final recall has cleared can be invoiced")
    func clearedEnergy() async throws {
        // Its plant is still suspended when the recall becomes final.
        let story = Story.fraud(seed: 41_582, length: 40)
        let report = try await InProcessDriver.drive { try Stage($0).play(story) }
        #expect(report.findings.isEmpty, "\(report.findings)")
    }

    /// In the first story a reading spans a change of meter. In the second, a later file continues
    /// from a counter that was refused.
    @Test("Rare courses of a meter keep every invariant", arguments: [19_931, 20_487] as [UInt64])
    func rareMeters(seed: UInt64) async throws {
        let story = Story(seed: seed, isLive: true)
        let report = try await InProcessDriver.drive { try Stage($0).play(story) }
        #expect(report.findings.isEmpty, "\(report.transcript.joined(separator: "\n"))")
    }

    @Test("A later credit note leaves the invoice's month as it was")
    func closedMonth() async throws {
        let actions: [Action] = [.submit, .publishPage, .openSale, .passMonth, .giveDiscount]
        let story = Story(seed: 121, isLive: true, actions: [.submit] + actions, isTour: true)
        let report = try await InProcessDriver.drive { try Stage($0).play(story) }
        let transcript = report.transcript.joined(separator: "\n")
        #expect(report.accepted.isSuperset(of: actions), "\(transcript)")
        #expect(report.findings.map(\.fault) == [], "\(transcript)")
    }

    @Test("A story keeps every invariant through the program itself")
    func program() async throws {
        let more: [Action] = [.replace, .openSale, .suspendDevice, .paySale, .deliverSale, .redeem]
        let story = Story(seed: 11, actions: [.submit] + (Self.isQuick ? [] : more), isTour: true)
        let report = try await InProcessDriver.drive {
            try Stage($0).play(story, by: ProgramDriver())
        }
        #expect(report.findings.isEmpty, "\(report.transcript.joined(separator: "\n"))")
        #expect(!report.proofs.isEmpty)
    }
}

/// Plays stories, and collects their failures and the actions that were never accepted.
private struct Run {
    /// The stories that leave a proof for the verifiers in Python and JavaScript, and their chain
    /// for the archive's queries.
    private static let proofLimit = 9

    let stage: Stage
    var failures: [String] = []
    var missing = Action.legitimate
    var savedProofs = 0

    mutating func play(_ story: Story) throws {
        var report = try stage.play(story)
        missing.removeAll(where: report.accepted.contains)
        try save(report.proofs.max { $0.count < $1.count }, of: story)
        guard let finding = report.findings.first else { return }
        let attempts = environment["DREC_WORLD_SHRINK"].flatMap { Int($0) } ?? 0
        report = try stage.shrink(story, report, to: finding.fault, attempts: attempts)
        failures.append(
            (["Seed \(story.seed), \(finding)"] + report.transcript).joined(separator: "\n"))
    }

    private mutating func save(_ proof: Data?, of story: Story) throws {
        guard let root = environment["DREC_PROOFS"], let proof, savedProofs < Self.proofLimit
        else { return }
        savedProofs += 1
        try stage.keepChain(in: "\(root)-chains/\(story.isTour ? "tour" : "story") \(story.seed)")
        let folder = URL(filePath: "\(root)/honest/world \(story.seed)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try proof.write(to: folder.appending(path: "largest.json"))
        try stage.genesis(rules: story.rules).write(to: folder.appending(path: "genesis.json"))
    }
}
