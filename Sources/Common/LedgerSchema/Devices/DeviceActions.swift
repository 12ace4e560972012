import Localization
package import Wire

/// What owners do with devices.
package enum DeviceActions {
    static let register = Action(
        AnyAction.registerDevices, Phrase("Register devices"),
        sentence: Phrase("{who} registered devices")
    ) {
        Field("devices", "Devices", .list(.record(registration))) { $0.devices }
    }

    static let update = Action(
        AnyAction.updateDevice, Phrase("Update device"), sentence: Phrase("{who} changed a device")
    ) {
        Field("device", "Device", .device) { $0.device }
        Field("effective", "In force from", .time) { $0.effective }
        Field("details", "Details", .record(details)) { $0.details }
    }

    package static let close = Action(
        AnyAction.closeDevice, Phrase("Close device"), sentence: Phrase("{who} closed a device")
    ) {
        Field("device", "Device", .device, at: \.device, hint: Phrase("The device."))
        Field(
            "effective", "In force from", .time, at: \.effective, or: 0,
            hint: Phrase("Day or moment in UTC, not in the future; now if left out."))
        Field("buyer", "Sold to", Kind.account.later) { $0.buyer }
    }

    static let handOverMeter = Action(
        AnyAction.handOverMeter, Phrase("Hand over meter"),
        sentence: Phrase("{who} changed a meter")
    ) {
        Field("device", "Device", .device) { $0.device }
        Field("meterHash", "Meter’s hash", .hashOrNone) { $0.meterHash }
        Field("meterKey", "Meter’s key", .hashOrNone) { $0.meterKey }
    }

    private static let registration = Fields<ProtoDeviceRegistration>("DeviceRegistration") {
        details.of { $0.details }
        Field("externalIdHash", "External id’s hash", .hashOrNone) { $0.externalIDHash }
        Field("countsFrom", "Counts from", Kind.time.later) { $0.countsFrom }
        Field("succeeds", "Takes over", Kind.device.later) { $0.succeeds }
    }

    /// What the ledger knows of a device.
    package static let details = Fields<ProtoDeviceDetails>("DeviceDetails") {
        Field("kind", "Kind", .choice) { $0.kind }
        Field("country", "Country", .country) { $0.country }
        Field("fuelCode", "Fuel", .code("^ES[0-9]+$", "ES100")) { "ES\($0.fuelCode)" }
        Field("typeCode", "Technology", .code("^TC[0-9]+$", "TC110")) { "TC\($0.typeCode)" }
        Field("capacityWatts", "Capacity", .watts) { $0.capacityWatts }
        Field("panelWatts", "Panels’ peak power", Kind.watts.later) { $0.panelWatts }
        Field("commissioned", "Commissioning date", .time) { $0.commissioned }
        Field("gridConnection", "Grid", .choice) { $0.grid }
        Field("offTaker", "Off-taker", .choice) { $0.offTaker }
        Field("dataSource", "Data from", .choice) { $0.source }
        Field("latitudeHundredths", "Latitude", .small, scale: .hundredthDegrees) { $0.latitudeE2 }
        Field("longitudeHundredths", "Longitude", .small, scale: .hundredthDegrees) {
            $0.longitudeE2
        }
        Field("meterHash", "Meter’s hash", .hashOrNone) { $0.meterHash }
        Field("meterKey", "Meter’s key", .hashOrNone) { $0.meterKey }
        Field("profileRoot", "Profile’s root", .hashOrNone) { $0.profileRoot }
    }
}

/// What became of devices and projects.
package enum DeviceEvents {
    static let registered = Event<ProtoDevicesRegistered>(
        .devicesRegistered, Phrase("Devices registered"), .registration
    ) {
        Field("first", "First device", .device) { $0.first }
        Field("count", "Devices", .small) { $0.count }
    }

    static let changed = Event<ProtoDeviceChanged>(
        .deviceChanged, Phrase("Device changed"), .change
    ) {
        Field("device", "Device", .device) { $0.device }
        Field("effective", "In force from", .time) { $0.effective }
        Field("status", "Status", .choice) { $0.status }
    }

    static let projectCreated = Event<ProtoProjectCreated>(
        .projectCreated, Phrase("Pool created"), .registration
    ) {
        Field("project", "Pool", .project) { $0.project }
        Field("owner", "Owner", .account) { $0.owner }
        Field("country", "Country", .country) { $0.country }
        Field("grade", "Grade", Kind<ProtoGrade>.choice.later { $0 == .unspecified }) { $0.grade }
    }
}
