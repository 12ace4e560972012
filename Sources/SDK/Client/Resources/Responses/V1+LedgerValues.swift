import Foundation
import LedgerSchema
import Primitives
import SwiftProtobuf
package import Wire

extension ProtoParameters: Decodable {
    package init(from decoder: any Swift.Decoder) throws {
        let members = try [String: CanonicalJSON](from: decoder)
        self.init()
        for parameter in NetworkParameter.all {
            guard let value = try members[parameter.name]?.decoded(as: UInt64.self) else {
                if parameter.isLater { continue }
                throw UnexpectedJSON(expected: parameter.name)
            }
            self[keyPath: parameter.value] = value
        }
    }
}

extension V1.Device {
    /// The details for a new revision; nil if this version does not know one of their values.
    package var details: ProtoDeviceDetails? {
        guard let fuel = UInt32(fuelCode.dropFirst(2)), let type = UInt32(typeCode.dropFirst(2)),
            let latitude = Int32(exactly: latitudeHundredths),
            let longitude = Int32(exactly: longitudeHundredths),
            kind.isKnown, gridConnection.isKnown, offTaker.isKnown, dataSource.isKnown
        else { return nil }
        var details = ProtoDeviceDetails()
        details.kind = kind
        details.country = country.description
        (details.fuelCode, details.typeCode) = (fuel, type)
        details.capacityWatts = capacityWatts
        details.panelWatts = panelWatts ?? 0
        details.commissioned = commissioned.rawValue
        (details.grid, details.offTaker, details.source) = (gridConnection, offTaker, dataSource)
        (details.latitudeE2, details.longitudeE2) = (latitude, longitude)
        details.meterHash = Data(meterHash?.bytes ?? [])
        details.meterKey = Data(meterKey?.bytes ?? [])
        details.profileRoot = Data(profileRoot?.bytes ?? [])
        return details
    }
}

extension ProtoProgramme {
    package init(_ programme: V1.Programme) {
        self.init()
        code = programme.code
        title = programme.title
        registry = programme.registry
        country = programme.country?.description ?? ""
        region = programme.region ?? ""
        maxWatts = programme.maximumWatts ?? 0
        attested = programme.attested
        priceMode = programme.priceMode
        cadence = programme.cadence
        currency = programme.currency ?? ""
        lowMicroPerMwh = programme.lowMicroPerMegawattHour
        highMicroPerMwh = programme.highMicroPerMegawattHour
        source = programme.source ?? ""
        registrars = programme.registrars.map(\.rawValue)
    }
}

extension ProtoRoutePolicy {
    package init(_ policy: V1.RoutePolicy) {
        self.init()
        auditors = UInt32(clamping: policy.auditors)
        operators = UInt32(clamping: policy.operators)
        (buyerFeePpm, sellerFeePpm) = (policy.buyerFeePPM, policy.sellerFeePPM)
        burnPpm = policy.burnPPM
        floor = policy.floor.micro
        treasury = policy.treasury.rawValue
        attestorBond = policy.attestorBond?.micro ?? 0
    }
}
