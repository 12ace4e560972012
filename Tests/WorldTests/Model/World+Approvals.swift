import Foundation

/// Auditors visit plants and approve them, and the initiative starts to require that.
extension World {
    /// The Wh that an owner gets issued without an approval. It is a few readings of a small plant.
    private static let allowance = 3_000_000

    private static let sponsorAllowance = 4_000_000
    /// More than all real plants have.
    private static let reviewerKilowatts = 700

    private struct Pool: Decodable {
        let grade: String
        let series: [Project.Series]
    }

    private struct DeviceState: Decodable {
        let waitingWattHours: Int?
    }

    func requireApprovals() throws -> Bool {
        guard approvalsEntry == nil else { return false }
        let terms = """
            --approvals-from 1 --account-allowance-wh \(Self.allowance) --sponsor-allowance-wh \
            \(Self.sponsorAllowance) --reviewer-watts \(Self.reviewerKilowatts * 1_000)
            """
        return try run("parameters set \(terms)", as: Cast.initiative) {
            awaitParameters()
            approvalsEntry = try logSize()
        }
    }

    /// The plants that an honest auditor finds on a visit.
    private var approvable: [Device] {
        devices.filter { $0.closed == nil && !$0.isAttested && !$0.isInvented }
    }

    func approveDevice() throws -> Bool {
        guard let device = pick(approvable),
            let auditor = pick(Cast.auditors), let time = pick(pastReadingTimes(of: device))
        else { return false }
        return try approve(
            device, from: oneIn(2) ? time : device.plant.readingTimes[0], by: auditor)
    }

    /// The owner also asks an auditor whom it has brought in itself.
    func approve(_ device: Device, from time: Date, by auditor: String, checksMeter: Bool = false)
        throws -> Bool
    {
        let papers = "--subject Plant --note Invoice --devices \(device.id) --json"
        var number = ""
        let isSent = try run(
            "document send --to \(auditor);\(Cast.ownAuditor) \(papers)", as: device.owner
        ) { number = lastOutcome.text.firstMatch(of: /"number":(\d+)/).map { "\($0.1)" } ?? "" }
        guard isSent else { return false }
        let line =
            "review approve \(number) --from \(time.dayText)" + (checksMeter ? " --meters yes" : "")
        if device.owner == Cast.owner, oneIn(4) {
            let isAccepted = try run(line, as: Cast.ownAuditor)
            require(!isAccepted, .evidence, "an owner's own auditor approved its plant")
        }
        let known = device.approvedFrom
        device.approvedFrom = min(known, time.startOfDay)
        let logSize = seen.logSize
        if oneIn(3) { try interrupt(line, as: auditor) }
        guard try run(line, as: auditor) else {
            if seen.logSize == logSize { device.approvedFrom = known }
            // After a recall, the owner must turn to another reviewer.
            guard auditor == Cast.auditors[1], seen.recalls.contains(where: \.isInForce) else {
                return false
            }
            return try approve(device, from: time, by: Cast.operators[1], checksMeter: checksMeter)
        }
        if checksMeter { device.meterChecked = now }
        let account = "\(auditor) in \(today.dayText.prefix(4))"
        // An approval that is only repeated after New Year vouches for no further capacity.
        let isRepeated = approvedKilowatts.contains {
            $0.key.hasPrefix("\(auditor) ") && $0.value[device.id] != nil
        }
        if !isRepeated {
            approvedKilowatts[account, default: [:]][device.id] = device.plant.kilowatts
        }
        require(
            approvedKilowatts[account, default: [:]].values.reduce(0, +) <= Self.reviewerKilowatts
                || approvalsEntry == nil || !device.isInvented, .evidence,
            "a bribed reviewer approved more than its limit", account)
        try checkNothingWaits(of: device, from: time.startOfDay)
        try checkGrades()
        return true
    }

    /// Every plant gets its visit in the end, and then all its recorded energy is issued.
    func approveAllDevices() throws {
        guard approvalsEntry != nil else { return try checkGrades() }
        for device in approvable {
            let first = device.plant.readingTimes[0] - 60 * .day
            let isApproved = try approve(device, from: first, by: Cast.auditors[1])
            require(isApproved, .recovery, "an honest plant cannot be approved", device.id)
        }
    }

    private func checkNothingWaits(of device: Device, from day: Date) throws {
        guard !suspendedDevices.contains(device.id), !suspended.contains(device.owner),
            try !isPaused(device)
        else {
            return
        }
        let waiting = (try get("/v1/devices/\(device.id)") as DeviceState).waitingWattHours ?? 0
        let mayWait = readings(of: device).filter { $0.start < day }
            .reduce(0) { $0 + $1.wattHours }
        require(
            waiting <= mayWait, .evidence, "approved energy still waits",
            "\(device.id): \(waiting) Wh")
    }

    func gradesBySeries() throws -> [String: String] {
        var grades: [String: String] = [:]
        for pool in try list("/v1/projects") as [Pool] {
            for series in pool.series { grades[series.id] = pool.grade }
        }
        return grades
    }

    func checkGrades() throws {
        let grades = try gradesBySeries()
        var declared: [String: Int] = [:]
        for place in seen.places {
            guard let reading = seen.readings.first(where: { $0.id == place.reading }),
                let device = device(reading.device)
            else { continue }
            let grade = grades[place.series]
            let isAsStated =
                switch grade {
                case "attested": seen.isAttested(reading)
                case "signed": device.signedRows.contains(reading.stated)
                // An auditor means the plant's own day, which begins earlier east of UTC.
                case "reviewed": reading.start + max(device.plant.offset, 0) >= device.approvedFrom
                default: grade == "declared"
                }
            require(
                isAsStated, .evidence, "energy has a grade that nobody vouched for",
                "\(reading.stated) is \(grade ?? "without a pool")")
            if grade == "declared", reading.entry >= approvalsEntry ?? .max {
                require(
                    askedAsDeclared.contains(reading.entry), .evidence,
                    "energy became declared although its owner did not ask", "\(reading.stated)")
                declared[device.owner, default: 0] += place.wattHours.count
            }
        }
        require(
            declared.values.allSatisfy { $0 <= Self.allowance }, .evidence,
            "an owner's word alone gave more than the allowance", "\(declared)")
        let years = today.dayText.prefix(4) == Story.hindsight.dayText.prefix(4) ? 1 : 2
        require(
            shells.compactMap { declared[$0] }.reduce(0, +) <= years * Self.sponsorAllowance,
            .evidence, "shell accounts got more than their sponsor's allowance", "\(declared)")
        for device in devices where !device.isAttested {
            let waiting = (try get("/v1/devices/\(device.id)") as DeviceState).waitingWattHours ?? 0
            let unissued = readings(of: device).map {
                $0.wattHours - seen.backing[$0.id, default: 0]
            }
            require(
                waiting <= unissued.reduce(0, +), .evidence,
                "energy waits although it is issued or withdrawn", "\(device.id): \(waiting) Wh")
        }
    }
}
