import Ledger
import Primitives
import SampleNetworks
import Wire

extension RecordedHistory {
    /// An auditor finds D1 smaller than claimed. It states a sample that its seed does not draw.
    mutating func inspect() throws {
        let plan = SampleNetwork.plan(draws: 59)
        let deadline = time("2023-07-01").rawValue
        func step(_ action: Action) throws -> UInt64 {
            try apply(action, as: 6, by: "second auditor")
        }
        let note = try step(SampleNetwork.commit(.case))
        let draw = try step(SampleNetwork.draw(plan, note: note, until: deadline))
        _ = try step(SampleNetwork.finding(.confirmed, of: [1], in: draw))
        _ = try step(SampleNetwork.finding(.smaller, of: [1], in: draw, supported: 90_000))
        _ = try step(SampleNetwork.reveal(plan, of: draw, wattHours: 100_000))
    }
}
