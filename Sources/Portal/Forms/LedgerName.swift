import Ledger
import Primitives

/// Names that the ledger keeps: it counts bytes, and people count letters.
enum LedgerName {
    /// How much shorter a name must be; nil where there is room for it.
    static func problem(_ name: String) -> String? {
        var short = name
        while short.utf8.count > LedgerLimits.nameBytes { short.removeLast() }
        let excess = name.count - short.count
        return excess == 0
            ? nil : "It is too long for the ledger: make it \(excess.counted("character")) shorter."
    }
}
