import Foundation
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Sentences about reviews, suspensions and recoveries; empty if there is none.
extension AccountNames {
    mutating func verification(of account: AccountRecord) async throws -> HTML {
        let declared: HTML =
            account.value.kind.mayOwnDevices
            ? .paragraph(HTML((account.oversight.declaration ?? .init()).sentences)) : .empty
        guard let review = account.oversight.review else { return declared }
        let name: HTML = try await link(AccountID(review.reviewer))
        return .paragraph(
            Icon.check.html,
            tr(
                "{name} checked the company’s papers on {day}.",
                ["name": name, "day": CivilDay(Timestamp(review.time))])) + declared
    }

    mutating func review(_ review: ProtoReviewValue?) async throws -> HTML {
        guard let review else { return .empty }
        let name: HTML = try await link(AccountID(review.reviewer))
        if review.productLine {
            return .paragraph(
                Icon.check.html,
                tr(
                    "{name} reviewed the product line, not each device. Approved on {day}.",
                    ["name": name, "day": CivilDay(Timestamp(review.time))]))
        }
        return .paragraph(
            Icon.check.html,
            tr(
                "{name} approved the device’s papers on {day}.",
                ["name": name, "day": CivilDay(Timestamp(review.time))]))
    }

    mutating func suspension(of account: AccountRecord?) async throws -> HTML {
        guard let account, account.value.status == .suspended else { return .empty }
        let lead: HTML = tr(
            "The account of {name} is suspended.", ["name": try await plain(account.id)])
        return try await notice(lead, account.oversight.suspension)
    }

    mutating func suspension(of device: DeviceRecord) async throws -> HTML {
        guard let value = device.oversight.suspension else { return .empty }
        return try await notice(tr("The device is suspended."), value)
    }

    private mutating func notice(_ lead: HTML, _ value: ProtoSuspensionValue?) async throws -> HTML
    {
        guard let value else { return .notice(lead, .bad) }
        let detail: HTML = tr(
            "Reason: {reason}. Decided by {name} on {day}.",
            [
                "reason": value.reason.phrase, "name": try await plain(AccountID(value.account)),
                "day": CivilDay(Timestamp(value.time)),
            ])
        let lapse: HTML =
            value.lapses == 0
            ? .empty
            : tr(
                "It lapses on {day} unless the members confirm it.",
                ["day": CivilDay(Timestamp(value.lapses))])
        return .notice(.sentences([lead, detail, lapse]), .bad)
    }

    mutating func pendingRecovery(of account: AccountRecord) async throws -> HTML {
        guard let value = account.recovery, !value.key.isEmpty else { return .empty }
        return .notice(
            tr(
                "{name} has proposed a new recovery sheet, which applies from {time} (UTC).",
                ["name": try await plain(AccountID(value.proposer)), "time": Timestamp(value.due)]),
            .waiting)
    }
}
