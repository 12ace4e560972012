extension RefusalCode {
    /// One English sentence that says what is wrong.
    package var sentence: String {
        switch rawValue / 100 {
        case 1: envelopeSentence
        case 2: accountSentence
        case 3: deviceSentence
        case 4: readSentence
        case 5: certificateSentence
        case 7: rawValue < 730 ? verificationSentence : marketSentence
        case 8: salesSentence
        default: rawValue < 624 ? governanceSentence : reservationSentence
        }
    }

    private var envelopeSentence: String {
        switch self {
        case .malformed: "The bytes are not a transaction."
        case .notCanonical: "The transaction is not written in the canonical encoding."
        case .tooLarge: "The transaction exceeds a size limit."
        case .wrongVersion: "The format version is not known."
        case .wrongNetwork: "The transaction was made for another network."
        case .actionMissing: "The transaction asks for nothing, or for something unknown."
        case .channelMissing: "The channel by which the data was captured is missing."
        case .signersInvalid: "There must be 1 to 64 signers, each key named once."
        case .signatureCountWrong: "There must be one signature of 64 bytes for each signer."
        case .signatureInvalid: "A signature does not match its key and the body."
        case .expired: "The transaction has expired."
        case .expiresTooLate: "The transaction may be valid for at most 24 hours."
        case .readsNotBound: "The readings do not match the root and the count in the body."
        case .readsNotExpected:
            "Readings are attached to an action that takes none, or are missing."
        case .nonceUsed: "The key has already used this nonce."
        case .nonceTooOld: "The nonce is more than 1023 below the key's highest one."
        case .unknownKey: "A signing key is not registered."
        case .keyRemoved: "A signing key was removed."
        case .overflow: "A number would exceed 64 bits."
        case .textInvalid: "A text is too long, empty, or has control characters."
        case .countInvalid: "A list has too few or too many items."
        case .groupInvalid: "The steps do not form a group."
        case .roundInvalid: "The round does not follow from its operation's earlier ones."
        case .roundUsed: "Another transaction has used this round of the operation."
        case .conditionOutdated: "Something that the transaction relies on has changed."
        default: "The transaction is already final."
        }
    }

    private var accountSentence: String {
        switch self {
        case .accountUnknown: "The account does not exist."
        case .accountNotActive: "The account is not active."
        case .notAuthorised: "No signer may do this for the account."
        case .sponsorNotPermitted: "Accounts of this kind cannot sponsor others."
        case .accountKindInvalid: "The kind of account is missing or cannot be registered."
        case .countryInvalid: "The country must be three letters of ISO 3166-1 alpha-3."
        case .keyInvalid: "The key is not an Ed25519 key in the prime-order subgroup."
        case .keyInUse: "The key is already registered; a key can only ever be registered once."
        case .newKeyMustSign: "A new key must be among the signers."
        case .rolesInvalid: "The roles are missing or unknown."
        case .adminKeyMissing: "The account would be left without an admin key."
        case .delegateInvalid: "The delegate must be another active account, with roles to act in."
        case .takeoverKeyMissing: "The takeover key did not sign, or the account has none."
        case .commitmentInvalid: "A commitment must be 32 bytes, or absent."
        case .alreadySo: "This would change nothing."
        case .tooManyKeys: "The account has reached its limit of keys or delegates."
        default: "Accounts of this kind cannot do this."
        }
    }

    private var deviceSentence: String {
        switch self {
        case .deviceUnknown: "The device does not exist."
        case .deviceForeign: "The device belongs to another account."
        case .deviceClosed: "The device is closed at that time."
        case .deviceKindInvalid:
            "The kind of device is missing, or needs the initiative's signature."
        case .fuelNotSolar: "Only solar devices (ES100) are eligible."
        case .typeCodeInvalid: "The device type must be one of TC110 to TC150."
        case .capacityOutOfRange: "The capacity must be 1 W to 250000 W."
        case .commissionedInFuture: "The commissioning date is missing or is in the future."
        case .commissioningFixed:
            "The commissioning date cannot change once a reading was accepted."
        case .gridConnectionInvalid: "Grid connection, off-taker or data source is missing."
        case .positionInvalid: "The position must lie within 90 and 180 degrees."
        case .positionTooExact: "Homes and devices below 10 kW are placed to half a degree."
        case .externalIDInUse: "The owner has a device with this external id."
        case .saleInvalid: "The device cannot be sold or taken over in this way."
        case .meterInUse: "The meter belongs to another active device."
        case .effectiveDateInvalid: "The effective date is before an accepted read or a revision."
        case .ownershipFixed: "Owner and country of a device cannot change."
        default: "The meter's key is not a valid Ed25519 key."
        }
    }

    private var readSentence: String {
        switch self {
        case .windowEmpty: "The period is empty or reversed."
        case .windowInFuture: "The period ends after the block's time."
        case .windowTooLong: "The period is longer than 366 days."
        case .windowsOverlap: "The period overlaps one that was recorded for the device."
        case .alreadyRecorded: "This exact read is already recorded."
        case .beforeCommissioning: "The period starts before the device was commissioned."
        case .historyTooOld: "The period starts before the network's history limit."
        case .notHistory: "A history read must start before the device's registration."
        case .notDelta: "A delta read must not start before the device's registration."
        case .counterLower: "The counter is lower than the last one; a new meter needs a handover."
        case .counterNotLater: "The counter was read no later than the last one."
        case .aboveWindowLimit: "The energy exceeds what the nameplate allows in the period."
        case .aboveDayLimit: "The energy exceeds the ceiling of a UTC day."
        case .aboveMonthLimit: "The energy exceeds the ceiling of a UTC month."
        case .aboveYearLimit: "The energy exceeds the ceiling of a UTC year."
        case .windowStraddlesChange: "The period straddles a change of the device's capacity."
        case .readKindInvalid: "The kind of reading must be history, delta or aggregate."
        case .meterSignatureInvalid: "The meter's signature does not match its key and the reading."
        case .startMissing: "There is no earlier delta whose end could be the start."
        case .claimedElsewhere: "The energy of this time belongs to another device or registry."
        case .correctionInvalid: "The correction does not fit the readings that it replaces."
        case .meterSignatureMissing: "The meter is checked, so it must sign its readings."
        case .tooManyIntervals: "The device's month has reached its limit of separate intervals."
        default: "A deferred reading must state its own period."
        }
    }

    private var certificateSentence: String {
        switch self {
        case .rangeInvalid: "The range is empty, reversed or starts below 1."
        case .rangesNotAscending: "Ranges must ascend and must not overlap."
        case .seriesUnknown: "No D-REC was issued for this pool and year."
        case .beyondMinted: "The range ends beyond the D-RECs that were issued."
        case .notOwner: "The account does not own all of the range."
        case .spent: "A part of the range is redeemed, written off or locked."
        case .tooManyLots: "The transaction would consume more than 1024 lots."
        case .recipientInvalid: "The recipient must be an active account."
        case .periodInvalid: "The period is empty, reversed or not yet begun."
        case .reasonInvalid: "The reason is missing or unknown."
        case .evidenceUnknown: "There is no such deferred evidence of this account."
        case .submissionUnknown: "This entry has no readings that the account can withdraw."
        case .underSerial: "A registry has issued these D-RECs, or was asked to."
        case .rowsInvalid: "Rows must ascend, be the entry's own, and not be withdrawn already."
        case .claimInvalid:
            "A claim's id is invalid, or an entry is not a redemption of the account."
        case .claimReplaced: "The claim has already been replaced by another."
        case .redemptionBound: "The redemption already belongs to a claim."
        default: "The evidence was already issued."
        }
    }

    private var reservationSentence: String {
        switch self {
        case .reservationUnknown: "There is no such reservation."
        case .reservationOver: "The reservation is over, or takes no more answers."
        case .reservationInvalid: "The reservation's target, times or frequency are out of bounds."
        case .deviceNotAsked: "The reservation does not ask for this device."
        case .deviceReserved: "Another reservation has the device's energy in this time."
        case .reservationForeign: "The reservation belongs to another account."
        case .allOrNoneLapsed: "Not every device was given in time."
        case .evidenceHeld: "The readings are awaiting review."
        case .evidenceNotHeld: "These readings are not awaiting review."
        case .reviewerNotIndependent:
            "The reviewer must be an auditor, a metering operator or the initiative, and neither "
                + "the owner, its sponsor nor its delegate."
        case .aboveDerived: "The energy exceeds what can be derived from payments."
        case .verdictInvalid: "The verdict is missing."
        default: "The energy exceeds the expected generation: it needs a review."
        }
    }

    private var governanceSentence: String {
        switch self {
        case .parametersInvalid: "A parameter is out of bounds."
        case .yieldInvalid: "The yield, its monthly factors or its source are out of bounds."
        case .tooSoon: "The effective time is earlier than allowed by the network's minimum delay."
        case .changeExists: "A change for this time exists."
        case .changeUnknown: "There is no pending change for this time."
        case .tooManySeats: "Too many seats would change at once."
        case .seatUnknown: "The set has no seat of this name."
        case .seatChangeInvalid: "A change names a seat, a newcomer or both, and no seat twice."
        case .seatUnchanged: "The change would leave the seat as it is."
        case .seatNameInUse: "Two seats would have the same name."
        case .setSizeInvalid: "There must be 1 to 50 authorities."
        case .notShown: "The newcomer has not shown these keys, or too long ago."
        case .notCaughtUp: "The named block is not one of the last 10000."
        case .tooManyChanges: "Too many proposals or authority changes are open."
        case .authorityChangeUnknown:
            "There is no open proposal or authority change of this number."
        case .notAnAuthority: "The account holds no seat of the present set."
        case .alreadyApproved: "The account has already approved the change."
        case .changeFixed: "The end of the epoch is fixed, and with it the change."
        case .voteInvalid: "A vote lacks a field or has one that is not allowed for its kind."
        case .votesAgree: "The votes are not two conflicting votes by one authority."
        case .epochUnknown: "That epoch has not started yet."
        case .voteForeign: "A vote is not signed by that authority of that epoch in this network."
        case .rulesNotInForce: "The network has not switched these rules on yet."
        default: "A double vote of this authority in this epoch is already on record."
        }
    }
}
