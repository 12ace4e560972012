import Foundation
import Primitives
import Wire

/// Energy that is promised before it is generated: buyers ask for devices, owners give them (L14,
/// L17).
extension BlockExecution {
    mutating func reserve(_ terms: ProtoReserve, by id: AccountID) throws {
        try authorise(.trading, for: id)
        let devices = try DeviceRanges(
            terms.devices, "devices", limit: LedgerLimits.devicesPerReservation)
        try requireKnown(devices, "devices")
        try check(terms)
        var value = ProtoReservationValue()
        value.buyer = id.rawValue
        value.terms = terms
        set(value, for: .reservation(nextIndex))
        recordReservation(nextIndex, value)
    }

    private func requireKnown(_ devices: DeviceRanges, _ field: String) throws {
        let counters = try state.message(ProtoCountersValue.self, for: .counters)
        guard let last = devices.runs.last?.upperBound, last < counters?.nextDevice ?? 0 else {
            throw Refusal(.deviceUnknown, field)
        }
    }

    private func check(_ terms: ProtoReserve) throws {
        let now = context.time.rawValue
        func require(_ holds: Bool, _ field: String, _ detail: String) throws {
            guard holds else { throw Refusal(.reservationInvalid, field, detail) }
        }
        let most = LedgerLimits.reservedDRECs
        try require(terms.target <= most, "target", "At most \(most).")
        try require(
            terms.frequency.longestWindow != nil
                || rules.allowsAnyFrequency && terms.frequency == .unspecified,
            "frequency", "It is missing.")
        if terms.localDays { try requireRules(\.usesSolarTime, "local_days") }
        let earliest = now - min(now, context.parameters.historyLimitSeconds)
        try require(
            terms.start >= earliest, "start", "Not before \(Timestamp(earliest)).")
        try require(
            terms.lateSeconds <= LedgerLimits.lateSeconds, "late_seconds",
            "At most \(LedgerLimits.lateSeconds).")
        let latest = now + LedgerLimits.reservationSeconds
        try require(terms.start < terms.end, "end", "It must be after the start.")
        try require(
            terms.end <= min(latest, Timestamp.maximum.rawValue), "end",
            "Not after \(Timestamp(latest)).")
        try require(
            terms.end + terms.lateSeconds > now, "end", "The deadline for its readings has passed.")
        try require(
            terms.answerBy == 0 ? !terms.allOrNone : terms.answerBy > now, "answer_by",
            "In the future; it is needed where all devices are wanted.")
    }

    // MARK: Owners

    mutating func answerReservation(
        _ action: ProtoAnswerReservation, of id: AccountID
    ) throws {
        try authorise(.trading, for: id)
        if !action.declined { try requireUnrestricted(id, "account") }
        let entry = LogIndex(action.reservation)
        var reservation = try openReservation(entry)
        let answerBy = reservation.terms.answerBy
        guard answerBy == 0 || context.time.rawValue <= answerBy else {
            throw Refusal(
                .reservationOver, "reservation", "Answers were due by \(Timestamp(answerBy)).")
        }
        guard reservation.buyer != id.rawValue else {
            throw Refusal(.recipientInvalid, "reservation", "\(id) already has its own energy.")
        }
        let devices = try DeviceRanges(
            action.devices, "devices", limit: UInt64(LedgerLimits.devicesPerTransaction))
        let asked = reservation.devices
        var projects: [String: PoolID] = [:]
        for device in devices.devices {
            guard asked.contains(device) else {
                throw Refusal(.deviceNotAsked, "devices", "\(device)")
            }
            let (_, value) = try requireDevice(device, of: id, "devices")
            guard !action.declined else { continue }
            try requireNotSuspended(device, "devices")
            try requireNotPaused([device], of: id, "devices")
            let country = value.details.country
            let project = try project(of: entry, in: country, &reservation, &projects)
            try give(device, to: project, reservation.terms)
            reservation.given += 1
        }
        if !action.declined { set(reservation, for: .reservation(entry)) }
        recordReservation(entry, reservation, declined: action.declined ? devices.count : 0)
    }

    /// The device's energy of the reservation's time goes to its project.
    private mutating func give(
        _ device: DeviceID, to project: PoolID, _ terms: ProtoReserve
    ) throws {
        var baseline = try state.baseline(of: device)
        if baseline.assignedUntil > 0 {
            try makeRoom(on: device, from: terms.start, until: terms.end)
            if let other = try attestedAssignment(of: device, before: terms.end),
                other.end > terms.start
            {
                throw Refusal(.deviceAssigned, "devices", "\(device), by \(other.project).")
            }
        }
        var assignment = ProtoAssignmentValue()
        assignment.project = project.rawValue
        assignment.end = terms.end
        set(assignment, for: .assignment(device, start: terms.start))
        baseline.assignedUntil = max(baseline.assignedUntil, terms.end)
        set(baseline, for: .baseline(device))
    }

    /// Deletes assignments of reservations that hold their devices no longer.
    ///
    /// - Throws: a refusal where another one has the device in the same time.
    mutating func makeRoom(
        on device: DeviceID, from start: UInt64, until end: UInt64
    ) throws {
        for assignment in try state.assignments(of: device) {
            guard let other = try reservation(assignment.reservation) else { continue }
            let isApart = assignment.end <= start || end <= assignment.start
            if rules.keepsPastAssignments, isApart, other.awaitsMints(at: context.time) { continue }
            guard other.holdsDevices(at: context.time, rules: rules) else {
                state.set(nil, for: .assignment(device, start: assignment.start))
                continue
            }
            guard isApart else {
                throw Refusal(
                    .deviceReserved, "devices",
                    "\(device) from \(Timestamp(assignment.start)) to "
                        + "\(Timestamp(assignment.end)), by entry \(assignment.reservation).")
            }
        }
    }

    /// A reservation has a project in each country of its devices, which belongs to the buyer.
    private mutating func project(
        of entry: LogIndex, in country: String, _ reservation: inout ProtoReservationValue,
        _ known: inout [String: PoolID]
    ) throws -> PoolID {
        if let project = known[country] { return project }
        for number in reservation.projects {
            let project = PoolID(number)
            let value = try state.message(ProtoProjectValue.self, for: .project(project))
            if let value, value.grade == .unspecified { known[value.country] = project }
        }
        if let project = known[country] { return project }
        let project = try createProject(
            of: AccountID(reservation.buyer), in: country, kind: .reservation, for: entry)
        reservation.projects.append(project.rawValue)
        known[country] = project
        return project
    }

    // MARK: The buyer

    mutating func changeReservation(
        _ action: ProtoChangeReservation, of id: AccountID
    ) throws {
        let isArbiter: Bool = try mayArbitrate(action, by: id)
        if isArbiter { try requireInitiative(id) } else { try authorise(.trading, for: id) }
        let entry = LogIndex(action.reservation)
        var reservation = try openReservation(entry)
        guard isArbiter || reservation.buyer == id.rawValue else {
            throw Refusal(
                .reservationForeign, "reservation",
                "It belongs to \(AccountID(reservation.buyer)).")
        }
        guard !action.add.isEmpty || !action.release.isEmpty || action.end > 0 else {
            throw Refusal(.alreadySo, "reservation")
        }
        var devices = reservation.devices
        if !action.add.isEmpty {
            let added = try DeviceRanges(
                action.add, "add", limit: LedgerLimits.devicesPerReservation)
            try requireKnown(added, "add")
            guard !reservation.terms.allOrNone, let all = devices.adding(added) else {
                throw Refusal(
                    .reservationInvalid, "add",
                    reservation.terms.allOrNone
                        ? "An all-or-none reservation takes no more devices."
                        : "It already asks for some of them.")
            }
            try requireNoneReleased(added, from: reservation)
            devices = all
        }
        if !action.release.isEmpty {
            let released = try DeviceRanges(
                action.release, "release", limit: UInt64(LedgerLimits.devicesPerTransaction))
            for device in released.devices {
                guard devices.contains(device) else {
                    throw Refusal(.deviceNotAsked, "release", "\(device)")
                }
                // Before rules 4 one device can be released several times.
                if try release(device, from: reservation), reservation.given > 0 {
                    reservation.given -= 1
                }
            }
            devices = devices.removing(released)
        }
        guard devices.count > 0, devices.count <= LedgerLimits.devicesPerReservation,
            devices.runs.count <= LedgerLimits.deviceRuns
        else { throw Refusal(.countInvalid, "release", "Some devices must be left.") }
        reservation.terms.devices = devices.messages
        if action.end > 0 { try end(&reservation, at: action.end) }
        set(reservation, for: .reservation(entry))
        recordReservation(entry, reservation)
    }

    /// The initiative frees devices from a buyer who stopped paying, unless it is a party (L17).
    /// It owns no devices, so it can be a party only as the buyer.
    private func mayArbitrate(_ action: ProtoChangeReservation, by id: AccountID) throws -> Bool {
        guard rules.arbitratesReservations, action.add.isEmpty, try mayGovern(id),
            let reservation = try reservation(LogIndex(action.reservation))
        else { return false }
        return reservation.buyer != id.rawValue
    }

    /// What was generated before stays due, so the time that is over is not taken back.
    private func end(_ reservation: inout ProtoReservationValue, at time: UInt64) throws {
        let hasEnded = rules.endsReservationsOnce && context.time.rawValue >= reservation.terms.end
        guard time < reservation.terms.end, !hasEnded else {
            throw Refusal(
                .reservationInvalid, "end", "It ends \(Timestamp(reservation.terms.end)).")
        }
        reservation.terms.end = max(time, context.time.rawValue, reservation.terms.start)
    }

    /// A device has one assignment for a reservation, and that of a released one tells what is
    /// still due.
    private func requireNoneReleased(
        _ devices: DeviceRanges, from reservation: ProtoReservationValue
    ) throws {
        guard rules.refusesReleasedDevices else { return }
        for device in devices.devices where try state.assignment(of: device, to: reservation) != nil
        {
            throw Refusal(
                .reservationInvalid, "add", "\(device) was released: it needs a new reservation.")
        }
    }

    /// Ends a device's part now.
    ///
    /// - Returns: whether it had been given.
    private mutating func release(
        _ device: DeviceID, from reservation: ProtoReservationValue
    ) throws -> Bool {
        let key = StateKey.assignment(device, start: reservation.terms.start)
        guard var assignment = try state.assignment(of: device, to: reservation) else {
            return false
        }
        assignment.end = min(assignment.end, context.time.rawValue)
        if assignment.end > reservation.terms.start {
            set(assignment, for: key)
        } else {
            state.set(nil, for: key)
        }
        return true
    }

    // MARK: Shared

    func reservation(_ entry: LogIndex) throws -> ProtoReservationValue? {
        try state.message(ProtoReservationValue.self, for: .reservation(entry))
    }

    private func openReservation(_ entry: LogIndex) throws -> ProtoReservationValue {
        guard let value = try reservation(entry) else {
            throw Refusal(.reservationUnknown, "reservation")
        }
        guard !value.hasLapsed(at: context.time) else {
            throw Refusal(.allOrNoneLapsed, "reservation")
        }
        guard !value.isOver(at: context.time) else {
            throw Refusal(.reservationOver, "reservation")
        }
        return value
    }

    private mutating func recordReservation(
        _ entry: LogIndex, _ value: ProtoReservationValue, declined: UInt64 = 0
    ) {
        var event = ProtoReservationChanged()
        event.reservation = entry.rawValue
        event.buyer = value.buyer
        event.given = value.given
        event.declined = declined
        record(.reservationChanged(event))
        noteChange(of: .reservation, entry.rawValue)
    }
}
