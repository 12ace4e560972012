import Catalogue
import Client
import Localization
import Primitives

/// Lines about the member `verified` of a provenance or an EAC.
extension CanonicalJSON {
    /// The devices and times of frozen energy, as far as the node knows them.
    var frozenSourceLines: [String] {
        (self["freezes"]?.array ?? []).map { freeze in
            let devices = (freeze["devices"]?.array ?? []).map(\.plainText)
            let origin =
                devices.isEmpty
                ? ""
                : "\(devices.joined(separator: ", "))  \(freeze.text("start")) to "
                    + "\(freeze.text("end"))  "
            return "  \(origin)\(freeze.text("wattHours")) Wh, frozen  "
                + "(readings #\(freeze.text("verification")))"
        }
    }

    /// Each freeze with its cause and outlook, and each cancellation with its numbers.
    var lapseLines: [String] {
        var lines: [String] = []
        for freeze in self["freezes"]?.array ?? [] {
            guard let cause = FreezeRecord.Cause(rawValue: freeze.text("cause")) else { continue }
            lines.append(
                "\(freeze.text("range")): frozen on \(freeze.text("time").prefix(10)) by entry "
                    + "#\(freeze.text("entry")), because \(cause.reason). "
                    + cause.outlook(isAwaited: freeze["awaited"] == .boolean(true)).description)
        }
        lines += (self["cancellations"]?.array ?? []).map(\.cancellationSentence)
        if self["truncated"] == .boolean(true) {
            lines.append("There are more freezes or cancellations; ask for a smaller range.")
        }
        return lines
    }

    /// Describes one item of `cancellations`.
    var cancellationSentence: String {
        let (first, last, block) = (text("number"), text("lastNumber"), text("block"))
        let numbers = first == last ? "number \(first)" : "numbers \(first) to \(last)"
        return "\(DRECRange(text("range"))?.shortName ?? text("range")): the registry cancelled "
            + "\(numbers)\(block.isEmpty ? "" : " of block \(block)"), recorded on "
            + "\(text("time").prefix(10)) by entry #\(text("entry"))."
    }
}
