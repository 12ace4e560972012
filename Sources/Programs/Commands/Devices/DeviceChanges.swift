import ArgumentParser
import Client
import Primitives
import Wire

/// One option for each detail of a device that can change.
struct DeviceChanges: ParsableArguments {
    @Option(help: "AC nameplate in kW.") var capacityKw: String?
    @Option(help: "Peak power of the panels in kWp; 0 for not stated.") var panelsKwp: String?
    @Option(help: "TC110 to TC150.") var technology: String?
    @Option(help: "Commissioning date or time in UTC; only before the first reading.")
    var commissioned: Moment?
    // Degrees may be negative, which must not be read as another option.
    @Option(parsing: .unconditional, help: "Degrees, north positive.") var latitude: String?
    @Option(parsing: .unconditional, help: "Degrees, east positive.") var longitude: String?
    @Option(help: "As at registration, such as Rooftop Solar; Other needs the initiative too.")
    var deviceType: String?
    @Option(help: "The off-taker, such as School or Health Facility.") var offTaker: String?
    @Option(help: "off-grid, captive or export-allowed.") var gridConnection: String?
    @Option(
        help: """
            platform, smart-meter, inverter, charge-controller, manual or payment-event.
            """)
    var source: String?

    var isGiven: Bool {
        [
            capacityKw, panelsKwp, technology, latitude, longitude, deviceType, offTaker,
            gridConnection, source,
        ]
        .contains { $0 != nil } || commissioned != nil
    }

    func applied(to old: ProtoDeviceDetails) throws -> ProtoDeviceDetails {
        var details = old
        if let gridConnection {
            details.grid = try Choice.named(gridConnection, "--grid-connection")
        }
        if let source { details.source = try Choice.named(source, "--source") }
        if let commissioned { details.commissioned = commissioned.timestamp.rawValue }
        var revision = DeviceRevision()
        revision.capacity = capacityKw
        revision.panelCapacity = panelsKwp
        revision.type = technology
        revision.latitude = latitude
        revision.longitude = longitude
        revision.kind = deviceType.map(DeviceArguments.cell)
        revision.offTaker = offTaker
        return try DeviceArguments.naming { try revision.applied(to: details) }
    }
}
