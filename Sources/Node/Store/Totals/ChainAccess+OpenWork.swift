import Ledger
import LedgerSchema
import Primitives
import Wire

/// Counts of open work.
extension ChainAccess {
    /// The work on an account's own readings and devices.
    func ownWork(of account: AccountID, at time: Timestamp) throws -> [OpenWork: UInt64] {
        let count = try counters(of: account)
        return [
            .heldReviews: count(.heldReviews), .releasedReviews: count(.releasedReviews),
            .waitingReadings: count(.waitingReadings),
            .rejectedReviews: try rejectedReviews(of: account),
            .openVerifications: count(.openVerifications),
            .attestedVerifications: count(.attestedVerifications),
            .frozenVerifications: count(.frozenVerifications),
            .reservationsToAnswer: try unansweredReservations(of: account, at: time),
        ].merging(try salesWork(of: account, at: time), uniquingKeysWith: +)
            .merging(try recallWork(of: account, at: time), uniquingKeysWith: +)
    }

    /// The work that an account does for others, by its kind.
    func duties(of id: AccountID) throws -> [OpenWork: UInt64] {
        guard let kind = try account(id)?.kind else { return [:] }
        var work = try kind == .registry ? registryWork(of: id) : [:]
        let network = try counters(of: AccountID(AccountSums.network))
        if kind.mayReview {
            work[.reviewsToDecide] = network(.heldReviews)
            work[.papersToReview] = try papersToReview(by: id)
        }
        if id == .initiative { work[.pendingAccounts] = network(.pendingAccounts) }
        if kind.attests != nil {
            let own = try counters(of: id)
            let pending =
                network(.openVerifications) + network(.attestedVerifications)
                + network(.frozenVerifications)
            work[.verificationsToAttest] = pending - min(pending, own(.pendingAttestations))
            work[.attestationsGiven] = own(.attestations)
        }
        return work
    }

    private func counters(of account: AccountID) throws -> (WorkCounter) -> UInt64 {
        let rows = try sums(.work, of: account)
        return { counter in rows.first { $0.key == counter.rawValue }?.value ?? 0 }
    }

    private func rejectedReviews(of account: AccountID) throws -> UInt64 {
        let freed = UInt64(ProtoReviewStatus.freed.rawValue)
        let runs = [
            try run(.reviewOwner, account.rawValue, descending: true),
            try run(.reviewStatus, freed, descending: true),
        ]
        guard try !items(in: runs, limit: 1).isEmpty else { return 0 }
        let sent = try entries(.submitReads, of: account, after: 0, limit: 1).first
        let reviews = try entries(.reviewEvidence, of: account, after: sent?.index.rawValue ?? 0)
        return UInt64(
            reviews.count {
                $0.body.reviewEvidence.verdict == .free && $0.body.account != account.rawValue
            })
    }

    // MARK: Reservations

    private func unansweredReservations(of owner: AccountID, at time: Timestamp) throws -> UInt64 {
        let requests = try items(in: [run(.reservationOwner, owner.rawValue, descending: true)])
        let count = try requests.count { entry in
            let key = StateKey.reservation(LogIndex(entry))
            guard let value = try message(ProtoReservationValue.self, for: key),
                value.takesAnswers(at: time), !value.isWhole
            else { return false }
            // The state does not record that an owner declined; only the history does.
            let answer = try entries(.answerReservation, of: owner, after: entry).first {
                $0.body.answerReservation.reservation == entry && $0.body.account == owner.rawValue
            }
            guard let answer else { return try canGive(value.devices, to: value, owner) }
            return try entries(
                .changeReservation, of: AccountID(value.buyer), after: answer.index.rawValue
            ).map(\.body.changeReservation).contains {
                try $0.reservation == entry && canGive(DeviceRanges(kept: $0.add), to: value, owner)
            }
        }
        return UInt64(count)
    }

    /// Whether the owner has one of these devices that is still requested and not yet given.
    private func canGive(
        _ devices: DeviceRanges, to reservation: ProtoReservationValue, _ owner: AccountID
    ) throws -> Bool {
        let (owned, requested) = (try run(.deviceAfter, of: owner.rawValue), reservation.devices)
        for range in devices.runs {
            var next = range.lowerBound
            while let number = try owned.seek(next), number <= range.upperBound {
                let device = DeviceID(number)
                if requested.contains(device), try assignment(of: device, to: reservation) == nil {
                    return true
                }
                next = number + 1
            }
        }
        return false
    }

    // MARK: Registries

    /// Takes one pass over the runs of registry certificates.
    private func registryWork(of registrar: AccountID) throws -> [OpenWork: UInt64] {
        let (numbers, end) = (
            try programmes(of: registrar), StateKey(.certificate, .max, .max, .max)
        )
        var work: [OpenWork: UInt64] = [:]
        var next = StateKey(.certificate)
        while !numbers.isEmpty, let run = try certificate(from: next, upTo: end) {
            next = .certificate(run.series, first: run.value.last + 1)
            if let (kind, count) = try openWork(on: run, in: numbers) {
                work[kind, default: 0] += count
            }
        }
        return work
    }

    func programmes(of registrar: AccountID) throws -> Set<UInt64> {
        Set(
            try programmes().filter { $0.value.registrars.contains(registrar.rawValue) }.map(
                \.number))
    }

    /// The work that a run leaves for a registrar of these programmes; nil if there is none.
    func openWork(
        on run: CertificateRecord, in programmes: Set<UInt64>
    ) throws -> (kind: OpenWork, count: UInt64)? {
        guard programmes.contains(run.value.programme), run.retired == nil else { return nil }
        guard run.value.issued != 0 else { return (.registryRequests, 1) }
        guard let range = DRECRange(run.range) else { return nil }
        let spent = try lots(meeting: range).filter(\.status.isSpent)
            .reduce(0) { $0 + ($1.range.intersection(range)?.count ?? 0) }
        return spent == 0 ? nil : (.certificatesToRetire, spent / WattHours.drecsPerEAC)
    }

    // MARK: Indexes

    /// The entries of one kind in an account's history, the latest first.
    func entries(
        _ action: ActionName, of account: AccountID, after first: UInt64, limit: Int = .max
    ) throws -> [TransactionRecord] {
        let runs = [
            try run(.action, action.rawValue, descending: true),
            try run(.accountEntryBefore, of: account.rawValue), ItemRun { $0 > first ? $0 : nil },
        ]
        return try items(in: runs, limit: limit).compactMap { try transaction(at: LogIndex($0)) }
    }

    /// The items that all of these descending runs have.
    func items(in runs: [ItemRun], limit: Int = .max) throws -> [UInt64] {
        var search = ListSearch(runs: runs, isDescending: true, steps: ListSteps(.max))
        return try search.page(behind: nil, limit: limit) { $0 }.items
    }
}
