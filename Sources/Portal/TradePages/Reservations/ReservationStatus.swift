import Client
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The progress of a reservation in one word.
enum ReservationStatus: String, CaseIterable {
    case waiting, active, met, ended

    init(_ reservation: V1.Reservation, at now: Timestamp) {
        let value = ProtoReservationValue(reservation)
        let isWaiting = value.given == 0 || value.terms.allOrNone && !value.isWhole
        self = value.isMet ? .met : value.isOver(at: now) ? .ended : isWaiting ? .waiting : .active
    }

    var phrase: Phrase {
        switch self {
        case .waiting: Phrase("Awaiting owners")
        case .active: Phrase("Active", context: "reservation")
        case .met: Phrase("Target met")
        case .ended: Phrase("Ended", context: "reservation")
        }
    }

    var badge: HTML {
        .status(HTML(phrase), self == .waiting ? .waiting : self == .ended ? .neutral : .good)
    }
}

extension V1.Reservation {
    var path: PortalURL { .reservation(entry) }
    var title: Phrase { Phrase("Reservation {number}", ["number": String(entry.rawValue)]) }
    var period: Period { Period(start: start, end: end) }
}

extension HTML {
    /// A reservation's target, of which 0 means no limit.
    static func target(_ kilowattHours: UInt64) -> HTML {
        kilowattHours == 0 ? tr("All energy") : "\(grouped: kilowattHours) kWh"
    }

    static func devices(_ devices: DeviceRanges) -> HTML {
        identifiers(devices.runs.map { "D" + $0.serialText })
    }

    static var reservationHasNoPrice: HTML {
        tr("A reservation has no price. Buyer and owner agree on payment outside the ledger.")
    }
}
