import Foundation
import Ledger
package import Primitives
import SwiftProtobuf
package import Wire

extension V1.Sale {
    /// The last second in which the seller cannot cancel.
    package var sellerBoundUntil: Timestamp {
        var value: ProtoSaleValue = ProtoSaleValue()
        (value.payBy, value.paid) = (payBy.rawValue, paid?.rawValue ?? 0)
        return Timestamp(value.sellerBoundUntil)
    }
}

extension ProtoInspectionPlan {
    package init(_ plan: V1.InspectionPlan) {
        self.init()
        start = plan.start.rawValue
        end = plan.end.rawValue
        producer = plan.producer?.rawValue ?? 0
        ranges = plan.ranges.map { ProtoRange($0) }
        draws = UInt32(clamping: plan.draws)
    }
}

extension V1.Device {
    /// Degrees north and east, as map programs take them: `-0.13,34.74`.
    package var coordinates: String {
        [latitudeHundredths, longitudeHundredths].map { String(format: "%.2f", Double($0) / 100) }
            .joined(separator: ",")
    }
}
