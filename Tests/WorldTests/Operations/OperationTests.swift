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

    @Test func `every procedure ends as some order of undisturbed runs does`() async throws {
        let race = Race(try await Scene())
        let samples = race.scene.subjects.flatMap { subject in subject.map { ($0, subject) } }
        let covered = samples.compactMap { Call($0.0, [:]).procedure }
        #expect(Set(Procedure.allCases).subtracting(covered) == [])
        let usual = TestTier.sample(1...UInt64(samples.count), quickStep: 4)
        for seed in try WorldTests.seeds(or: usual) {
            var dice = SmallRandom(seed: seed)
            let (sample, subject) = samples[Int(seed % UInt64(samples.count))]
            let rival = subject[Int(dice.below(UInt64(subject.count)))]
            do {
                let faults = try await race.faults(rival, sample, seed: dice.next())
                #expect(faults == [], "seed \(seed)")
            } catch let error as WorldError {
                Issue.record(error, "seed \(seed)")
            }
        }
        for starts in Self.knownRaces {
            let lines = samples.map(\.0)
            let first = try #require(lines.first { $0.hasPrefix(starts.0) })
            let second = try #require(lines.first { $0.hasPrefix(starts.1) })
            race.hidesOperations = true
            let without = try await race.faults(first, second, seed: nil)
            #expect(without.contains { $0.contains("no order") }, "\(starts)")
            race.hidesOperations = false
            #expect(try await race.faults(first, second, seed: nil) == [])
        }
    }
}
