package import Ledger
package import LedgerSchema
package import Primitives
import SwiftProtobuf
import Wire

/// A buyer's change of a reservation's devices or end.
package struct ReservationChange: Sendable {
    /// The ledger treats any past end as now, and 0 as no change.
    package static let immediately = Timestamp(1)

    package let action: AnyAction

    package init(
        of reservation: LogIndex, adding added: DeviceRanges? = nil,
        releasing released: DeviceRanges? = nil, end: Timestamp? = nil
    ) {
        action = .changeReservation(
            .with {
                $0.reservation = reservation.rawValue
                $0.add = added?.messages ?? []
                $0.release = released?.messages ?? []
                $0.end = end?.rawValue ?? 0
            })
    }
}
