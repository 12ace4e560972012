import Intake
package import Wire

/// What changes of a device, as people write it; nil stays as it is.
package struct DeviceRevision {
    /// In kW.
    package var capacity: String?
    /// In kWp; 0 removes it.
    package var panelCapacity: String?
    package var type: String?
    package var latitude: String?
    package var longitude: String?
    package var kind: String?
    package var offTaker: String?

    package init() {}

    /// The details after the changes. Numbers are read as a file's are, and a position is as coarse
    /// as the device needs it.
    ///
    /// - Throws: ``Intake/RowProblem`` that names the column.
    package func applied(to old: ProtoDeviceDetails) throws -> ProtoDeviceDetails {
        var details = old
        let read = try read(old)
        if kind != nil { details.kind = read.kind }
        if offTaker != nil { details.offTaker = read.offTaker }
        if capacity != nil { details.capacityWatts = read.capacityWatts }
        if panelCapacity != nil { details.panelWatts = read.panelWatts }
        if type != nil { details.typeCode = read.typeCode }
        if latitude != nil { details.latitudeE2 = read.latitudeE2 }
        if longitude != nil { details.longitudeE2 = read.longitudeE2 }
        if details.kind == .solarHomeSystem || details.offTaker == .residential
            || details.capacityWatts < 10_000
        {
            details.latitudeE2 = DeviceRevision.toHalfDegree(details.latitudeE2)
            details.longitudeE2 = DeviceRevision.toHalfDegree(details.longitudeE2)
        }
        return details
    }

    /// What is given by the same words and numbers as at registration.
    private func read(_ old: ProtoDeviceDetails) throws -> ProtoDeviceDetails {
        try DeviceCells.row([
            ("externalId", "x"), ("latitude", latitude ?? "0"), ("longitude", longitude ?? "0"),
            ("countryCode", old.country), ("fuelCode", "ES100"),
            ("deviceTypeCode", type ?? "TC110"), ("capacity", capacity ?? "100"),
            ("commissioningDate", "2020-01-01"), ("panelCapacity", panelCapacity ?? ""),
            ("gridInterconnection", old.grid == .notStated ? "" : "\(old.isOnGrid)"),
            ("offTaker", offTaker ?? ""), ("deviceDescription", kind ?? ""),
        ]).details
    }

    /// To the nearest 50 hundredths, halves away from zero.
    private static func toHalfDegree(_ hundredths: Int32) -> Int32 {
        let rounded = (hundredths.magnitude + 25) / 50 * 50
        return hundredths < 0 ? -Int32(rounded) : Int32(rounded)
    }
}
