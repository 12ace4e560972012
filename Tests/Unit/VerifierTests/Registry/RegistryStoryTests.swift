import Mutations
import SampleNetworks
import Testing
import Wire

@Suite("I-RECs, with a model registry and an adversary")
struct RegistryStoryTests {
    @Test(
        "The tasks keep ledger and registry in step",
        arguments: TestTier.seeds(40, quick: 12, large: 2_000))
    func story(seed: UInt64) throws {
        var story = try RegistryStory(seed: seed, ActionDraw())
        try story.play()
    }

    @Test("The stories reach every step, and a delivery")
    func coverage() throws {
        var missing = Set(ProtoRegistryStep.allCases.dropFirst())
        var deliveries = 0
        for seed in UInt64(1)...50 where !missing.isEmpty || deliveries == 0 {
            var story = try RegistryStory(seed: seed, ActionDraw())
            try story.play()
            missing.subtract(story.registry.steps)
            deliveries += story.deliveries
        }
        #expect(missing.isEmpty && deliveries > 0)
    }
}
