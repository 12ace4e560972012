import Wire

/// Lots and redemptions.
extension Table {
    private struct LotChange {
        var position: Int = 0
        let change: String
        let cause: String
        let lot: ProtoLotRecord
        var reason: ProtoRetirementReason?
    }

    static let lotChanges: Table = Table(
        "lot_changes",
        [
            Column<LotChange>.number("position") { $0.position },
            .text("change") { $0.change }, .text("cause") { $0.cause },
            .number("project") { $0.lot.range.project },
            .number("vintage") { $0.lot.range.vintage },
            .number("first_serial") { $0.lot.range.first },
            .number("last_serial") { $0.lot.range.last },
            .number("owner") { $0.lot.owner }, .word("status") { $0.lot.status },
            .number("acquired_entry") { $0.lot.entry },
            .word("reason", isOptional: true) { $0.reason },
        ], rows: changedLots)

    private static func changedLots(_ entry: ArchiveEntry) -> [LotChange] {
        var rows: [LotChange] = []
        for event in entry.events {
            for issue in event.issues where issue.first > 0 {
                var lot: ProtoLotRecord = ProtoLotRecord()
                (lot.range.project, lot.range.vintage) = (issue.project, issue.vintage)
                (lot.range.first, lot.range.last) = (issue.first, issue.last)
                (lot.owner, lot.status, lot.entry) = (issue.owner, .active, entry.index)
                rows.append(LotChange(change: "created", cause: "issue", lot: lot))
            }
            guard case .lotsMoved(let moved) = event else { continue }
            let cause: String = "\(moved.action)"
            rows += moved.consumed.map { LotChange(change: "consumed", cause: cause, lot: $0) }
            rows += moved.created.map {
                LotChange(
                    change: "created", cause: cause, lot: $0,
                    reason: $0.status == .retired ? retirementReason(of: entry) : nil)
            }
        }
        for position in rows.indices { rows[position].position = position }
        return rows
    }

    static func retirementReason(of entry: ArchiveEntry) -> ProtoRetirementReason? {
        switch entry.body.action {
        case .retire(let action): action.reason
        case .anchorRetirement: .externalRegistry
        case .withdrawReads, .submitReads: .correction
        default: nil
        }
    }

    static let redemptions: Table = Table(
        "redemptions",
        [
            Column<ProtoTransactionBody>.number("account") { $0.account },
            .text("beneficiary") { $0.redeem.beneficiary },
            .text("location") { $0.redeem.location }, .text("purpose") { $0.redeem.purpose },
            .time("start_time", isOptional: true) { $0.redeem.periodStart },
            .time("end_time", isOptional: true) { $0.redeem.periodEnd },
        ]
    ) { entry in
        if case .redeem = entry.body.action { [entry.body] } else { [] }
    }
}
