import Ledger
import LedgerSchema
import Primitives
import Wire

/// Reads the facts about lots from the state, for one query.
///
/// Series, holders and bans are looked up once per query, so an ordinary lot costs no look-up of
/// its own.
final class StandingReader {
    /// Which kinds of fact a series can have at all.
    private struct Series {
        let hasHoles: Bool
        let hasCertificates: Bool
        /// Energy that older rules allowed to be claimed a second time.
        let hasLaterClaims: Bool
        let hasSuspendedRuns: Bool
        let hasRecalls: Bool
        let grade: ProtoGrade?
    }

    private let access: ChainAccess
    private let time: Timestamp
    let recalls: RecallReader
    private var series: [SeriesID: Series] = [:]
    private var suspended: [AccountID: Bool] = [:]
    private var corrections: [LogIndex: Bool] = [:]
    private var banned: Set<UInt64>?
    private var doubts: [PoolID: [DRECRange]] = [:]

    init(_ access: ChainAccess, at time: Timestamp) {
        self.access = access
        self.time = time
        recalls = RecallReader(access, at: time)
    }

    func assessed(_ lots: [LotRecord]) throws -> [LotRecord] {
        try lots.map { lot in
            var lot = lot
            lot.findings = try findings(about: lot)
            lot.grade = try series(lot.range.series).grade
            return lot
        }
    }

    /// The facts about a lot beyond its status.
    func findings(about lot: LotRecord) throws -> [Standing.Fact] {
        let range = lot.range
        let known = try series(range.series)
        var facts: [Standing.Fact] = []
        if known.hasHoles {
            facts += try access.holes(of: range.series, within: range.energy)
                .compactMap { DRECRange(series: range.series, touching: $0) }
                .map { .verdict(.frozen, $0) }
        }
        facts += try doubted(in: range).map { .verdict(.doubted, $0) }
        if known.hasLaterClaims {
            facts += try access.laterClaims(in: range).map { .verdict(.doubted, $0) }
        }
        if known.hasSuspendedRuns { facts += try access.suspensionFacts(in: range, recalls) }
        if known.hasRecalls { facts += try recalls.facts(in: range) }
        facts += try recalls.factsOfUnmarked(in: range)
        // A request locks D-RECs, so active ones have no certificate.
        if known.hasCertificates, lot.status != .active {
            for (first, value) in try access.certificateValues(of: range, limit: .max) {
                guard let run = DRECRange(series: range.series, eacs: first...value.last)
                else { continue }
                facts.append(
                    value.issued > 0 ? .note(.registryNumber, run) : .verdict(.requested, run))
            }
        }
        if try isWithdrawn(lot) { facts.append(.verdict(.withdrawn, range)) }
        if try isExpired(lot) { facts.append(.note(.offerExpired, range)) }
        if lot.status == .listed, try access.value(for: .sale(lot.entry)) != nil {
            facts.append(.note(.inEscrow, range))
        }
        if !lot.status.isSpent, try isSuspended(lot.owner) {
            facts.append(.note(.holderSuspended, range))
        }
        return facts
    }

    /// The same run with the facts about all of its D-RECs.
    func assessed(_ certificate: CertificateRecord) throws -> CertificateRecord {
        guard let range = DRECRange(certificate.range) else { return certificate }
        var certificate = certificate
        certificate.facts = try assessed(access.lots(meeting: range)).flatMap(\.facts)
        return certificate
    }

    func isWithdrawn(_ lot: LotRecord) throws -> Bool {
        guard lot.status == .retired else { return false }
        if let known = corrections[lot.entry] { return known }
        let retirement = try access.message(ProtoRetirementValue.self, for: .retirement(lot.entry))
        corrections[lot.entry] = retirement?.reason == .correction
        return retirement?.reason == .correction
    }

    private func series(_ id: SeriesID) throws -> Series {
        if let known = series[id] { return known }
        let found = Series(
            hasHoles: try access.series(id)?.frozenWattHours ?? 0 > 0,
            hasCertificates: try access.first(
                atOrAfter: .certificate(id, first: 0), upTo: .certificate(id, first: .max)) != nil,
            hasLaterClaims: try access.hasLaterClaims(in: id),
            hasSuspendedRuns: try access.hasSuspendedRuns(in: id),
            hasRecalls: try access.hasRecalls(in: id),
            grade: try access.message(ProtoProjectValue.self, for: .project(id.project))?
                .effectiveGrade)
        series[id] = found
        return found
    }

    private func isExpired(_ lot: LotRecord) throws -> Bool {
        guard lot.status == .listed,
            let offer = try access.message(ProtoOfferValue.self, for: .offer(lot.entry))
        else { return false }
        return offer.terms.until < time.rawValue
    }

    private func isSuspended(_ id: AccountID) throws -> Bool {
        if let known = suspended[id] { return known }
        let isSuspended = try access.account(id)?.status == .suspended
        suspended[id] = isSuspended
        return isSuspended
    }

    // MARK: Bans

    /// A ban itself freezes nothing: until the attestations are revoked, their energy is doubted.
    private func doubted(in range: DRECRange) throws -> [DRECRange] {
        guard try !bannedAttestors().isEmpty else { return [] }
        let project = range.series.project
        if doubts[project] == nil { doubts[project] = try doubted(in: project) }
        return (doubts[project] ?? []).compactMap { $0.intersection(range) }
    }

    func bannedAttestors() throws -> Set<UInt64> {
        if let banned { return banned }
        var found: Set<UInt64> = []
        let leaves = try access.leaves(
            from: StateKey(.attestor), upTo: StateKey(.attestor, .max), limit: .max)
        for leaf in leaves
        where try access.decode(ProtoAttestorValue.self, leaf.value, leaf.key).bannedAt > 0 {
            found.insert(leaf.key.word0)
        }
        banned = found
        return found
    }

    /// Uses the index of verifications, which a node has in full even after a snapshot.
    private func doubted(in project: PoolID) throws -> [DRECRange] {
        guard let value = try access.message(ProtoProjectValue.self, for: .project(project)),
            value.kind == .attested
        else { return [] }
        return try doubtedByBans(of: value.owner).filter { $0.series.project == project }
    }

    /// The D-RECs whose quorum needs a banned attestor, of one producer or of all.
    func doubtedByBans(of producer: UInt64? = nil) throws -> [DRECRange] {
        let policy = try access.routePolicy(at: time)
        var ranges: [DRECRange] = []
        for attestor in try bannedAttestors() {
            var query = ListQuery<AttestedSubmission>([
                .verificationAttestor: .number(attestor),
                .verificationStatus: .number(VerificationStatus.issued.number),
            ])
            query[.verificationOwner] = producer.map { .number($0) }
            let found = try access.list(query, limit: .max, at: time, steps: ListSteps(.max)).items
            for verification in found.map(\.value) {
                let project = PoolID(verification.project)
                guard try needsBannedAttestor(verification, policy) else { continue }
                ranges += verification.standing.compactMap {
                    DRECRange(
                        series: SeriesID(project: project, vintage: $0.vintage),
                        touching: $0.offset..<$0.offset + $0.length)
                }
            }
        }
        return ranges.merged
    }

    private func needsBannedAttestor(
        _ verification: ProtoVerificationValue, _ policy: ProtoRoutePolicy
    ) throws -> Bool {
        var trusted: [AttestorRole: UInt32] = [:]
        var affected: Set<AttestorRole> = []
        for attestation in verification.attestations where attestation.revokedAt == 0 {
            guard let role = try access.account(AccountID(attestation.account))?.kind.attests
            else { continue }
            if try bannedAttestors().contains(attestation.account) {
                affected.insert(role)
            } else {
                trusted[role, default: 0] += 1
            }
        }
        return affected.contains {
            trusted[$0] ?? 0 < ($0 == .auditors ? policy.auditors : policy.operators)
        }
    }
}

extension ChainAccess {
    /// The frozen parts of some energy, ascending.
    func holes(of series: SeriesID, within energy: Range<UInt64>) throws -> [Range<UInt64>] {
        let before = try last(
            atOrBefore: .frozen(series, offset: energy.lowerBound),
            downTo: .frozen(series, offset: 0))
        return try leaves(
            from: before?.key ?? .frozen(series, offset: energy.lowerBound),
            upTo: .frozen(series, offset: energy.upperBound), limit: .max
        ).map { leaf in
            let length = try decode(ProtoFrozenValue.self, leaf.value, leaf.key).length
            return (leaf.key.word2..<leaf.key.word2 + length).clamped(to: energy)
        }.filter { !$0.isEmpty }
    }

    /// All lots that hold a part of a range, ascending.
    func lots(meeting range: DRECRange) throws -> [LotRecord] {
        guard let first = try lot(holding: range.first, of: range.series)?.first else { return [] }
        return try leaves(
            from: .lot(range.series, first: first), upTo: .lot(range.series, first: range.last),
            limit: .max
        ).compactMap { lotRecord($0.key, try decode(ProtoLotValue.self, $0.value, $0.key)) }
    }
}
