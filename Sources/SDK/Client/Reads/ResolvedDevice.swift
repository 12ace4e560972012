package import Primitives
import Wire

/// The part of a device's current revision that an import of readings needs.
package struct ResolvedDevice: Equatable, Sendable {
    package let id: DeviceID
    package let owner: AccountID
    let country: CountryCode
    let capacityWatts: UInt64
    let longitudeHundredths: Int
    let commissioned: Timestamp
    let registered: Timestamp
    /// The start of the revision.
    let effective: Timestamp
    /// The time until which another device had its meter, if older rules forgot that.
    let meterClaimedUntil: Timestamp?
    /// The number of its project page; 0 if none is known.
    var page: UInt64 = 0
    var latitudeHundredths: Int32 = 0
    /// The number of its data source; nil if that and its latitude are not known.
    var source: Int?
    /// The hash of its owner's name for it.
    package internal(set) var nameHash: Digest = .zero

    /// The seconds by which its mean solar time is ahead of UTC.
    var solarOffset: Int { longitudeHundredths * 240 / 100 }
}

extension ResolvedDevice {
    init(_ device: V1.Device) {
        self.init(
            id: device.id, owner: device.owner, country: device.country,
            capacityWatts: device.capacityWatts, longitudeHundredths: device.longitudeHundredths,
            commissioned: device.commissioned, registered: device.registered,
            effective: device.effective, meterClaimedUntil: device.meterClaimedUntil,
            latitudeHundredths: device.details?.latitudeE2 ?? 0,
            source: device.details?.source.rawValue, nameHash: device.externalIdHash ?? .zero)
    }
}
