package import Localization
import Primitives
package import Wire

/// What the ledger would accept of a device, and what is most likely a slip.
package enum DeviceDoubts {
    /// Largest devices of a kind in watts, generously.
    private static let largest: [ProtoDeviceKind: UInt64] = [
        .lantern: 100, .solarHomeSystem: 10_000,
    ]

    /// The doubts that a change raises, without those that the device had before.
    package static func doubts(aboutChanging old: ProtoDeviceDetails, to new: ProtoDeviceDetails)
        -> [Phrase]
    {
        let (before, after) = (doubts(old), doubts(new))
        return after.filter { !before.contains($0) }
    }

    private static func doubts(_ details: ProtoDeviceDetails) -> [Phrase] {
        doubts(
            details, latitude: String(Double(details.latitudeE2) / 100),
            longitude: String(Double(details.longitudeE2) / 100))
    }

    static func doubts(_ details: ProtoDeviceDetails, latitude: String, longitude: String)
        -> [Phrase]
    {
        var doubts: [Phrase] = []
        if let most = largest[details.kind], details.capacityWatts > most {
            let written = PhraseValue.number(details.capacityWatts.thousandth)
            doubts.append(
                details.kind == .lantern
                    ? Phrase("A lantern of {size} kW is unlikely.", ["size": written])
                    : Phrase("A home system of {size} kW is unlikely.", ["size": written]))
            if details.capacityWatts >= 1_000 {
                doubts.append(
                    Phrase(
                        "If it has {size} W, write {kilowatts}.",
                        ["size": written, "kilowatts": (details.capacityWatts / 1_000).thousandth]))
            }
        }
        let (north, east) = (Int(details.latitudeE2), Int(details.longitudeE2))
        guard let country = Country.named(details.country),
            !country.contains(latitude: north, longitude: east)
        else { return doubts }
        doubts.append(
            Phrase(
                "The position {latitude}, {longitude} is outside the country ({country}).",
                ["latitude": latitude.cell, "longitude": longitude.cell, "country": country.code]))
        if north == 0, east == 0 {
            doubts.append(Phrase("It is in the sea."))
        } else if country.contains(latitude: east, longitude: north) {
            doubts.append(Phrase("Latitude and longitude may be swapped."))
        }
        return doubts
    }
}
