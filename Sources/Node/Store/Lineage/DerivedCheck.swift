import Ledger
import Primitives
import Wire

/// Tells of many reads whether their energy was derived from payments. One look at a device
/// serves all reads of the same revision.
struct DerivedCheck {
    private let access: ChainAccess
    private var known: [DeviceID: (times: ClosedRange<UInt64>, isDerived: Bool)] = [:]

    init(_ access: ChainAccess) { self.access = access }

    mutating func has(_ id: DeviceID, at start: Timestamp) throws -> Bool {
        if known[id]?.times.contains(start.rawValue) != true {
            known[id] = try access.device(id, at: start).map { effective, value in
                let next = try access.first(
                    atOrAfter: .device(id, effective: max(effective, start.rawValue) + 1),
                    upTo: .device(id, effective: .max))
                let last = next.map { $0.key.word1 - 1 } ?? .max
                return (
                    min(effective, start.rawValue)...last, value.details.source == .paymentEvent
                )
            }
        }
        return known[id]?.isDerived ?? false
    }
}
