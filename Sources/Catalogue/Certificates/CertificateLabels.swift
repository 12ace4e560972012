import SwiftProtobuf
package import Wire

extension ProtoLotStatus: Labelled {
    package var label: String {
        switch self {
        case .active: "Not used"
        case .listed: "For sale"
        case .registryLocked: "In an official certificate"
        case .redeemed: "Used"
        case .retired: "Taken out of use"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }

    package var tone: Choice.Tone {
        switch self {
        case .active, .listed, .registryLocked: .good
        case .redeemed, .retired: .spent
        case .unspecified, .UNRECOGNIZED: .waiting
        }
    }
}

extension ProtoLotsAction: Labelled {
    package var label: String {
        switch self {
        case .trade: "Traded"
        case .redeem: "Redeemed"
        case .retire: "Retired"
        case .offer: "Offered"
        case .withdrawOffer: "Taken off the market"
        case .sell: "Sold"
        case .request: "Requested from a registry"
        case .release: "Refused or cancelled by the registry"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoProjectKind: Labelled {
    package var label: String {
        switch self {
        case .default: "Default project of its owner and country"
        case .reservation: "Reservation"
        case .attested: "Attested"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoRetirementReason: Labelled {
    package var label: String {
        switch self {
        case .voluntary: "Voluntary"
        case .expired: "Expired"
        case .externalRegistry: "Converted to another registry"
        case .correction: "Correction"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}
