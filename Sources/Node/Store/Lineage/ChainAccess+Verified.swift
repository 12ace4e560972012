import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Energy that attestors vouch for, and certificates that registries have issued for it.
extension ChainAccess {
    /// Brings the evidence that stands forward by one entry.
    func recordStanding(of applied: AppliedTransaction) throws {
        for event in applied.receipt.events {
            switch event.event {
            case .energyFrozen(let frozen):
                for interval in frozen.intervals {
                    try run(
                        """
                        DELETE FROM standing
                        WHERE project = ? AND vintage = ? AND offset >= ? AND offset < ?
                        """,
                        [
                            Int64(interval.project), Int64(interval.vintage),
                            Int64(bitPattern: interval.offset),
                            Int64(bitPattern: interval.offset &+ interval.length),
                        ])
                }
            case .energyIssued(let issued): try record(issued, of: applied)
            default: continue
            }
        }
    }

    private func record(_ issued: ProtoEnergyIssued, of applied: AppliedTransaction) throws {
        let reads = applied.transaction.reads
        for placement in applied.placements {
            guard reads.indices.contains(Int(placement.readIndex)) else { continue }
            try run(
                "INSERT INTO standing VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                [
                    placement.series.project.sql, Int64(placement.series.vintage),
                    Int64(bitPattern: placement.offset), Int64(placement.length),
                    reads[Int(placement.readIndex)].device.sql, placement.start.sql,
                    applied.index.sql, Int64(issued.verification),
                ])
        }
    }

    /// Nil for energy that neither attestors nor registries have to do with.
    package func verifiedEnergy(
        of range: DRECRange, at time: Timestamp = Timestamp(0)
    ) throws -> VerifiedEnergy? {
        let isAttested = try isAttested(range.series)
        let reader = StandingReader(self, at: time)
        let certificates = try certificates(of: range, limit: VerifiedEnergy.limit)
            .map { try reader.assessed($0) }
        let cancellations = try cancellations(of: range, limit: VerifiedEnergy.limit + 1)
        guard isAttested || !certificates.isEmpty || !cancellations.isEmpty else { return nil }
        let rows = try db.cachedStatement(
            sql: """
                SELECT DISTINCT verification \(ChainAccess.standing) ORDER BY verification LIMIT ?5
                """)
        rows.setUncheckedArguments(ChainAccess.arguments(range) + [VerifiedEnergy.limit])
        let entries = isAttested ? try Int64.fetchAll(rows).map { LogIndex(unsigned($0)) } : []
        return VerifiedEnergy(
            isAttested: isAttested,
            verifications: try entries.compactMap { entry in
                try message(ProtoVerificationValue.self, for: .verification(entry)).map {
                    AttestedSubmission(entry: entry, value: $0)
                }
            }, frozenWattHours: try isAttested ? lackingEvidence(of: range) : 0,
            certificates: certificates,
            freezes: try isAttested ? freezes(of: range, limit: VerifiedEnergy.limit + 1) : [],
            cancellations: cancellations)
    }

    /// Wh of a range without standing evidence, also those that were given up.
    private func lackingEvidence(of range: DRECRange) throws -> UInt64 {
        let statement = try db.cachedStatement(
            sql: """
                SELECT ifnull(sum(min(offset + length, ?4) - max(offset, ?3)), 0)
                \(ChainAccess.standing)
                """)
        statement.setUncheckedArguments(ChainAccess.arguments(range))
        let stands = try Int64.fetchOne(statement) ?? 0
        return UInt64(range.energy.count) - unsigned(stands)
    }

    /// The rows of `standing` that touch some energy; they do not overlap.
    static let standing: String = """
        FROM standing WHERE project = ?1 AND vintage = ?2 AND offset + length > ?3 AND offset < ?4
        AND offset >= ifnull((SELECT max(offset) FROM standing
            WHERE project = ?1 AND vintage = ?2 AND offset <= ?3), 0)
        """

    static func arguments(_ range: DRECRange) -> StatementArguments {
        arguments(range.series, range.energy)
    }

    static func arguments(_ series: SeriesID, _ energy: Range<UInt64>) -> StatementArguments {
        [
            series.project.sql, Int64(series.vintage), Int64(bitPattern: energy.lowerBound),
            Int64(bitPattern: energy.upperBound),
        ]
    }

    /// The first runs of certificates that touch a range, ascending.
    func certificates(of range: DRECRange, limit: Int) throws -> [CertificateRecord] {
        let asked = range.touchedEACs
        var found: [CertificateRecord] = []
        var eac = asked.lowerBound
        while found.count < limit, eac <= asked.upperBound,
            let run = try certificate(
                from: .certificate(range.series, first: eac),
                upTo: .certificate(range.series, first: asked.upperBound))
        {
            found.append(run)
            eac = run.value.last + 1
        }
        return found
    }

    /// Certificates that touch a range as the state has them, by their first EAC; the last ones
    /// where there are more.
    func certificateValues(
        of range: DRECRange, limit: Int
    ) throws -> [(first: UInt64, value: ProtoCertificateValue)] {
        let asked = range.touchedEACs
        var found: [(first: UInt64, value: ProtoCertificateValue)] = []
        var eac = asked.upperBound
        while eac >= asked.lowerBound, found.count < limit,
            let leaf = try self.last(
                atOrBefore: .certificate(range.series, first: eac),
                downTo: .certificate(range.series, first: 0))
        {
            let value = try decode(ProtoCertificateValue.self, leaf.value, leaf.key)
            if value.last >= asked.lowerBound { found.append((leaf.key.word2, value)) }
            eac = leaf.key.word2 - 1
        }
        return found.reversed()
    }

    /// The run that holds an EAC, or else the next one; cut where a registry's retirement begins or
    /// ends.
    func certificate(from key: StateKey, upTo highest: StateKey) throws -> CertificateRecord? {
        var leaf = try last(atOrBefore: key, downTo: .certificate(key.series, first: 0))
        if try leaf.map({ try decode(ProtoCertificateValue.self, $0.value, $0.key).last }) ?? 0
            < max(1, key.word2)
        {
            leaf = try first(atOrAfter: key, upTo: highest)
        }
        guard let leaf else { return nil }
        let series = leaf.key.series
        let eac = max(key, leaf.key).word2
        var value = try decode(ProtoCertificateValue.self, leaf.value, leaf.key)
        var start = leaf.key.word2
        var retired: ProtoRegistryRetirementValue?
        if let before = try last(
            atOrBefore: .registryRetirement(series, first: eac),
            downTo: .registryRetirement(series, first: 0))
        {
            let retirement = try decode(ProtoRegistryRetirementValue.self, before.value, before.key)
            if retirement.last >= eac { retired = retirement }
            start = max(start, retired == nil ? retirement.last + 1 : before.key.word2)
        }
        if let retired {
            value.last = min(value.last, retired.last)
        } else if let next = try first(
            atOrAfter: .registryRetirement(series, first: eac),
            upTo: .registryRetirement(series, first: value.last))
        {
            value.last = next.key.word2 - 1
        }
        if value.issued > 0 { value.number += start - leaf.key.word2 }
        return CertificateRecord(series: series, first: start, value: value, retired: retired)
    }
}

extension AppliedTransaction {
    /// Placements at the ends of their axes: what filled a hole was there before.
    var firstPlacements: [Placement] {
        for event in receipt.events {
            guard case .energyIssued(let issued) = event.event else { continue }
            return placements.filter { placement in
                issued.issues.contains { issue in
                    issue.project == placement.series.project.rawValue
                        && issue.vintage == placement.series.vintage
                        && issue.offset <= placement.offset
                }
            }
        }
        return placements
    }
}

extension ProtoEvent {
    /// What it appended to series' axes.
    var issues: [ProtoSeriesIssue] {
        switch event {
        case .energyPlaced(let placed): placed.issues
        case .energyIssued(let issued): issued.issues
        default: []
        }
    }
}
