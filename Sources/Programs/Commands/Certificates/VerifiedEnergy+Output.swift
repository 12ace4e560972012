import Client
import LedgerSchema
import Localization
import Primitives

extension V1.VerifiedEnergy {
    /// The devices and times of frozen energy, as far as the node knows them.
    var frozenSourceLines: [String] {
        (freezes ?? []).map { freeze in
            var origin = ""
            if !freeze.devices.isEmpty, let start = freeze.start, let end = freeze.end {
                origin = "\(freeze.devices.commaSeparated)  \(start) to \(end)  "
            }
            return "  \(origin)\(freeze.wattHours) Wh, frozen  (readings \(freeze.verification))"
        }
    }

    /// Each freeze with its cause and outlook, and each cancellation with its numbers.
    var lapseLines: [String] {
        var lines: [String] = []
        for freeze in freezes ?? [] {
            guard let cause = freeze.cause else { continue }
            lines.append(
                "\(freeze.range): frozen on \(freeze.time.isoDate) by entry \(freeze.entry), "
                    + "because \(cause.reason). \(cause.outlook(isAwaited: freeze.awaited))")
        }
        lines += (cancellations ?? []).map(\.sentence)
        if truncated == true {
            lines.append("There are more freezes or cancellations; ask for a smaller range.")
        }
        return lines
    }
}

extension V1.Cancellation {
    fileprivate var sentence: String {
        var numbers =
            number == lastNumber ? "number \(number)" : "numbers \(number) to \(lastNumber)"
        if let block { numbers += " of block \(block)" }
        return "\(range.shortName): the registry cancelled \(numbers), recorded on "
            + "\(time.isoDate) by entry \(entry)."
    }
}
