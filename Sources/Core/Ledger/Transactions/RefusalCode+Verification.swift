extension RefusalCode {
    /// Of verified energy (L20 to L26).
    var verificationSentence: String {
        switch self {
        case .policyInvalid: "A fee, a quorum or the treasury is out of bounds."
        case .programmeInvalid: "A field of the programme is missing or out of bounds."
        case .programmeUnknown: "There is no such programme at this time."
        case .programmeTakesNone:
            "The programme pays at installation and takes no certificates later."
        case .notEligible: "The programme does not take this energy."
        case .facilityInUse: "Another pool already uses this facility at the registry."
        case .deviceAssigned: "An attested pool has the device's energy in this time."
        case .windowOutsideAssignment:
            "Evidence must lie within the time in which one attested pool has the devices."
        case .windowStraddlesHandover: "The period spans a meter replacement."
        case .handoverInvalid:
            "A meter is replaced with a listed operator's signature, after the "
                + "last accepted read."
        case .holesOpen: "The year's energy lacks evidence, so no device can leave the pool."
        case .notAttestor: "The account is not listed as an attestor, or not any more."
        case .notIndependent: "An attestor must be independent of the readings' owner."
        case .alreadyAttested: "The account has already attested these readings."
        case .evidenceDiffers: "These are not the readings that were submitted."
        case .verificationUnknown: "There are no such readings to attest."
        case .quorumMissing: "Not enough attestors vouch for the readings."
        case .stands: "The readings' energy has already been issued."
        case .corrected: "These readings have been replaced."
        case .tooLargeToCorrect: "Evidence takes at most 120 KiB, so that it can be corrected."
        default: "A part of the range lacks valid evidence."
        }
    }

    /// Of registries' certificates and the market (L27 to L29).
    var marketSentence: String {
        switch self {
        case .notWholeUnits: "Only whole MWh can move here."
        case .notIssuedYet: "The registry has not issued all of these certificates."
        case .notRegistrar:
            "Only a registrar of the programme that has no part in them may do this."
        case .numberInUse: "The registry's number belongs to another certificate."
        case .certificateUnknown: "No certificates starting there are awaiting this answer."
        case .notOfferable:
            "Only attested energy of one kind, of a programme with a market, can be offered."
        case .priceInvalid:
            "The price, the minimum quantity or the expiry of the offer is out of bounds."
        case .offerUnknown: "There is no such offer."
        case .offerOver: "The offer has ended."
        case .quantityInvalid: "The quantity is more than the offer has left, or below its minimum."
        case .ownOffer: "The offer is the account's own."
        case .aboveLimit: "The total, including the fee, exceeds the buyer's maximum."
        case .unitsMissing: "The account has too few units of account."
        default: "The units of account already exist; no more can be created."
        }
    }
}
