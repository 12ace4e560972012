package import Primitives
package import Wire

/// Properties that two plants seldom share: position, size and first day.
package struct PlantLikeness: Hashable, Sendable {
    /// Smaller plants are often built in series, and their position is rounded to half a degree.
    package static let distinctWatts: UInt64 = 10_000

    /// SHA-256 of `KEN,-128,3682,24500,18687`: country, hundredths of a degree north and east,
    /// watts, and days from 1970 to the commissioning.
    package let hash: Digest

    /// Nil for home systems and lanterns, which are sold by the thousand on the same day.
    package init?(_ details: ProtoDeviceDetails) {
        guard ![.solarHomeSystem, .lantern].contains(details.likelyKind) else { return nil }
        let day = details.commissioned / Timestamp.secondsPerDay
        let text =
            "\(details.country),\(details.latitudeE2),\(details.longitudeE2),"
            + "\(details.capacityWatts),\(day)"
        hash = Digest.sha256(Array(text.utf8))
    }
}
