import NodeRuntime
import Primitives
import Testing

@Suite("How far a node is behind the others")
struct ChainLagTests {
    @Test("A place that is waited for tells since when; one that is passed does not")
    func arrears() {
        var arrears = Arrears<Height>()
        arrears.take(known: Height(5), reached: Height(5), at: 1_000)
        #expect(arrears.since == nil)
        arrears.take(known: Height(6), reached: Height(5), at: 2_000)
        // The others go on; it is still block 6 that is missing.
        arrears.take(known: Height(60), reached: Height(5), at: 9_000)
        #expect(arrears.since == 2_000)
        // Under load there is always a newer one.
        arrears.take(known: Height(61), reached: Height(6), at: 9_500)
        #expect(arrears.since == 9_500)
        arrears.take(known: Height(61), reached: Height(61), at: 9_600)
        #expect(arrears.since == nil)
    }

    @Test("One liar among four changes neither heights nor clocks")
    func heights() {
        var heights = HeardHeights()
        heights.hear(3, final: Height(1_000_000))
        #expect(heights.certain(among: 4) == Height(0))
        heights.hear(1, final: Height(12))
        heights.hear(2, final: Height(10))
        #expect(heights.certain(among: 4) == Height(12))
        heights.hear(1, proposed: Height(21))
        heights.hear(2, proposed: Height(22))
        #expect(heights.certain(among: 4) == Height(12))
        #expect(heights.likely(among: 4) == Height(20))
        #expect(HeardHeights().likely(among: 0) == Height(0))
    }

    @Test("A clock is off where more than liars say so, and right again when it is set")
    func clocks() {
        let hour: UInt64 = 3_600_000
        let noon: UInt64 = 1_800_000_000_000
        let moment = OperationMoment(time: noon, uptime: 5_000)
        var clocks = ClockLags()
        #expect(clocks.lag(among: 4, at: moment) == nil)
        clocks.hear(1, proposed: noon + 9 * hour, at: moment)
        #expect(clocks.lag(among: 4, at: moment) == nil)
        clocks.hear(2, proposed: noon + 2 * hour, at: moment)
        #expect(clocks.lag(among: 4, at: moment) == Int64(2 * hour))
        // An hour later nothing has changed, until the clock is set.
        let later = OperationMoment(time: noon + hour, uptime: 5_000 + hour)
        #expect(clocks.lag(among: 4, at: later) == Int64(2 * hour))
        let set = OperationMoment(time: noon + 3 * hour, uptime: 5_000 + hour)
        #expect(clocks.lag(among: 4, at: set) == nil)
        let ahead = OperationMoment(time: noon + 5 * hour, uptime: 5_000)
        clocks.hear(1, proposed: noon, at: ahead)
        clocks.hear(2, proposed: noon - hour, at: ahead)
        #expect(clocks.lag(among: 4, at: ahead) == -Int64(5 * hour))
        // A proposal that was long on its way is no sign of a clock.
        var slow = ClockLags()
        slow.hear(0, proposed: noon - 5_000, at: moment)
        #expect(slow.lag(among: 1, at: moment) == nil)
    }

    @Test("A final block from the future tells an observer of its clock")
    func finalBlock() {
        let moment = OperationMoment(time: 1_800_000_000_000, uptime: 5_000)
        var clocks = ClockLags()
        // What it catches up with is old.
        clocks.hear(final: moment.time - 90_000_000, at: moment)
        #expect(clocks.lag(among: 4, at: moment) == nil)
        clocks.hear(final: moment.time + 7_200_000, at: moment)
        #expect(clocks.lag(among: 4, at: moment) == 7_200_000)
    }
}
