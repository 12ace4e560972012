import Foundation
import Ledger
import LedgerSchema
import PortalCore
import Primitives
import Wire

/// The meaning of a ledger event for other accounts, before they are looked up.
struct LedgerNews: Equatable, Sendable {
    enum Audience: Equatable, Sendable {
        case account(AccountID)
        /// Each with its share as the amount.
        case holders(DRECRange)
        /// The accounts whose certificates a suspension puts in doubt, each with its amount.
        case affected(by: OversightSubject)
        /// Those of them that were warned, once the suspension is lifted.
        case relieved(of: OversightSubject)
        /// The holders of recalled D-RECs, their buyers in escrow and their registrars, apart
        /// from the producer.
        case relying(on: [DRECRange], producer: AccountID)
        case deviceOwners([ProtoDeviceRange])
        /// The owners of a reservation's devices.
        case sellers(reservation: LogIndex)
        case members
    }

    let kind: NoticeKind
    let audience: Audience
    var amount: UInt64 = 1
    var party: AccountID?
    /// The key that was added or removed.
    var key: PublicKey?
    /// Replaces the kind's page.
    var page: PortalURL?

    /// An account hears of its own actions only if they change access, or have a result that it
    /// did not choose.
    static func of(_ body: ProtoTransactionBody, _ receipt: ProtoReceipt) -> [LedgerNews] {
        let actor: AccountID = AccountID(body.account)
        if case .takeOver = body.action {
            return [LedgerNews(kind: .accountRecovered, audience: .account(actor))]
        }
        var proposals: [LedgerNews] = []
        if let made = receipt.proposal {
            let kinds: [NoticeKind] =
                made.emergency ? [.proposalMade, .suspendedAlone] : [.proposalMade]
            proposals = kinds.map { LedgerNews(kind: $0, audience: .members, party: actor) }
        }
        let effects = receipt.events.compactMap(\.event).flatMap { event -> [LedgerNews] in
            let oversight: [LedgerNews] = recalls(event, body) + inspections(event, body)
            let byOthers: [LedgerNews] =
                (decisions(event) + trades(event, body) + business(event) + oversight)
                .filter { $0.audience != .account(actor) }
                .map { news in
                    var news: LedgerNews = news
                    news.party = actor
                    return news
                }
            return access(event, body) + results(event) + byOthers
        }
        return effects + proposals + sponsors(body.changeSponsor, by: actor)
    }

    private static func sponsors(_ change: ProtoChangeSponsor, by actor: AccountID) -> [LedgerNews]
    {
        let told: [(UInt64, NoticeKind)] = [
            (change.client, .sponsorOffered), (change.sponsor, .clientJoined),
            (change.former, .clientLeft),
        ]
        return told.filter { $0.0 > 0 }.map {
            LedgerNews(kind: $1, audience: .account(AccountID($0)), party: actor)
        }
    }

    static func to(_ account: UInt64, _ kind: NoticeKind, _ amount: UInt64 = 1) -> Self {
        LedgerNews(kind: kind, audience: .account(AccountID(account)), amount: amount)
    }

    private static func access(_ event: ProtoEvent.OneOf_Event, _ body: ProtoTransactionBody)
        -> [LedgerNews]
    {
        switch (event, body.action) {
        case (.keyChanged(let change), .changeKeys):
            var news: Self = to(change.account, change.roles == 0 ? .accessEnded : .accessGranted)
            news.key = PublicKey(bytes: change.publicKey)
            return [news]
        case (.delegationChanged(let change), .changeDelegation),
            (.delegationChanged(let change), .changeSponsor):
            var news: Self = to(change.account, change.roles == 0 ? .accessEnded : .accessGranted)
            news.party = AccountID(change.delegate)
            return [news]
        case (.accountStatusChanged(let change), .suspendAccount):
            return [
                LedgerNews(
                    kind: .accountSuspended, audience: .account(AccountID(change.account)),
                    party: AccountID(body.account))
            ]
        case (.accountStatusChanged(let change), _):
            let isActive: Bool = change.status == .active
            return [to(change.account, isActive ? .accountApproved : .accountSuspended)]
        case (.recoveryChanged(let change), _):
            let days: UInt64 = LedgerLimits.recoverySeconds / Timestamp.secondsPerDay
            return [
                change.due > 0
                    ? to(change.account, .recoveryPending, days)
                    : to(change.account, .recoveryChanged)
            ]
        case (.accountRegistered(let new), _) where new.status == .pending:
            return [to(AccountID.initiative.rawValue, .accountPending)]
        case (.authorityChangeMoved, .proposeAuthorityChange):
            return [LedgerNews(kind: .authorityChangeProposed, audience: .members)]
        default: return []
        }
    }

    private static func results(_ event: ProtoEvent.OneOf_Event) -> [LedgerNews] {
        func issued(_ issues: [ProtoSeriesIssue]) -> [LedgerNews] {
            issues.filter { $0.first > 0 }.map { to($0.owner, .issued, $0.last - $0.first + 1) }
        }
        switch event {
        case .energyPlaced(let placed): return issued(placed.issues)
        case .energyIssued(let placed): return issued(placed.issues)
        case .evidenceReviewed(let review) where review.status == .held:
            return [to(review.owner, .readingsHeld)]
        case .energyFrozen(let frozen):
            // One frozen watt-hour freezes its D-REC.
            return frozen.intervals.filter { $0.length > 0 }.flatMap { part -> [LedgerNews] in
                let unit: UInt64 = WattHours.perDREC
                return toHolders(
                    .certificatesFrozen, part.project, part.vintage, part.offset / unit + 1,
                    (part.offset + part.length - 1) / unit + 1)
            }
        case .suspensionChanged(let change):
            let subject: OversightSubject =
                change.device > 0
                ? .device(DeviceID(change.device)) : .account(AccountID(change.account))
            if change.reason == .unspecified {
                return [LedgerNews(kind: .certificatesCleared, audience: .relieved(of: subject))]
            }
            guard change.reason.doubtsEnergy else { return [] }
            return [LedgerNews(kind: .certificatesDoubted, audience: .affected(by: subject))]
        case .certificatesMoved(let moved):
            let kinds: [ProtoCertificateStatus: NoticeKind] = [
                .issued: .registryIssued, .refused: .registryRefused,
                .cancelled: .registryCancelled,
            ]
            guard let kind = kinds[moved.status] else { return [] }
            let range: ProtoRange = ProtoRange(
                eacs: moved.project, moved.vintage, moved.first, moved.last)
            return toHolders(kind, moved.project, moved.vintage, range.first, range.last)
        default: return []
        }
    }

    private static func toHolders(
        _ kind: NoticeKind, _ project: UInt64, _ vintage: UInt32, _ first: UInt64, _ last: UInt64
    ) -> [LedgerNews] {
        DRECRange(
            series: SeriesID(project: PoolID(project), vintage: vintage),
            first: DRECSerial(first), last: DRECSerial(last)
        ).map { [LedgerNews(kind: kind, audience: .holders($0))] } ?? []
    }

    private static func decisions(_ event: ProtoEvent.OneOf_Event) -> [LedgerNews] {
        switch event {
        case .evidenceReviewed(let review) where review.status != .held:
            [to(review.owner, review.status == .released ? .readingsReleased : .readingsRejected)]
        case .evidenceMoved(let moved) where moved.step == .attested:
            [to(moved.owner, .readingsAttested)]
        case .evidenceMoved(let moved) where moved.step == .revoked:
            [to(moved.owner, .attestationRevoked)]
        default: []
        }
    }

    private static func trades(_ event: ProtoEvent.OneOf_Event, _ body: ProtoTransactionBody)
        -> [LedgerNews]
    {
        func count(_ range: ProtoRange) -> UInt64 { DRECRange(range)?.count ?? 0 }
        switch (event, body.action) {
        case (.lotsMoved, .trade(let trade)):
            return [to(trade.to, .certificatesReceived, trade.ranges.map(count).reduce(0, +))]
        case (.lotsMoved(let moved), _) where moved.action == .retire:
            return moved.created.filter { $0.status == .retired }
                .map { to($0.owner, .certificatesWithdrawn, count($0.range)) }
        case (.sold(let sale), _): return [to(sale.seller, .certificatesSold, count(sale.range))]
        case (.deviceChanged, .closeDevice(let sale)) where sale.buyer > 0:
            var news: Self = to(sale.buyer, .deviceSold)
            news.page = PortalURL.devices.with("sold", DeviceID(sale.device).description).at("more")
            return [news]
        case (.unitsMoved(let moved), _): return [to(moved.to, .unitsReceived, moved.micro)]
        case (.reservationChanged, .reserve(let request)):
            return [Self(kind: .reservationRequested, audience: .deviceOwners(request.devices))]
        case (.reservationChanged(let changed), .answerReservation(let answer)):
            let kind: NoticeKind = answer.declined ? .reservationDeclined : .reservationAccepted
            return [to(changed.buyer, kind)]
        case (.reservationChanged, .changeReservation(let change)):
            let all: Audience = .sellers(reservation: LogIndex(change.reservation))
            return [
                Self(kind: .reservationRequested, audience: .deviceOwners(change.add)),
                Self(kind: .reservationChanged, audience: .deviceOwners(change.release)),
            ] + (change.end == 0 ? [] : [Self(kind: .reservationChanged, audience: all)])
        default: return []
        }
    }
}
