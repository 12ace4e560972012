import Ledger
import Primitives
import SampleNetworks
import Testing
import Wire

@Suite("Reservations that change or follow one another, by the rules of their time")
struct ReservationChangeTests {
    @Test(
        "A released device is not added again; older rules allow it", arguments: [3, 4] as [UInt64])
    func releasedTwice(rules: UInt64) throws {
        var ledger = try Reserving.network(rules: rules)
        let asked = try ledger.apply(Reserving.reserve(), as: Inhabited.buyer, by: "buyer")
        try ledger.apply(Reserving.answer(asked, 3...3), as: Inhabited.developer, by: "developer")
        try ledger.seal(at: time("2023-06-20"))
        let release = Reserving.change(asked) { $0.release = [Reserving.range(3...3)] }
        let add = Reserving.change(asked) { $0.add = [Reserving.range(3...3)] }
        let refusals = try [release, add, release].map {
            try ledger.refusal($0, as: Inhabited.buyer, by: ["buyer"])?.code
        }
        #expect(
            refusals
                == (rules < 4 ? [nil, nil, nil] : [nil, .reservationInvalid, .deviceNotAsked]))
        #expect(try ledger.value(of: asked).given == 0)
    }

    @Test("What came in time stays due when the next one follows", arguments: [3, 4] as [UInt64])
    func mintedLate(rules: UInt64) throws {
        var ledger = try Reserving.network(rules: rules)
        _ = try ledger.reserved()
        let rows = [SampleNetwork.history(3, "2023-06-02", "2023-06-03", 2_500)]
        let deferred = try ledger.submit(rows, deferred: true)
        try ledger.seal(at: time("2023-10-01"))
        _ = try ledger.reserved {
            ($0.start, $0.end) = (time("2023-10-01").rawValue, time("2023-11-01").rawValue)
        }
        let minted = try ledger.apply(
            Reviewed.mint(deferred), as: Inhabited.developer, by: "developer", reads: rows)
        #expect(try ledger.shares(minted).map { $0.prefix(5) } == [rules < 4 ? "owner" : "buyer"])
    }

    @Test("A reservation of the past takes nothing that is due", arguments: [5, 6] as [UInt64])
    func backdated(rules: UInt64) throws {
        var ledger = try Reserving.network(rules: rules)
        let first = try ledger.reserved()
        let rows = [SampleNetwork.history(3, "2023-06-02", "2023-06-03", 2_500)]
        let deferred = try ledger.submit(rows, deferred: true)
        try ledger.seal(at: time("2023-10-01"))
        let second = try ledger.apply(
            Reserving.reserve { $0.end = time("2025-01-01").rawValue }, as: Inhabited.buyer,
            by: "buyer")
        func give(_ device: UInt64) throws -> RefusalCode? {
            try ledger.refusal(
                Reserving.answer(second, device...device), as: Inhabited.developer,
                by: ["developer"])?.code
        }
        #expect(try give(3) == (rules < 6 ? nil : .deviceReserved))
        try ledger.apply(
            Reviewed.mint(deferred), as: Inhabited.developer, by: "developer", reads: rows)
        #expect(try ledger.value(of: first).completed == (rules < 6 ? 0 : 2))
        // 366 days after the time for late readings, and a second more.
        try ledger.seal(at: time("2024-08-30"))
        #expect(try give(4) == (rules < 6 ? nil : .deviceReserved))
        try ledger.seal(at: time("2024-08-30T00:00:01Z"))
        #expect(try give(5) == nil)
    }

    @Test("One that no energy can come to gives way at once", arguments: [false, true])
    func givesWay(hasLapsed: Bool) throws {
        var ledger = try Reserving.network()
        let first = try ledger.apply(
            Reserving.reserve {
                $0.start = time("2023-06-25").rawValue
                ($0.allOrNone, $0.answerBy) = (hasLapsed, time("2023-06-20").rawValue)
            }, as: Inhabited.buyer, by: "buyer")
        try ledger.apply(Reserving.answer(first, 3...3), as: Inhabited.developer, by: "developer")
        if !hasLapsed {
            try ledger.apply(
                Reserving.change(first) { $0.end = 1 }, as: Inhabited.buyer, by: "buyer")
        }
        try ledger.seal(at: time("2023-06-21"))
        let second = try ledger.reserved(3...3)
        #expect(try ledger.value(of: second).given == 1)
    }

    @Test(
        "A second end wins no energy back; by older rules it does", arguments: [3, 4] as [UInt64])
    func endedTwice(rules: UInt64) throws {
        var ledger = try Reserving.network(rules: rules)
        let end = Reserving.change(try ledger.reserved()) { $0.end = 1 }
        try ledger.seal(at: time("2023-06-20"))
        try ledger.apply(end, as: Inhabited.buyer, by: "buyer")
        try ledger.seal(at: time("2023-06-25"))
        let refusal = try ledger.refusal(end, as: Inhabited.buyer, by: ["buyer"])
        #expect(refusal?.code == (rules < 4 ? nil : .reservationInvalid))
        let entry = try ledger.submit([
            SampleNetwork.delta(3, time("2023-06-21"), time("2023-06-22"), 4_800)
        ])
        #expect(try ledger.shares(entry).map { $0.prefix(5) } == [rules < 4 ? "buyer" : "owner"])
    }
}
