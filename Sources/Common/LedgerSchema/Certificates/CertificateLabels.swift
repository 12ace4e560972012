package import Localization
import SwiftProtobuf
package import Wire

extension ProtoLotStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .active: Phrase("Not redeemed")
        case .listed: Phrase("For sale")
        case .registryLocked: Phrase("In a registry certificate")
        case .redeemed: Phrase("Redeemed")
        case .retired: Phrase("Written off")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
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
    package var phrase: Phrase {
        switch self {
        case .trade: Phrase("Transferred")
        case .redeem: Phrase("Redeemed")
        case .retire: Phrase("Written off")
        case .offer: Phrase("Offered")
        case .withdrawOffer: Phrase("Taken off the market")
        case .sell: Phrase("Sold")
        case .escrow: Phrase("Put into escrow")
        case .deliver: Phrase("Delivered")
        case .cancelSale: Phrase("Sale cancelled")
        case .mark: Phrase("Marked by a recall")
        case .replace: Phrase("Given as a replacement")
        case .request: Phrase("Requested from a registry")
        case .release: Phrase("Refused or cancelled by the registry")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoProjectKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .default: Phrase("Default pool of its owner and country")
        case .reservation: Phrase("Reservation")
        case .attested: Phrase("Attested")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoRetirementReason: Labelled {
    package var phrase: Phrase {
        switch self {
        case .voluntary: Phrase("Voluntary")
        case .expired: Phrase("Expired")
        case .externalRegistry: Phrase("Converted to another registry")
        case .correction: Phrase("Correction")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
