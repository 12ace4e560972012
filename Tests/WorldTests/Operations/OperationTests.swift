import Foundation
import LedgerSchema
import Mutations
import Testing

/// However operations are interrupted or overlap, they end as some undisturbed order of them does:
/// with the same answers, entries, stock and money. So none happens twice or by half, none is
/// refused needlessly, and no answer is false.
@Suite("Operations happen once and whole", .serialized, SharedNetwork())
struct OperationTests {
    /// Pairs that go wrong without groups, rounds and conditions, by the starts of their lines.
    private static let knownRaces = [
        ("A2 sale-receipt sale=$invoiced", "A2 sale-receipt sale=$invoiced"),
        ("A2 sale-receipt sale=$invoiced", "A2 sale-credit"),
        ("A2 sale-accept sale=$future", "A4 sale-cancel sale=$future"),
        ("A2 page-publish", "A2 page-publish"),
    ]

    /// Procedures of two steps that go wrong without groups if the line breaks between them.
    private static let knownInterruptions = ["A4 sale-dispute", "A2 document-send"]

    @Test func `every procedure ends as some order of undisturbed runs does`() async throws {
        let race = Race(try await Scene())
        let samples = race.scene.subjects.flatMap { subject in subject.map { ($0, subject) } }
        let covered = samples.compactMap { Call($0.0, [:]).procedure }
        #expect(Set(Procedure.allCases).subtracting(covered) == [])
        let usual = TestTier.sample(1...UInt64(samples.count), quickStep: 6)
        for seed in try WorldTests.seeds(or: usual) {
            var dice = SmallRandom(seed: seed)
            let (sample, subject) = samples[Int(seed % UInt64(samples.count))]
            let rival = subject[Int(dice.below(UInt64(subject.count)))]
            let breaks = [Race.fault(&dice), Race.fault(&dice)]
            do {
                let faults = try await race.faults(rival, sample, breaks: breaks)
                #expect(faults == [], "seed \(seed)")
            } catch let error as WorldError {
                Issue.record(error, "seed \(seed)")
            }
        }
        // DREC_WORLD_SEEDS asks for those races alone, without the fixed examples below.
        guard try WorldTests.seeds(or: []).isEmpty else { return }
        for (first, second) in Self.knownRaces {
            try await expectNeedOfOperations(first, second, nil, race)
        }
        let cut = FaultyLine.Break(after: 1, countsOnlySubmissions: true, losesOnlyResponse: false)
        for start in Self.knownInterruptions {
            try await expectNeedOfOperations("A3 account-veto", start, cut, race)
        }
    }

    /// Shows that the property can fail: it does when clients send single transactions.
    private func expectNeedOfOperations(
        _ firstStart: String, _ secondStart: String, _ cut: FaultyLine.Break?, _ race: Race
    ) async throws {
        let lines = race.scene.subjects.joined()
        let first = try #require(lines.first { $0.hasPrefix(firstStart) })
        let second = try #require(lines.first { $0.hasPrefix(secondStart) })
        race.hidesOperations = true
        let without = try await race.faults(first, second, breaks: [nil, cut])
        #expect(without.contains { $0.contains("no order") }, "\(first), \(second)")
        race.hidesOperations = false
        #expect(try await race.faults(first, second, breaks: [nil, cut]) == [])
    }
}
