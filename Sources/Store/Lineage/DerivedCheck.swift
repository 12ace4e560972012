import Ledger
import Primitives
import Wire

/// Tells of many reads whether their energy was derived from payments. Asked for the latest first,
/// one look at a device serves all reads since it last changed.
struct DerivedCheck {
    private let access: ChainAccess
    private var known: [DeviceID: (times: ClosedRange<UInt64>, isDerived: Bool)] = [:]

    init(_ access: ChainAccess) { self.access = access }

    mutating func has(_ id: DeviceID, at start: Timestamp) throws -> Bool {
        if known[id]?.times.contains(start.rawValue) != true {
            known[id] = try access.device(id, at: start).map { effective, value in
                (
                    min(effective, start.rawValue)...start.rawValue,
                    value.details.source == .paymentEvent
                )
            }
        }
        return known[id]?.isDerived ?? false
    }
}
