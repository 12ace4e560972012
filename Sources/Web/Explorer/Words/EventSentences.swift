import Foundation
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// What the rules made of a transaction: a sentence for each event of its receipt.
struct EventSentences {
    private static let unknown = Phrase("An event that this version of the program does not know.")

    private var names: AccountNames

    init(names: AccountNames) { self.names = names }

    func list(_ events: [ProtoEvent]) async throws -> HTML {
        guard !events.isEmpty else { return HTML.paragraph(tr("Nothing.")) }
        var copy = self
        var items = HTML.empty
        for event in events { items += "<li>\(try await copy.sentence(event.event))</li>\n" }
        return "<ul>\n\(items)</ul>\n"
    }

    private mutating func link(_ account: UInt64) async throws -> HTML {
        try await names.link(AccountID(account))
    }

    private mutating func sentence(_ event: ProtoEvent.OneOf_Event?) async throws -> HTML {
        switch event {
        case .devicesRegistered(let registered): devices(registered)
        case .projectCreated(let created):
            tr(
                "Pool {id} was created for {owner} ({country}).",
                [
                    "id": HTML.link(PoolID(created.project)),
                    "owner": try await link(created.owner),
                    "country": Words.country(created.country),
                ])
        case .deviceChanged(let changed): device(changed)
        case .governanceChanged(let changed): governance(changed)
        case .authorityChangeMoved(let moved): AuthorityWords.sentence(moved)
        case .authorityJoined(let joined):
            tr(
                "{account} proved that it holds the keys of the authority {name}.",
                ["account": try await link(joined.account), "name": HTML(user: joined.name)])
        case .doubleVoteReported(let vote):
            tr(
                """
                It is on record that the authority {name} signed twice in epoch {epoch}, view \
                {view}.
                """,
                ["name": HTML(user: vote.name), "epoch": vote.epoch, "view": vote.view])
        case .energyPlaced(let placed): try await placement(placed.issues) + waiting(after: placed)
        case .energyIssued(let issued): try await placement(issued.issues)
        case .lotsMoved(let moved): try await lots(moved)
        case .inspectionChanged(let change):
            .link("/inspections/\(change.inspection)", HTML(change.step.phrase)) + "."
        case .recallChanged(let change):
            .link("/recalls/\(change.recall)", HTML(change.step.phrase))
                + ": \(grouped: change.ranges.kilowattHours) kWh."
        case .readsAccepted(let accepted): readings(accepted)
        case .readsWithdrawn(let withdrawn): readings(withdrawn)
        case .evidenceReviewed(let reviewed): try await review(reviewed)
        case .reservationChanged(let changed): try await reservation(changed)
        case .accountRegistered, .accountStatusChanged, .keyChanged, .delegationChanged,
            .profileCommitted, nil:
            try await accountSentence(event)
        case .evidenceMoved(let moved): try await evidence(moved)
        case .certificatesMoved(let moved): certificates(moved)
        case .sold(let sold): try await sale(sold)
        case .unitsMoved(let moved): try await payment(moved)
        case .some(let event):
            """
            \(event.described.type.phrase).
            \(try await HTML.facts(event.described.type, event.described.values(), names: &names))
            """
        }
    }

    private func device(_ changed: ProtoDeviceChanged) -> HTML {
        let (id, time) = (
            HTML.link(DeviceID(changed.device)), HTML.time(seconds: changed.effective)
        )
        return changed.status == .closed
            ? tr("Device {id} closes at {time}.", ["id": id, "time": time])
            : tr("Device {id} changes at {time}.", ["id": id, "time": time])
    }

    private func governance(_ changed: ProtoGovernanceChanged) -> HTML {
        let (country, time) = (
            Words.country(changed.country), HTML.time(seconds: changed.effective)
        )
        return switch (changed.country.isEmpty, changed.cancelled) {
        case (true, false): tr("Parameters for {time} set.", ["time": time])
        case (true, true): tr("Parameters for {time} cancelled.", ["time": time])
        case (false, false):
            tr("{country}: the yield for {time} was set.", ["country": country, "time": time])
        case (false, true):
            tr(
                "{country}: the yield for {time} was cancelled.",
                ["country": country, "time": time])
        }
    }

    private mutating func reservation(_ changed: ProtoReservationChanged) async throws -> HTML {
        let number = HTML.link("/reservations/\(changed.reservation)", "\(changed.reservation)")
        let given = tr(
            "Reservation {number} of {buyer}: {count} device committed.",
            plural: "Reservation {number} of {buyer}: {count} devices committed.",
            count: changed.given,
            ["number": number, "buyer": try await link(changed.buyer)])
        guard changed.declined > 0 else { return given }
        return .sentences([
            given,
            tr(
                "{count} device declined.", plural: "{count} devices declined.",
                count: changed.declined),
        ])
    }

    private mutating func evidence(_ moved: ProtoEvidenceMoved) async throws -> HTML {
        let sentence =
            switch moved.step {
            case .submitted: Phrase("<a>Readings</a> of {owner}: submitted.")
            case .corrected: Phrase("<a>Readings</a> of {owner}: corrected.")
            case .attested: Phrase("<a>Readings</a> of {owner}: attested by {attestor}.")
            case .revoked:
                Phrase("<a>Readings</a> of {owner}: the attestation of {attestor} was revoked.")
            case .unspecified, .UNRECOGNIZED: EventSentences.unknown
            }
        let attestor = moved.attestor > 0 ? try await link(moved.attestor) : .empty
        return HTML(
            sentence, ["owner": try await link(moved.owner), "attestor": attestor],
            link: "/verifications/\(moved.verification)")
    }

    private func certificates(_ moved: ProtoCertificatesMoved) -> HTML {
        let series = SeriesID(project: PoolID(moved.project), vintage: moved.vintage)
        let range = HTML.link(
            "/eacs", HTML(series.name(of: moved.first...max(moved.first, moved.last))))
        return switch moved.status {
        case .requested: tr("{range}: requested from the registry.", ["range": range])
        case .issued: tr("{range}: issued by the registry.", ["range": range])
        case .refused: tr("{range}: refused by the registry.", ["range": range])
        case .cancelled: tr("{range}: cancelled by the registry.", ["range": range])
        case .retired: tr("{range}: retired by the registry.", ["range": range])
        case .unspecified, .UNRECOGNIZED: HTML(EventSentences.unknown)
        }
    }

    private mutating func sale(_ sold: ProtoSold) async throws -> HTML {
        tr(
            "{range} went from {seller} to {buyer} for {price}.",
            [
                "range": HTML.link(sold.range), "seller": try await link(sold.seller),
                "buyer": try await link(sold.buyer), "price": Words.money(sold.gross),
            ])
    }

    private mutating func payment(_ moved: ProtoUnitsMoved) async throws -> HTML {
        let (amount, recipient) = (Words.money(moved.micro), try await link(moved.to))
        guard moved.from > 0 else {
            return tr(
                "{amount} was created for {recipient}.", ["amount": amount, "recipient": recipient])
        }
        return tr(
            "{amount} went from {sender} to {recipient}.",
            ["amount": amount, "sender": try await link(moved.from), "recipient": recipient])
    }

    private func readings(_ accepted: ProtoReadsAccepted) -> HTML {
        let sentence = tr(
            "{count} reading accepted, {energy}.", plural: "{count} readings accepted, {energy}.",
            count: accepted.count, ["energy": Words.energy(accepted.wattHours)])
        return .sentences([
            sentence, accepted.deferred ? tr("The certificates are issued later.") : .empty,
        ])
    }

    private func readings(_ withdrawn: ProtoReadsWithdrawn) -> HTML {
        tr(
            "{count} reading of entry <a>{entry}</a> withdrawn, {energy}.",
            plural: "{count} readings of entry <a>{entry}</a> withdrawn, {energy}.",
            count: withdrawn.count,
            ["entry": String(withdrawn.entry), "energy": Words.energy(withdrawn.wattHours)],
            link: "/entries/\(withdrawn.entry)")
    }

    private mutating func review(_ reviewed: ProtoEvidenceReviewed) async throws -> HTML {
        tr(
            "Readings of entry <a>{entry}</a> of {owner} exceed the expected generation: {status}",
            [
                "entry": String(reviewed.evidence), "owner": try await link(reviewed.owner),
                "status": HTML.badge(reviewed.status),
            ], link: "/entries/\(reviewed.evidence)")
    }

    private mutating func accountSentence(_ event: ProtoEvent.OneOf_Event?) async throws -> HTML {
        switch event {
        case .accountRegistered(let new):
            return tr(
                "{account} registered: {status}",
                ["account": try await link(new.account), "status": HTML.badge(new.status)])
        case .accountStatusChanged(let changed):
            return tr(
                "{account} is now {status}",
                ["account": try await link(changed.account), "status": HTML.badge(changed.status)])
        case .keyChanged(let changed):
            let (key, account) = (HTML.hex(changed.publicKey), try await link(changed.account))
            return changed.roles == 0
                ? tr("Key {key} of {account} removed.", ["key": key, "account": account])
                : tr(
                    "Key {key} of {account} has the roles: {roles}.",
                    ["key": key, "account": account, "roles": Words.roles(changed.roles)])
        case .delegationChanged(let changed):
            let (delegate, account) = try await (link(changed.delegate), link(changed.account))
            return changed.roles == 0
                ? tr(
                    "{delegate} may no longer act for {account}.",
                    ["delegate": delegate, "account": account])
                : tr(
                    "{delegate} may act ({roles}) for {account}.",
                    ["delegate": delegate, "roles": Words.roles(changed.roles), "account": account])
        case .profileCommitted(let profile):
            let subject =
                profile.device == 0
                ? try await link(profile.account) : HTML.link(DeviceID(profile.device))
            return profile.root.isEmpty
                ? tr("The profile of {subject} was withdrawn.", ["subject": subject])
                : tr("The hash of a profile of {subject} was recorded.", ["subject": subject])
        default: return HTML(EventSentences.unknown)
        }
    }

    private func devices(_ registered: ProtoDevicesRegistered) -> HTML {
        let first = HTML.link(DeviceID(registered.first))
        guard registered.count > 1 else { return tr("Device {id} registered.", ["id": first]) }
        let last = HTML.link(DeviceID(registered.first &+ UInt64(registered.count) &- 1))
        return tr("Devices {first} to {last} registered.", ["first": first, "last": last])
    }

    private mutating func placement(_ issues: [ProtoSeriesIssue]) async throws -> HTML {
        var parts: [HTML] = []
        for issue in issues {
            let series = SeriesID(project: PoolID(issue.project), vintage: issue.vintage)
            let completed = DRECRange(
                series: series, first: DRECSerial(issue.first), last: DRECSerial(issue.last))
            let placed = tr(
                "{energy} placed on series <a>{series}</a>.",
                ["energy": Words.energy(issue.length), "series": series.description],
                link: "/projects/\(series.project)")
            var issued = tr("No D-REC was completed.")
            if let completed {
                let (range, owner) = (HTML.link(completed), try await link(issue.owner))
                issued =
                    issue.reservation > 0
                    ? tr(
                        "{range} issued to {owner}, who had reserved it.",
                        ["range": range, "owner": owner])
                    : tr("{range} issued to {owner}.", ["range": range, "owner": owner])
            }
            parts.append(.sentences([placed, issued]))
        }
        return HTML.lines(parts)
    }

    private func waiting(after placed: ProtoEnergyPlaced) -> HTML {
        guard placed.waitingWattHours > 0 else { return .empty }
        let energy = Words.energy(placed.waitingWattHours)
        return (placed.issues.isEmpty ? "" : "<br>") + tr("Waiting: {energy}.", ["energy": energy])
    }

    private mutating func lots(_ moved: ProtoLotsMoved) async throws -> HTML {
        var created: [HTML] = []
        // The badge is plain, since only their own page knows whether they are still good.
        for lot in moved.created {
            created.append(
                tr(
                    "{range} {status} of {owner}",
                    [
                        "range": HTML.link(lot.range),
                        "status": HTML.badge(HTML(lot.status.phrase), .plain),
                        "owner": try await link(lot.owner),
                    ]))
        }
        let after = created.joined(by: ", ")
        if moved.consumed.map(\.range) == moved.created.map(\.range) { return after + "." }
        let before = moved.consumed.map { HTML.link($0.range) }.joined(by: ", ")
        return tr("{before} became {after}.", ["before": before, "after": after])
    }
}
