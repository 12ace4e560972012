import Foundation

/// Days and months pass, during which only the portal's routines work.
extension World {
    /// People act from 9:00 UTC on. No plant's day and no deadline ends within hours of that, so a
    /// story takes the same course on a slow machine.
    static let morning: TimeInterval = 9 * 3_600

    var now: Date { driver.now }
    var today: Date { now.startOfDay }

    /// The date that is some days from today.
    func day(_ days: Double) -> String { (now + days * .day).dayText }

    func days(since time: Date) -> Int { Int(today.timeIntervalSince(time.startOfDay) / .day) }

    /// The times at which a device's meter has been read so far.
    func pastReadingTimes(of device: Device) -> [Date] {
        device.plant.readingTimes.filter { [now] in $0 <= now }
    }

    /// Lets at least two days pass, so that every daily retry has its turn.
    func pass(days: Int) throws -> Bool {
        let end = today + Double(days) * .day + Self.morning
        guard let portal, end <= lastDay else { return false }
        report.transcript.append("# Time passes until \(end.dayText).")
        let fifths = stride(from: today + .day, to: end, by: .day).filter {
            $0.dayText.hasSuffix("-05")
        }
        for fifth in fifths {
            // Sources finish first, so that the orders' shares do not depend on who is faster.
            try jump(to: fifth - 900)
            try jump(to: fifth + 900, orders: portal.orders)
        }
        try jump(to: end)
        try noticeDeadlines()
        checkSettledDays()
        checkPaidDays()
        try closeBooks()
        return true
    }

    /// Waits until just after the next deadline of a sale, an offer or a token.
    func passDeadline() throws -> Bool {
        let deadlines =
            sales.compactMap(\.deadline) + offerEnds.values
            + (portal?.tokens.values.map { $0.created + 90 * .day } ?? [])
        guard let next = deadlines.filter({ days(since: $0) <= 0 }).min() else { return false }
        return try pass(days: max(1 - days(since: next), 2))
    }

    /// Parameters may take effect a second after their entry, and a fast machine acts sooner.
    func awaitParameters() { driver.setClock(to: now + 2) }

    private func jump(to time: Date, orders: [Order] = []) throws {
        driver.setClock(to: time)
        for source in portal?.sources ?? [] { try report(to: source) }
        try runRoutines(orders: orders)
    }

    /// Lets the portal do all its work that is due, and checks the result.
    func runRoutines(orders: [Order] = []) throws {
        try portal?.running.runRoutines()
        let before = try check(after: Outcome())
        try checkUnattendedReadings(since: before)
        checkOrders(orders, since: before)
    }

    /// Checks that reservations get no energy that was generated after their end, or submitted more
    /// than 60 days later. Their last day ends at another time in each zone.
    func checkReservations(since before: Observation) throws {
        struct Reservation: Decodable { let projects: [String] }
        let added = seen.readings.filter { !before.readings.contains($0) }
        for (number, lastDay) in reservationEnds where days(since: lastDay) > 0 {
            let late = seen.readings.filter { reading in
                reading.start >= lastDay + 2 * .day
                    || days(since: lastDay) > 62 && added.contains(reading)
            }.map(\.id)
            guard !late.isEmpty else { continue }
            let reservation: Reservation = try get("/v1/reservations/\(number)")
            let delivered = seen.places.filter { place in
                reservation.projects.contains { place.series.hasPrefix("\($0.dropFirst())-") }
            }
            require(
                !delivered.contains { late.contains($0.reading) }, .sales,
                "a reservation got energy after its end", "reservation \(number)")
        }
    }
}

extension TimeInterval {
    static let day: TimeInterval = 86_400
}

extension Date {
    /// In UTC.
    var startOfDay: Date {
        Date(timeIntervalSince1970: (timeIntervalSince1970 / .day).rounded(.down) * .day)
    }

    var dayText: String { String(ISO8601Format().prefix(10)) }
}
