package import Wire

/// The network in numbers.
package struct NetworkTotals: Sendable, Equatable {
    package var accounts: UInt64 = 0
    package var devices: UInt64 = 0
    package var projects: UInt64 = 0
    package var reads: UInt64 = 0
    /// Wh placed on axes.
    package var issuedWattHours: UInt64 = 0
    /// kWh by status, of all series together.
    package var byStatus = ProtoSeriesValue()
    package var faults = FaultTotals()
    package var transactions: UInt64 = 0
    package var height: UInt64 = 0

    package init() {}

    package var energy: EnergyTotals {
        EnergyTotals(issuedWattHours: issuedWattHours, byStatus: byStatus, faults: faults)
    }
}
