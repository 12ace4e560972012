import Foundation
import Merkle
import Primitives
package import Wire

extension BlockExecution {
    /// Issues the rows of a submission that are deferred or wait; the reads travel again (L5, L49).
    mutating func mint(_ action: ProtoMint, of id: AccountID) throws {
        let owner: AccountID = try authoriseMint(action, by: id)
        guard let transaction else { return }
        let entry = LogIndex(action.evidence)
        var evidence: ProtoEvidenceValue = try openEvidence(action, of: owner, in: transaction)
        if !rules.gradesEnergy { try requireNoneSuspended(transaction.reads) }
        let isFirst: Bool = evidence.mintedAt == 0
        let evidenced: [ReadWindow] = transaction.reads.map { ReadWindow($0) }
        var intake: ReadIntake = ReadIntake(owner: owner, network: context.network)
        let spends: Bool = try spendsAllowance(isRequested: action.usesAllowance)
        let grades: RowGrades = try grade(
            evidenced, waited: isFirst ? nil : RowMarks(evidence.waiting), .byMint,
            spendsAllowance: spends && action.owner == 0, intake: &intake)
        if grades.placed.isEmpty, !grades.waiting.isEmpty {
            if let refusal = grades.suspension { throw refusal }
            // The owner's first mint ends the deferral, so that an approval issues the rows.
            guard isFirst, action.owner == 0 else { throw Refusal(.approvalMissing, "evidence") }
        }
        write(intake)
        if isFirst {
            evidence.mintedAt = indexAfter
        } else {
            var later: ProtoLaterMint = ProtoLaterMint()
            later.entry = nextIndex.rawValue
            later.rows = grades.placed.runs
            evidence.laterMints.append(later)
        }
        evidence.waiting = grades.waiting.data
        evidence.waitingWattHours = grades.waitingWattHours
        set(evidence, for: .evidence(entry))
        if isFirst, rules.learnsFromReleasedReadings, evidence.review == .released {
            try learn(from: evidenced, owner: owner)
        }
        try place(
            evidenced, grades, owner: owner, evidence: entry,
            submitted: evidence.time > 0 ? Timestamp(evidence.time) : context.time, intake: nil)
    }

    /// - Returns: the owner of the readings.
    private mutating func authoriseMint(_ action: ProtoMint, by id: AccountID) throws -> AccountID {
        guard action.owner > 0 else {
            try authorise(.metering, for: id)
            return id
        }
        try requireRules(\.letsOthersMint, "owner")
        try authoriseAny(id)
        _ = try requireActiveAccount(AccountID(action.owner), "owner")
        return AccountID(action.owner)
    }

    private func openEvidence(
        _ action: ProtoMint, of owner: AccountID, in transaction: Transaction
    ) throws -> ProtoEvidenceValue {
        let key: StateKey = .evidence(LogIndex(action.evidence))
        guard let evidence = try state.message(ProtoEvidenceValue.self, for: key),
            evidence.account == owner.rawValue
        else { throw Refusal(.evidenceUnknown, "evidence") }
        guard evidence.review != .held else { throw Refusal(.evidenceHeld, "evidence") }
        guard evidence.review != .freed else { throw Refusal(.evidenceUnknown, "evidence") }
        guard evidence.mintedAt == 0 || !evidence.waiting.isEmpty else {
            throw Refusal(.evidenceMinted, "evidence")
        }
        guard action.owner == 0 || evidence.isOpenToOthers else {
            throw Refusal(.notAuthorised, "owner", "Only \(owner) can issue these readings.")
        }
        guard evidence.readsRoot == transaction.body.readsRoot,
            evidence.count == transaction.body.readsCount
        else { throw Refusal(.readsNotBound, "reads_root") }
        return evidence
    }

    /// Appends windows' energy to their series' axes in row order and creates one lot for the
    /// D-RECs that each series completed (L5).
    ///
    /// - Parameters:
    ///   - submitted: when the readings came.
    ///   - intake: knows the devices where they were loaded for this submission.
    mutating func place(
        _ windows: [ReadWindow], _ grades: RowGrades, owner: AccountID, evidence: LogIndex?,
        submitted: Timestamp, intake: ReadIntake?
    ) throws {
        var book = EnergyBook(owner: owner, submitted: submitted)
        var projects = DefaultProjects()
        var latest: (device: DeviceID, project: PoolID, assignments: [Assignment])?
        let vintages = try vintages(of: windows, skipping: grades.unplaced)
        placements.reserveCapacity(windows.count)
        for (row, window) in windows.enumerated()
        where window.energy > .zero && !grades.unplaced.contains(row) {
            if latest?.device != window.device {
                latest = (
                    window.device,
                    try project(of: window.device, owner: owner, intake, known: &projects),
                    try isAssigned(window.device, intake)
                        ? state.assignments(of: window.device) : []
                )
            }
            guard let device = latest else { continue }
            let assignments = try localized(device.assignments, for: window)
            book.grade = grades[row]
            book.facility = grades.facility(of: row)
            try window.forEachYear(wholeIn: vintages[row]) { part in
                guard assignments.isEmpty else {
                    return try divide(
                        part, of: row, lasting: window.end.rawValue - window.start.rawValue,
                        own: device.project, assignments, &book)
                }
                let own = try pool(like: device.project, &book)
                try turn(to: SeriesID(project: own, vintage: part.vintage), &book, reservedBy: nil)
                try append(
                    part.energy, of: row, from: Timestamp(part.start), to: Timestamp(part.end),
                    &book)
                book.routes.note(own == device.project ? nil : own, row: row, from: part.start)
            }
        }
        var event = ProtoEnergyPlaced()
        event.placementsRoot = Data(placementsRoot.bytes)
        event.placementsCount = UInt32(truncatingIfNeeded: placements.count)
        event.evidence = evidence.map { $0.rawValue + 1 } ?? 0
        event.vintages = vintages.runs
        event.waiting = grades.waiting.runs
        event.waitingWattHours = grades.waitingWattHours
        for (series, axis) in book.grown { event.issues.append(issue(axis, series)) }
        record(.energyPlaced(event))
        for (entry, open) in book.reservations.sorted(by: { $0.key < $1.key })
        where open.isChanged {
            set(open.value, for: .reservation(entry))
        }
        keepIntake(
            of: windows, placed: event.issues, routes: book.routes, vintages: vintages,
            owner: owner, unplaced: grades.unplaced, submission: evidence ?? nextIndex)
    }

    /// Whether a device was ever reserved.
    private func isAssigned(_ device: DeviceID, _ intake: ReadIntake?) throws -> Bool {
        if let intake { return intake.assignedUntil(device) > 0 }
        return try state.baseline(of: device).assignedUntil > 0
    }

    /// Makes a series the current one of the book.
    mutating func turn(
        to series: SeriesID, _ book: inout EnergyBook, reservedBy entry: LogIndex?
    ) throws {
        guard book.series != series, !book.turn(to: series) else { return }
        let buyer = entry.flatMap { book.reservations[$0]?.value.buyer }
        book.axis = AxisGrowth(
            try state.series(series), owner: buyer.map { AccountID($0) } ?? book.owner,
            reservation: entry)
    }

    /// Appends energy at the end of the axis in hand.
    mutating func append(
        _ energy: UInt64, of row: Int, from: Timestamp, to: Timestamp, _ book: inout EnergyBook
    ) throws {
        guard let series = book.series, let offset = book.axis?.issued else { return }
        let (end, overflow) = offset.addingReportingOverflow(energy)
        guard !overflow else { throw Refusal(.overflow, "reads[\(row)]") }
        book.axis?.issued = end
        placements.append(
            Placement(
                series: series, offset: offset, length: energy,
                readIndex: UInt32(truncatingIfNeeded: row), start: from, end: to))
    }

    var placementsRoot: Digest { Placement.root(of: placements) }

    /// A series while energy is appended to it.
    struct AxisGrowth {
        let value: ProtoSeriesValue
        /// Where the axis ended before, in Wh.
        let offset: UInt64
        /// Where it ends now, in Wh.
        var issued: UInt64
        /// The reservation that its energy is for.
        let reservation: LogIndex?

        init(_ value: ProtoSeriesValue?, owner: AccountID, reservation: LogIndex? = nil) {
            self.reservation = reservation
            var series = value ?? ProtoSeriesValue()
            if value == nil { series.owner = owner.rawValue }
            self.value = series
            offset = series.issuedWattHours
            issued = offset
        }
    }

    /// Writes a grown series, its segment and, where D-RECs were completed, their lot.
    ///
    /// - Parameter recipient: gets the lot instead of the series' owner.
    mutating func issue(
        _ axis: AxisGrowth, _ series: SeriesID, to recipient: AccountID? = nil
    ) -> ProtoSeriesIssue {
        var value = axis.value
        value.issuedWattHours = axis.issued
        var issue = ProtoSeriesIssue()
        issue.project = series.project.rawValue
        issue.vintage = series.vintage
        issue.offset = axis.offset
        issue.length = value.issuedWattHours - axis.offset
        issue.owner = recipient?.rawValue ?? value.owner
        issue.reservation = axis.reservation.map { $0.rawValue + 1 } ?? 0
        let before = axis.offset / WattHours.perDREC
        let after = value.issuedWattHours / WattHours.perDREC
        if after > before {
            issue.first = before + 1
            issue.last = after
            var lot = ProtoLotValue()
            lot.last = after
            lot.owner = issue.owner
            lot.status = .active
            lot.entry = nextIndex.rawValue
            set(lot, for: .lot(series, first: DRECSerial(before + 1)))
            value.active += after - before
        }
        var segment = ProtoSegmentValue()
        segment.length = issue.length
        segment.entry = nextIndex.rawValue
        set(segment, for: .segment(series, offset: axis.offset))
        set(value, for: .series(series))
        return issue
    }

    /// What was looked up about one owner's devices.
    struct DefaultProjects {
        fileprivate var countries: [DeviceID: String] = [:]
        fileprivate var projects: [String: PoolID] = [:]
    }

    /// The default project of the owner in the device's country.
    func project(
        of device: DeviceID, owner: AccountID, _ intake: ReadIntake?,
        known: inout DefaultProjects
    ) throws -> PoolID {
        var name = intake?.country(of: device) ?? known.countries[device]
        if name == nil {
            name = try state.lastRevision(of: device)?.value.details.country
            known.countries[device] = name
        }
        guard let name else { throw Refusal(.deviceUnknown, "device") }
        if let project = known.projects[name] { return project }
        let key = StateKey.defaultProject(of: owner, in: try country(name, "country"))
        guard let reference = try state.message(ProtoReferenceValue.self, for: key) else {
            throw Refusal(.deviceForeign, "device")
        }
        known.projects[name] = PoolID(reference.number)
        return PoolID(reference.number)
    }
}

extension ProtoEvidenceValue {
    /// Whether any account may issue it: rows wait, or a reviewer has released them. What the owner
    /// deferred by choice is the owner's to issue.
    package var isOpenToOthers: Bool {
        shared && (mintedAt > 0 ? !waiting.isEmpty : review == .released)
    }
}
