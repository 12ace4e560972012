import Foundation
import Ledger
import Primitives
import Replica

/// Verified energy, and what is sold of it while things break.
extension Simulation {
    private static let schoolPace: UInt64 = 300

    /// Much must be there before energy can be verified: it comes in good weather.
    func openSchool() throws {
        guard scenario.sells else { return }
        isOpening = true
        defer { isOpening = false }
        let weather = links.weather
        links.weather = SimulatedLinks.Weather(distance: weather.distance)
        // The other clients' devices and projects have the first numbers.
        let limit = 40 * (1_000 + 8 * weather.distance)
        while !workload.hasDRECs, now < limit {
            try takeClientTurn()
            _ = try run(for: 500 + 4 * weather.distance) {
                self.workload.open { self.auditor.isFinal($0) }.isEmpty
            }
        }
        schedule(at: now, -1, .schoolTurn)
        _ = try run(for: limit) { self.school.isPrepared }
        links.weather = weather
    }

    /// Takes the next steps by what a running node shows, and comes again.
    func takeSchoolTurn() throws {
        guard !isCalm, workload.hasDRECs else { return }
        schedule(at: now + Simulation.schoolPace, -1, .schoolTurn)
        guard let index = numbers.pick(honest) else { return }
        for bytes in try school.nextTransactions(view(of: index)) { try submit(bytes) }
        guard school.isPrepared, let other = numbers.pick(honest) else { return }
        // All sign with the same key of the initiative, so they share its nonces.
        var next: [Data] = try farm.nextTransactions(view(of: other), pen: &school.pen)
        next += try fraudster.nextTransactions(view(of: other), pen: &school.pen)
        for bytes in next { try submit(bytes) }
    }

    /// What every node has to accept, and is not final.
    var openTransactions: [Data] {
        let isFinal: (Digest) -> Bool = { self.auditor.isFinal($0) }
        return workload.open(isFinal: isFinal) + school.open(isFinal: isFinal)
            + farm.script.open(isFinal: isFinal) + fraudster.script.open(isFinal: isFinal)
            + clerk.open(isFinal: isFinal)
    }

    /// S13 to S23, whenever a block is new.
    func examineMarket(_ index: Int) {
        guard scenario.sells, auditor.height(of: index) == auditor.greatestHeight else { return }
        var leaves = nodes[index].disk.state.ungrouped
        scenario.defect?.change(&leaves)
        auditor.examineMarket(leaves.map { ($0.key.bytes, $0.value) }, of: index)
    }
}
