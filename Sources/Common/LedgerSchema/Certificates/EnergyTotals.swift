import Ledger
import Primitives
package import Wire

/// The D-RECs of some series that do not count as certified.
package struct FaultTotals: Equatable, Sendable {
    /// kWh retired as a correction, with the filler that completed them.
    package var withdrawn: UInt64 = 0
    /// Frozen kWh, by the status of their lots.
    package var frozen = ProtoSeriesValue()
    /// Frozen Wh that have not completed a D-REC.
    package var frozenOpenWattHours: UInt64 = 0

    package init() {}

    package mutating func add(_ other: FaultTotals) {
        withdrawn &+= other.withdrawn
        frozenOpenWattHours &+= other.frozenOpenWattHours
        for status in ProtoLotStatus.counted { frozen[status] &+= other.frozen[status] }
    }
}

/// Totals by standing. Unused, redeemed and retired kWh are the certified ones; frozen and
/// withdrawn kWh come on top.
package struct EnergyTotals: Sendable {
    package let certifiedWattHours: UInt64
    package let unused: UInt64
    /// A part of ``unused``.
    package let offered: UInt64
    package let redeemed: UInt64
    package let retired: UInt64
    package let frozen: UInt64
    package let withdrawn: UInt64

    init(issuedWattHours: UInt64, byStatus: ProtoSeriesValue, faults: FaultTotals) {
        func less(_ total: UInt64, _ part: UInt64) -> UInt64 { total - min(total, part) }
        withdrawn = faults.withdrawn
        frozen = faults.frozen.spent &+ faults.frozen.unspent
        certifiedWattHours = less(
            issuedWattHours,
            (withdrawn &+ frozen) &* WattHours.perDREC &+ faults.frozenOpenWattHours)
        unused = less(byStatus.unspent, faults.frozen.unspent)
        offered = less(byStatus.listed, faults.frozen.listed)
        redeemed = less(byStatus.redeemed, faults.frozen.redeemed)
        retired = less(byStatus.retired, faults.frozen.retired &+ withdrawn)
    }

    package var certifiedKilowattHours: UInt64 { certifiedWattHours / WattHours.perDREC }

    package static let fields = Fields<EnergyTotals> {
        Field("certifiedWattHours", "Certified", .wattHours) { $0.certifiedWattHours }
        Field("frozenKilowattHours", "Frozen", .kilowattHours) { $0.frozen }
        Field("withdrawnKilowattHours", "Withdrawn", .kilowattHours) { $0.withdrawn }
    }
}
