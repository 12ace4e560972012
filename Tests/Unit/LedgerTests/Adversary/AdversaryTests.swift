import Ledger
import Mutations
import Testing

@Suite("An adversary who signs any action")
struct AdversaryTests {
    @Test("It neither stops a recall nor gains by resisting")
    func resisted() throws {
        let start = try AdversaryStory(rules: 10)
        var accepted: Set<ActionName> = []
        for seed in TestTier.seeds(60, quick: 30, large: 2_000) {
            var story = start
            try story.play(seed: seed)
            #expect(story.faults == [], "seed \(seed)")
            accepted.formUnion(story.accepted)
        }
        #expect(
            accepted.isSuperset(of: [
                .recall, .settleSale, .submitReads, .changeDelegation, .updateDevice, .trade,
            ]), "\(accepted)")
    }

    @Test(
        "Alone, it restricts for a week, vouches for no shell and blocks no vote",
        arguments: [9, 10])
    func alone(rules: UInt64) throws {
        let start = try LoneAdversaryStory(rules: rules)
        var faults: Set<LoneAdversaryStory.Fault> = []
        var restrictions = 0
        for seed in TestTier.seeds(60, quick: 30, large: 2_000) where faults.count < 3 {
            var story = start
            try story.play(seed: seed)
            #expect(rules == 9 || story.faults == [], "seed \(seed)")
            faults.formUnion(story.faults)
            restrictions += story.restrictedTimes.count
        }
        #expect(restrictions > 0)
        #expect(
            faults == (rules == 9 ? [.restrictedTooLong, .shellApproved, .membersBlocked] : []))
    }

    @Test("A former sponsor keeps no power, and a new one undoes nothing")
    func departure() throws {
        let start = try DepartureStory()
        for seed in TestTier.seeds(60, quick: 30, large: 1_000) {
            var story = start
            try story.play(seed: seed)
        }
    }

    @Test("Under rules 9 it does both")
    func olderRules() throws {
        let start = try AdversaryStory(rules: 9)
        var missing: Set<AdversaryStory.Fault> = [
            .recallStopped, .stockLost, .readingsWithdrawn, .deviceLost, .inventedEnergyIssued,
            .debtWrong, .ownCaseDismissed,
        ]
        for seed in UInt64(1)...200 where !missing.isEmpty {
            var story = start
            try story.play(seed: seed)
            missing.subtract(story.faults)
        }
        #expect(missing == [])
    }
}
