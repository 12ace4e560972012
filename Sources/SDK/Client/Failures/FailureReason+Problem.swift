package import Ledger
import LedgerSchema
import Localization
import Primitives

extension V1.Problem {
    package var reason: FailureReason {
        var reason = FailureReason(
            refusal: refusal, title: title, detail: detail, limit: limit, excess: excess,
            otherwise: summary)
        reason.field = errors.compactMap(\.pointer).first
        reason.status = UInt(exactly: status)
        reason.limit = limit
        return reason
    }

    private var summary: Phrase {
        switch status {
        case 401, 403: Phrase("You are not authorised to see this.")
        case 404: Phrase("This was not found on the ledger.")
        case 413: Phrase("The request is too large.")
        case 429, 500...: Phrase("The node cannot respond at the moment.")
        default: Phrase("The node refused the request.")
        }
    }
}

extension V1.RefusedRow {
    /// Nil for a refusal of a later version.
    package var refusalCode: RefusalCode? { RefusalCode(number: refusal) }

    package var reason: FailureReason {
        FailureReason(
            refusal: refusal, title: title, detail: detail, limit: limit, excess: excess,
            otherwise: Phrase("The node refused the request."))
    }
}

extension FailureReason {
    package init(_ refusal: Refusal) {
        self.init(
            refusal: Int(refusal.code.rawValue), title: refusal.code.sentence,
            detail: refusal.detail,
            limit: refusal.limit, excess: refusal.excess, otherwise: refusal.code.cause)
    }

    /// A node writes its title and detail in English. Other languages get the same refusal from its
    /// code and its limit.
    fileprivate init(
        refusal: Int?, title: String, detail: String, limit: UInt64?, excess: UInt64?,
        otherwise summary: Phrase
    ) {
        let detail = detail == title ? "" : detail
        guard let code = refusal.flatMap(RefusalCode.init(number:)) else {
            self.init(Phrase(english: detail.isEmpty ? title : "\(title) \(detail)", or: summary))
            number = refusal
            return
        }
        let bound = limit.flatMap { code.phrase(limit: $0, excess: excess) }
        // These two details speak of the block's time, which means nothing to users.
        if detail.isEmpty || [.windowInFuture, .expired].contains(code) {
            self.init(code, bound)
        } else {
            self.init(code, Phrase(english: detail + (detail.hasSuffix(".") ? "" : "."), or: bound))
        }
    }
}

extension RefusalCode {
    /// Nil if the limit's meaning depends on more than the code.
    fileprivate func phrase(limit: UInt64, excess: UInt64?) -> Phrase? {
        let energy = PhraseValue.number(limit.thousandth)
        return switch self {
        case .aboveWindowLimit, .aboveDayLimit, .aboveMonthLimit, .aboveYearLimit, .aboveDerived,
            .aboveExpected:
            excess.map {
                Phrase(
                    "It is {excess} kWh above the limit of {limit} kWh.",
                    ["excess": PhraseValue.number($0.thousandth), "limit": energy])
            }
        case .counterLower: Phrase("The last counter is {energy} kWh.", ["energy": energy])
        case .counterNotLater:
            Phrase("The last counter was read at {time} (UTC).", ["time": Timestamp(limit)])
        case .windowInFuture: Phrase("The time now is {time} (UTC).", ["time": Timestamp(limit)])
        case .stepNotAllowed, .recoveryRefused:
            Phrase("It is possible after {time} (UTC).", ["time": Timestamp(limit)])
        case .historyTooOld, .tooSoon, .claimedElsewhere:
            Phrase("The earliest possible time is {time} (UTC).", ["time": Timestamp(limit)])
        case .countInvalid, .tooManyKeys, .tooManyLots, .tooManySeats, .tooManyChanges:
            Phrase("The limit is {limit}.", ["limit": limit])
        case .aboveLimit:
            Phrase("It costs {amount} EDM.", ["amount": PhraseValue.number(limit.millionth)])
        case .unitsMissing:
            Phrase("{amount} EDM are available.", ["amount": PhraseValue.number(limit.millionth)])
        default: nil
        }
    }
}
