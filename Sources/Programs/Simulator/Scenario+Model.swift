extension Scenario {
    /// Four authorities with all faults of the model together: a liar, crashes, a lost disk and a
    /// change of committee.
    package init(modelled seed: UInt64) {
        self.init(calm: 4, seed: seed)
        var numbers = SeededNumbers(seed: seed)
        let order: [Int] = numbers.shuffled(Array(0..<4))
        let roles: [LiarRole] = [.equivocator, .conflicter, .parentSkipper, .nuller, .random]
        liars = [order[0]: roles[Int(seed % UInt64(roles.count))]]
        lostDisks = [order[1]]
        newcomers = 1
        let successors: [Int] = (0..<4).map { $0 == order[2] ? 4 : $0 }
        epochs = [EpochPlan(height: 2 + numbers.below(5), members: successors)]
        loss = 5
        delayMilliseconds = 100 + numbers.below(900)
        crashPerMille = 5
        chaosMilliseconds = 15_000
        // The auditor counts the lost disk as a second liar, and would report what two could do.
        stopsAtFirstFault = false
    }
}
