import Foundation

/// Owners submit, mistype and correct readings. Each action returns whether it was accepted.
extension World {
    /// A file of readings, and the rows that its author means by it.
    struct Sheet {
        let device: Device
        var rows: [Row] = []
        /// The values of a file of counters.
        var counters: [Date: Int] = [:]

        /// The lines of its file.
        var table: [String] {
            guard counters.isEmpty else {
                let values = counters.sorted { $0.key < $1.key }
                return ["device,timestamp,counter"]
                    + values.map { "\(device.name),\($0.key.ISO8601Format()),\($0.value)" }
            }
            return ["device,start,end,wh"]
                + rows.map { device.name + $0.description.dropFirst($0.device.count) }
        }
    }

    enum Delivery { case once, repeated, interrupted }

    func submit(options: String = "", _ delivery: Delivery = .once) throws -> Bool {
        let candidates = devices.filter {
            options.isEmpty || !$0.isAttested && !$0.plant.hasCounter
        }
        return try pick(candidates).map { try submit(for: $0, options: options, delivery) } ?? false
    }

    func submit(for device: Device, options: String = "", _ delivery: Delivery = .once) throws
        -> Bool
    {
        guard let sheet = newSheet(for: device) else { return false }
        return try deliver(sheet, options, delivery)
    }

    /// Submits one month far above the truth, which should need a review.
    func exaggerate() throws -> Bool {
        guard let device = pick(devices.filter { $0.plant == .north }) else { return false }
        let times = pastReadingTimes(of: device)
        let free = stride(from: 0, to: times.count - 3, by: 3).map { times[$0]..<times[$0 + 3] }
            .filter { month in !readings(of: device).contains { $0.stated.window.overlaps(month) } }
        guard let month = pick(free) else { return false }
        let row = Row(device: device.id, window: month, wattHours: truth(device, month) * 5)
        return try deliver(Sheet(device: device, rows: [row]), "", .once)
    }

    func replace(_ delivery: Delivery = .once) throws -> Bool {
        guard let reading = pickWrong(seen.readings.filter { !seen.isAttested($0) }),
            let sheet = correction(of: reading, among: seen.readings)
        else { return false }
        return try deliver(sheet, "--replace", delivery)
    }

    func correct(_ delivery: Delivery = .once) throws -> Bool {
        guard let reading = pickWrong(seen.readings.filter(seen.isAttested)),
            let sheet = correction(
                of: reading, among: seen.readings.filter { $0.entry == reading.entry })
        else { return false }
        return try deliver(sheet, "--corrects \(reading.entry)", delivery)
    }

    func withdraw() throws -> Bool {
        guard let reading = pickWrong(seen.readings.filter { !seen.isAttested($0) }),
            let device = device(reading.device)
        else { return false }
        let before = seen
        let isWhole = oneIn(3)
        let rows = isWhole ? "" : "--rows \(reading.row)"
        let isAccepted = try run(
            "readings withdraw \(reading.entry) \(rows) --yes", as: device.owner)
        let gone = before.readings.filter { !seen.readings.contains($0) }
        require(
            gone.allSatisfy { $0 == reading || isWhole && $0.entry == reading.entry }, .noHarm,
            "a withdrawal removed other readings", "\(gone.map(\.stated))")
        checkNeighbours(since: before)
        return isAccepted
    }

    func mint() throws -> Bool {
        let waiting = (try list("/v1/evidence") as [Evidence]).filter { evidence in
            evidence.mintedByEntry == nil && seen.readings.contains { $0.entry == evidence.entry }
        }
        guard let evidence = pick(waiting) else { return false }
        askedAsDeclared.insert(evidence.entry)
        return try run("issue \(evidence.entry) --declared", as: evidence.account)
    }

    /// Takes each hour from the meter of that hour, since a replaced one may measure another plant.
    func truth(_ device: Device, _ window: Window) -> Int {
        stride(from: window.lowerBound, to: window.upperBound, by: 3_600).reduce(0) { sum, hour in
            sum + device.meter(at: hour).energy(in: hour..<hour + 3_600, seed: seed)
        }
    }

    // MARK: Files

    private func mistyped(_ value: Int) -> Int {
        switch below(14) {
        case 0: value / 10
        case 1: value * 10
        case 2: value + below(20_000)
        case 3: value + 300_000
        case 4: max(value - below(400_000), 0)
        default: value
        }
    }

    /// Prefers readings that differ from the truth.
    func pickWrong(_ readings: [Reading]) -> Reading? {
        let wrong = readings.filter { reading in
            device(reading.device).map { truth($0, reading.stated.window) } != reading.wattHours
        }
        return pick(wrong.isEmpty || oneIn(2) ? readings : wrong)
    }

    /// The next few readings of a device; sometimes late, early or overlapping ones.
    func newSheet(for device: Device) -> Sheet? {
        let times = pastReadingTimes(of: device)
        let recorded = readings(of: device).map(\.stated.window)
        let free = times.indices.dropLast().filter { slot in
            !recorded.contains { $0.contains(times[slot]) }
                && (!device.plant.hasCounter
                    || times[slot] >= recorded.last?.upperBound ?? times[0])
        }
        let isInOrder = device.plant.hasCounter ? !recorded.isEmpty : oneIn(2)
        let choices = oneIn(12) && !device.plant.hasCounter ? Array(times.indices.dropLast()) : free
        guard var slot = isInOrder ? free.first : pick(choices) else { return nil }
        var windows: [Window] = []
        for _ in 0...below(3) where slot < times.count - 1 {
            let end = min(slot + (oneIn(5) ? 2 : 1), times.count - 1)
            windows.append(times[slot]..<times[end])
            slot = end
        }
        guard device.plant.hasCounter else {
            let rows = windows.map {
                Row(device: device.id, window: $0, wattHours: mistyped(truth(device, $0)))
            }
            return Sheet(device: device, rows: rows)
        }
        // One file never mixes the counters of two meters.
        let meter = device.meter(at: windows[0].lowerBound)
        let start = windows[0].lowerBound
        var counters = [start: meter.reported[start] ?? meter.counter(at: start, seed: seed)]
        for window in windows where device.meter(at: window.upperBound - 1) === meter {
            counters[window.upperBound] = mistypedCounter(meter, window)
        }
        return counters.count > 1 ? sheet(device, counters: counters) : nil
    }

    private func mistypedCounter(_ meter: Meter, _ window: Window) -> Int {
        meter.counter(at: window.lowerBound, seed: seed)
            + mistyped(meter.energy(in: window, seed: seed))
    }

    private func sheet(_ device: Device, counters: [Date: Int]) -> Sheet {
        let values = counters.sorted { $0.key < $1.key }
        let rows = zip(values, values.dropFirst()).map {
            Row(device: device.id, window: $0.key..<$1.key, wattHours: $1.value - $0.value)
        }
        return Sheet(device: device, rows: rows, counters: counters)
    }

    /// New values for a reading, and sometimes for the next one among `readings`.
    func correction(of reading: Reading, among readings: [Reading]) -> Sheet? {
        guard let device = device(reading.device) else { return nil }
        let meter = device.meter(at: reading.start)
        let next = self.readings(of: device).first {
            $0.start == reading.end && device.meter(at: $0.start) === meter
        }
        guard device.plant.hasCounter else {
            let more = next.flatMap { readings.contains($0) && oneIn(2) ? $0 : nil }
            let rows = [reading, more].compactMap(\.self).map { old in
                var value = mistyped(truth(device, old.stated.window))
                if value == old.wattHours { value = max(value - 1 - below(30_000), 0) }
                return Row(device: device.id, window: old.stated.window, wattHours: value)
            }
            return Sheet(device: device, rows: rows)
        }
        // A counter belongs to the windows on both sides of it.
        guard next.map(readings.contains) ?? true else { return nil }
        var counters = [reading.end: mistypedCounter(meter, reading.stated.window)]
        if counters[reading.end] == meter.reported[reading.end] { counters[reading.end]? -= 7_300 }
        for time in [reading.start, next?.end].compactMap(\.self) {
            counters[time] = meter.reported[time]
        }
        return sheet(device, counters: counters)
    }

    // MARK: Imports

    /// Imports a file, and checks that exactly its rows were recorded, once.
    @discardableResult
    func deliver(_ sheet: Sheet, _ options: String, _ delivery: Delivery) throws -> Bool {
        let owner = sheet.device.owner
        var line = "readings submit @reads.csv \(options)"
        if !options.contains("--defer") { line += " --declared" }
        if !sheet.counters.isEmpty { line += " --kind aggregate --unit Wh" }
        try write("reads.csv", sheet.table)
        let before = seen
        let isOwed =
            options == "--replace" && sheet.rows.allSatisfy { canBeReplaced(by: $0, in: seen) }
        if delivery == .interrupted { try interrupt(line, as: owner) }
        let outcome = try sign(line, as: owner)
        try check(after: outcome)
        askedAsDeclared.formUnion(before.logSize..<max(before.logSize, seen.logSize))
        checkImport(of: sheet, since: before, outcome)
        require(
            outcome.isAccepted || !isOwed, .recovery,
            "a reading cannot be replaced although its D-RECs are with its owner")
        if delivery == .repeated, outcome.isAccepted { try checkRepetition(sign(line, as: owner)) }
        return before.readings != seen.readings
    }

    func checkRepetition(_ outcome: Outcome) throws {
        let once = try check(after: outcome)
        require(
            once.readings == seen.readings && once.lots == seen.lots, .noHarm,
            "a repeated import changed the ledger")
    }

    /// Whether a row lowers a minted reading whose D-RECs are unspent, its owner's and unnumbered.
    func canBeReplaced(by row: Row, in seen: Observation) -> Bool {
        guard let old = seen.readings.first(where: row.overlaps(reading:)), !seen.isAttested(old),
            old.stated.window == row.window, (0..<old.wattHours).contains(row.wattHours),
            let owner = device(row.device)?.owner, !suspended.contains(owner),
            !suspendedDevices.contains(row.device), !seen.isRestricted(owner),
            !seen.recalls.contains(where: { $0.producer == owner && $0.status == "open" })
        else { return false }
        let touched = seen.places.filter { $0.reading == old.id }.map(\.touched)
        guard touched.subtracting(seen.recalled) == touched else { return false }
        let lots = seen.lots.filter { touched.contains(where: $0.range.overlaps) }
        return !lots.isEmpty && lots.allSatisfy { $0.owner == owner && $0.status == "active" }
    }

    func checkImport(of sheet: Sheet, since before: Observation, _ outcome: Outcome) {
        let (old, new) = (before.readings.map(\.stated), seen.readings.map(\.stated))
        let recorded = sheet.rows.filter(new.contains)
        let lost = old.filter { !new.contains($0) && !recorded.contains(where: $0.overlaps) }
        require(
            lost.isEmpty, .noHarm, "an import dropped readings that it did not replace", "\(lost)")
        // An owner who is told that energy was left out can send it again.
        let mentioned = sheet.rows.filter {
            outcome.text.contains("\($0.window.lowerBound.ISO8601Format()) are not recorded")
        }
        let unmentioned = sheet.rows.filter { !recorded.contains($0) && !mentioned.contains($0) }
        require(
            !outcome.isAccepted || unmentioned.isEmpty, .noHarm,
            "an accepted import did not record its rows")
        require(
            old != new || before.lots == seen.lots, .noHarm,
            "an import that recorded nothing changed D-RECs")
        for row in new where !old.contains(row) {
            require(
                row.wattHours == statedEnergy(in: row.window, by: sheet, outcome), .backing,
                "a reading has other energy than its owner stated", "\(row)")
            let meter = sheet.device.meter(at: row.window.lowerBound)
            for time in [row.window.lowerBound, row.window.upperBound] {
                meter.reported[time] = sheet.counters[time] ?? meter.reported[time]
            }
        }
        // The counter after energy that was left out is the one that later files count from.
        for end in mentioned.map(\.window.upperBound) {
            sheet.device.meter(at: end - 1).reported[end] = sheet.counters[end]
        }
        for end in unmentioned.map(\.window.upperBound) {
            sheet.device.meter(at: end - 1).refused[end] = sheet.counters[end]
        }
        // The first counter of a file may have become the baseline, whatever became of the others.
        if let first = sheet.counters.min(by: { $0.key < $1.key }), seen.logSize > before.logSize {
            sheet.device.meter(at: first.key).reported[first.key] = first.value
        }
        for reading in before.readings.filter(before.isAttested) {
            guard let row = recorded.first(where: { $0.overlaps(reading: reading) }) else {
                continue
            }
            correctedAway += max(reading.wattHours - row.wattHours, 0)
        }
        checkNeighbours(since: before)
    }

    /// If the sheet's counter at the start was refused, the one that was reported before counts.
    private func statedEnergy(in window: Window, by sheet: Sheet, _ outcome: Outcome) -> Int? {
        guard !sheet.counters.isEmpty else {
            return sheet.rows.first { $0.window == window }?.wattHours
        }
        let meter = sheet.device.meter(at: window.lowerBound)
        guard meter === sheet.device.meter(at: window.upperBound - 1) else { return nil }
        let counters = meter.reported.merging(sheet.counters) { $1 }
        guard let end = counters[window.upperBound] else { return nil }
        let isStartRefused = sheet.rows.contains {
            $0.window.upperBound == window.lowerBound && !seen.readings.map(\.stated).contains($0)
        }
        // A counter that continues from a jump counts from it, also in a later file.
        guard let start = counters[window.lowerBound] ?? meter.refused[window.lowerBound] else {
            return nil
        }
        // A sold plant's successor takes the counter at the sale as its first, without a reading.
        let line = "line \(sheet.counters.keys.count { $0 < window.lowerBound } + 2)  "
        let earlier =
            isStartRefused && !outcome.text.contains(line) ? meter.reported[window.lowerBound] : nil
        return end - (earlier ?? start)
    }

    /// Checks that readings which stayed lost less than 1 kWh at each end of a removed run.
    private func checkNeighbours(since before: Observation) {
        var (loss, runs) = (0, 0)
        for old in before.readings {
            guard let new = seen.readings.first(where: { $0.stated == old.stated }) else {
                runs += max(before.places.count { $0.reading == old.id }, 1)
                continue
            }
            loss += max(before.backing[old.id, default: 0] - seen.backing[new.id, default: 0], 0)
        }
        require(
            loss <= runs * 2 * 999, .noHarm, "a correction cost other readings their D-RECs",
            "\(loss) Wh for \(runs) runs")
    }
}

extension Row {
    fileprivate func overlaps(reading: Reading) -> Bool { overlaps(reading.stated) }
}
