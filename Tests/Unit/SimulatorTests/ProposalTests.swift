import Simulator
import Testing

@Suite("Shared control in simulated networks") struct ProposalTests {
    @Test(
        "members decide while messages are lost and their seats change",
        arguments: [nil, .add(4), .remove(2), .rotateVoteKey(1, to: 4)] as [ChangePlan.Kind?])
    func decisions(_ change: ChangePlan.Kind?) throws {
        var scenario = Scenario(calm: 4, seed: 3)
        scenario.sharesControl = true
        scenario.loss = 10
        scenario.submissions = 2
        scenario.newcomers = 1
        scenario.changes = change.map { [ChangePlan($0, time: 3_000)] } ?? []
        let verdict = try Simulation(scenario).run()
        #expect(verdict.violations == [])
        #expect(verdict.decisions >= 2 && verdict.epoch == scenario.changes.count)
    }
}
