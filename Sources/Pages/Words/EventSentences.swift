import Catalogue
import Foundation
import Ledger
import Markup
import Primitives
import Wire

/// What the rules made of a transaction: a sentence for each event of its receipt.
struct EventSentences {
    private var names: AccountNames

    init(names: AccountNames) { self.names = names }

    func list(_ events: [ProtoEvent]) async throws -> HTML {
        guard !events.isEmpty else { return "<p>Nothing.</p>\n" }
        var copy = self
        var items = HTML.empty
        for event in events { items += "<li>\(try await copy.sentence(event.event))</li>\n" }
        return "<ul>\n\(items)</ul>\n"
    }

    private mutating func sentence(_ event: ProtoEvent.OneOf_Event?) async throws -> HTML {
        switch event {
        case .devicesRegistered(let registered): devices(registered)
        case .projectCreated(let created):
            """
            Project \(HTML.link(ProjectID(created.project))) was created for \
            \(try await names.link(AccountID(created.owner))) in \
            \(CountryNames.name(of: created.country)).
            """
        case .deviceChanged(let changed):
            """
            Device \(HTML.link(DeviceID(changed.device))) \
            \(changed.status == .closed ? "closes" : "changes") at \
            \(HTML.time(seconds: changed.effective)).
            """
        case .governanceChanged(let changed):
            """
            \(changed.country.isEmpty
                ? "Parameters" : "The yield of \(CountryNames.name(of: changed.country))") \
            for \(HTML.time(seconds: changed.effective)) \(changed.cancelled ? "cancelled" : "set").
            """
        case .authorityChangeMoved(let moved): AuthorityWords.sentence(moved)
        case .authorityJoined(let joined):
            """
            \(try await names.link(AccountID(joined.account))) proved that it holds the keys of \
            the authority \(user: joined.name).
            """
        case .doubleVoteReported(let reported):
            """
            It is on record that the authority \(user: reported.name) signed twice in epoch \
            \(grouped: reported.epoch), view \(grouped: reported.view).
            """
        case .energyPlaced(let placed): try await placement(placed.issues)
        case .lotsMoved(let moved): try await lots(moved)
        case .readsAccepted, .readsWithdrawn, .evidenceReviewed: try await readsSentence(event)
        case .reservationChanged(let changed):
            """
            Reservation \
            \(HTML.link("/reservations/\(changed.reservation)", "\(changed.reservation)")) of \
            \(try await names.link(AccountID(changed.buyer))): \
            \(Digits.count(changed.given, "device", "devices")) given\
            \(changed.declined > 0 ? ", \(changed.declined) declined" : "").
            """
        case .accountRegistered, .accountStatusChanged, .keyChanged, .delegationChanged,
            .profileCommitted, nil:
            try await accountSentence(event)
        case .energyIssued, .evidenceMoved, .certificatesMoved, .sold, .unitsMoved:
            try await saleSentence(event)
        case .some(let event):
            // Its label and its fields say it.
            """
            \(HTML(event.described.type.label)).
            \(try await HTML.facts(
                event.described.type, event.described.values(), names: &names))
            """
        }
    }

    /// Verified energy on its way to a buyer.
    private mutating func saleSentence(
        _ event: ProtoEvent.OneOf_Event?
    ) async throws -> HTML {
        switch event {
        case .energyIssued(let issued): return try await placement(issued.issues)
        case .evidenceMoved(let moved):
            let readings = HTML.link("/verifications/\(moved.verification)", "Readings")
            let owner = try await names.link(AccountID(moved.owner))
            guard moved.attestor > 0 else {
                return "\(readings) of \(owner): \(moved.step.label.lowercased())."
            }
            return """
                \(readings) of \(owner): \(moved.step.label.lowercased()) by \
                \(try await names.link(AccountID(moved.attestor))).
                """
        case .certificatesMoved(let moved):
            let series = SeriesID(project: ProjectID(moved.project), vintage: moved.vintage)
            let name = series.name(of: moved.first...max(moved.first, moved.last))
            let status = moved.status.label.lowercased()
            let place = status.hasSuffix("registry") ? "" : " at the registry"
            return "\(HTML.link("/eacs", HTML(name))): \(status)\(place)."
        case .sold(let sold):
            return """
                \(HTML.link(sold.range)) went from \(try await names.link(AccountID(sold.seller))) \
                to \(try await names.link(AccountID(sold.buyer))) for \
                \(decimal: sold.gross.millionth) EDM.
                """
        case .unitsMoved(let moved):
            let amount: HTML = "\(decimal: moved.micro.millionth) EDM"
            let to = try await names.link(AccountID(moved.to))
            guard moved.from > 0 else { return "\(amount) was created for \(to)." }
            return """
                \(amount) went from \(try await names.link(AccountID(moved.from))) to \(to).
                """
        default: return .empty
        }
    }

    private mutating func readsSentence(
        _ event: ProtoEvent.OneOf_Event?
    ) async throws -> HTML {
        switch event {
        case .readsAccepted(let accepted):
            """
            \(Digits.count(UInt64(accepted.count), "read", "reads")) accepted, \
            \(Words.energy(accepted.wattHours))\(accepted.deferred ? ", to be minted later" : "").
            """
        case .readsWithdrawn(let withdrawn):
            """
            \(Digits.count(UInt64(withdrawn.count), "read", "reads")) of entry \
            \(HTML.link("/entries/\(withdrawn.entry)", "\(withdrawn.entry)")) taken back, \
            \(Words.energy(withdrawn.wattHours)).
            """
        case .evidenceReviewed(let reviewed):
            """
            Readings of entry \
            \(HTML.link("/entries/\(reviewed.evidence)", "\(reviewed.evidence)")) of \
            \(try await names.link(AccountID(reviewed.owner))) exceed the expected generation: \
            \(HTML.badge(reviewed.status))
            """
        default: .empty
        }
    }

    private mutating func accountSentence(
        _ event: ProtoEvent.OneOf_Event?
    ) async throws -> HTML {
        switch event {
        case .accountRegistered(let registered):
            """
            \(try await names.link(AccountID(registered.account))) registered: \
            \(HTML.badge(registered.status))
            """
        case .accountStatusChanged(let changed):
            """
            \(try await names.link(AccountID(changed.account))) is now \
            \(HTML.badge(changed.status))
            """
        case .keyChanged(let changed):
            """
            Key \(HTML.hex(changed.publicKey)) of \
            \(try await names.link(AccountID(changed.account))) \
            \(changed.roles == 0 ? "removed" : "may act as: \(Words.roles(changed.roles))").
            """
        case .delegationChanged(let changed):
            """
            \(try await names.link(AccountID(changed.delegate))) \
            \(changed.roles == 0
                ? "may no longer act" : "may act (\(Words.roles(changed.roles)))") \
            for \(try await names.link(AccountID(changed.account))).
            """
        case .profileCommitted(let committed):
            """
            A profile of \(committed.device == 0
                ? try await names.link(AccountID(committed.account))
                : HTML.link(DeviceID(committed.device))) \
            \(committed.root.isEmpty ? "withdrawn" : "committed to").
            """
        default: "An event that this version of the program does not know."
        }
    }

    private func devices(_ registered: ProtoDevicesRegistered) -> HTML {
        guard registered.count > 1 else {
            return "Device \(HTML.link(DeviceID(registered.first))) registered."
        }
        let last = registered.first &+ UInt64(registered.count) &- 1
        return """
            Devices \(HTML.link(DeviceID(registered.first))) to \(HTML.link(DeviceID(last))) \
            registered.
            """
    }

    private mutating func placement(_ issues: [ProtoSeriesIssue]) async throws -> HTML {
        var parts: [HTML] = []
        for issue in issues {
            let series = SeriesID(project: ProjectID(issue.project), vintage: issue.vintage)
            let range = DRECRange(
                series: series, first: DRECSerial(issue.first), last: DRECSerial(issue.last))
            var minted: HTML = "no D-REC was completed"
            if let range {
                minted = """
                    minted \(HTML.link(range)) for \(try await names.link(AccountID(issue.owner)))\
                    \(issue.reservation > 0 ? ", who had reserved it" : "")
                    """
            }
            parts.append(
                """
                \(Words.energy(issue.length)) placed on series \
                \(HTML.link("/projects/\(series.project)", HTML(series.description))); \(minted).
                """)
        }
        return HTML.lines(parts)
    }

    private mutating func lots(_ moved: ProtoLotsMoved) async throws -> HTML {
        var created: [HTML] = []
        for lot in moved.created {
            created.append(
                """
                \(HTML.link(lot.range)) \(HTML.badge(lot.status)) of \
                \(try await names.link(AccountID(lot.owner)))
                """)
        }
        if moved.consumed.map(\.range) == moved.created.map(\.range) {
            return "\(created.joined(by: ", "))."
        }
        let consumed = moved.consumed.map { HTML.link($0.range) }
        return """
            \(consumed.joined(by: ", ")) became \(created.joined(by: ", ")).
            """
    }
}
