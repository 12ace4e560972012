package import Ledger
package import Localization

extension RefusalCode {
    /// The refusal's cause for users. The API reports the ledger's technical sentence instead.
    package var cause: Phrase {
        switch self {
        case .malformed: Phrase("The data that was sent is not a transaction.")
        case .notCanonical: Phrase("The transaction is not written in the canonical encoding.")
        case .tooLarge: Phrase("The transaction is too large.")
        case .wrongVersion: Phrase("The transaction has an unknown format version.")
        case .wrongNetwork: Phrase("The transaction was made for another network.")
        case .actionMissing: Phrase("The transaction has no action that this node knows.")
        case .channelMissing: Phrase("The transaction does not state how its data was captured.")
        case .signersInvalid: Phrase("A transaction needs 1 to 64 different signing keys.")
        case .signatureCountWrong: Phrase("The signatures do not match the list of signers.")
        case .signatureInvalid: Phrase("A signature is not valid.")
        case .expired: Phrase("The transaction has expired.")
        case .expiresTooLate: Phrase("The transaction may be valid for at most 24 hours.")
        case .readsNotBound: Phrase("The readings differ from the readings that were signed.")
        case .readsNotExpected:
            Phrase("Readings are missing, or are attached to an action that takes none.")
        case .nonceUsed: Phrase("Another transaction has already used this nonce of the key.")
        case .nonceTooOld: Phrase("Too many later transactions of this key came first.")
        case .unknownKey: Phrase("A signing key is not registered.")
        case .keyRemoved: Phrase("A signing key was removed.")
        case .overflow: Phrase("A number is too large.")
        case .textInvalid: Phrase("A text is too long, empty, or has control characters.")
        case .countInvalid: Phrase("A list has too few or too many items.")
        case .alreadyFinal: Phrase("The transaction is already recorded.")
        case .groupInvalid: Phrase("The steps do not form a group.")
        case .roundInvalid: Phrase("The round does not follow from its operation's earlier ones.")
        case .roundUsed: Phrase("Another transaction has used this round of the operation.")
        case .conditionOutdated: Phrase("Something that the transaction relies on has changed.")
        case .accountUnknown: Phrase("The account does not exist.")
        case .accountNotActive: Phrase("The account is not active.")
        case .notAuthorised: Phrase("You are not authorised to do this for the account.")
        case .sponsorNotPermitted: Phrase("Accounts of this type cannot sponsor others.")
        case .accountKindInvalid: Phrase("The account type is missing or cannot be registered.")
        case .countryInvalid: Phrase("The country code is not valid.")
        case .keyInvalid: Phrase("The key is not a valid Ed25519 key.")
        case .keyInUse: Phrase("The key is already registered, or was in the past.")
        case .newKeyMustSign: Phrase("The new key has not signed.")
        case .rolesInvalid: Phrase("The roles are missing or unknown.")
        case .adminKeyMissing: Phrase("The account would be left without an admin key.")
        case .delegateInvalid:
            Phrase("The delegate must be another active account with at least one role.")
        case .takeoverKeyMissing: Phrase("The takeover key did not sign, or the account has none.")
        case .commitmentInvalid:
            Phrase("The fingerprint of a document or profile is missing or not valid.")
        case .alreadySo: Phrase("This would change nothing.")
        case .tooManyKeys: Phrase("The account has reached its limit of keys or delegates.")
        case .accountKindNotPermitted: Phrase("Accounts of this type cannot do this.")
        case .deviceUnknown: Phrase("The device does not exist.")
        case .deviceForeign: Phrase("The device belongs to another account.")
        case .deviceClosed: Phrase("The device is closed at that time.")
        case .deviceKindInvalid:
            Phrase("The device type is missing, or needs the initiative's signature.")
        case .fuelNotSolar: Phrase("Only solar devices (ES100) are eligible.")
        case .typeCodeInvalid: Phrase("The technology code must be one of TC110 to TC150.")
        case .capacityOutOfRange: Phrase("The capacity must be between 1 W and 250 kW.")
        case .commissionedInFuture: Phrase("The commissioning date is missing or is in the future.")
        case .commissioningFixed:
            Phrase("The commissioning date cannot change once a reading is recorded.")
        case .gridConnectionInvalid:
            Phrase("The grid connection, off-taker or data source is missing.")
        case .positionInvalid: Phrase("The latitude or longitude is out of range.")
        case .positionTooExact:
            Phrase("The position is too exact for a home or a device below 10 kW.")
        case .externalIDInUse: Phrase("The owner already has a device with this external id.")
        case .meterInUse: Phrase("The meter belongs to another active device.")
        case .effectiveDateInvalid: Phrase("The change cannot take effect on this date.")
        case .ownershipFixed: Phrase("The owner and the country of a device cannot change.")
        case .meterKeyInvalid: Phrase("The meter's key is not a valid Ed25519 key.")
        case .saleInvalid: Phrase("The device cannot be sold or taken over in this way.")
        case .windowEmpty: Phrase("The reading does not end after it starts.")
        case .windowInFuture: Phrase("The reading ends in the future.")
        case .windowTooLong: Phrase("The reading covers more than 366 days.")
        case .windowsOverlap:
            Phrase("The reading overlaps one that is already recorded for the device.")
        case .alreadyRecorded: Phrase("This reading is already recorded.")
        case .beforeCommissioning:
            Phrase("The reading starts before the device's commissioning date.")
        case .historyTooOld: Phrase("The reading is older than the network accepts.")
        case .notHistory: Phrase("A history reading must start before the device was registered.")
        case .notDelta: Phrase("A delta reading must not start before the device was registered.")
        case .counterLower: Phrase("The counter is lower than the last one.")
        case .counterNotLater: Phrase("The counter was read no later than the last one.")
        case .aboveWindowLimit:
            Phrase("The energy exceeds what the device's capacity can generate in this time.")
        case .aboveDayLimit: Phrase("The energy exceeds the device's ceiling for a day (UTC).")
        case .aboveMonthLimit: Phrase("The energy exceeds the device's ceiling for a month (UTC).")
        case .windowStraddlesChange: Phrase("The reading spans a change of the device's capacity.")
        case .readKindInvalid: Phrase("The type of reading must be history, delta or aggregate.")
        case .meterSignatureInvalid: Phrase("The meter's signature does not match the reading.")
        case .startMissing:
            Phrase("The reading has no start, and there is no earlier reading to continue.")
        case .deferredWindowOpen:
            Phrase("A reading that is issued later needs its own start and end.")
        case .tooManyIntervals:
            Phrase("The device has too many gaps between its readings in this month.")
        case .claimedElsewhere:
            Phrase("The energy of this period belongs to another device or registry.")
        case .aboveYearLimit: Phrase("The energy exceeds the device's ceiling for a year (UTC).")
        case .correctionInvalid:
            Phrase("The correction does not fit the readings that it replaces.")
        case .meterSignatureMissing: Phrase("The meter is checked, so it must sign its readings.")
        case .rangeInvalid:
            Phrase("The range of certificates is empty, reversed or starts below 1.")
        case .rangesNotAscending: Phrase("The ranges overlap or are out of order.")
        case .seriesUnknown: Phrase("No D-REC was issued for this pool and year.")
        case .beyondMinted: Phrase("Some of these D-RECs have not been issued.")
        case .notOwner: Phrase("The account does not own all of these certificates.")
        case .spent:
            Phrase("Some of these certificates are already redeemed, written off or locked.")
        case .tooManyLots:
            Phrase("These certificates are in too many separate lots for one transaction.")
        case .recipientInvalid: Phrase("The recipient must be an active account.")
        case .periodInvalid: Phrase("The period is empty, reversed or has not started yet.")
        case .reasonInvalid: Phrase("The reason for the write-off is missing or unknown.")
        case .evidenceUnknown:
            Phrase("The account has no readings in this entry that await issuance.")
        case .evidenceMinted: Phrase("The certificates for these readings were already issued.")
        case .submissionUnknown: Phrase("This entry has no readings that the account can withdraw.")
        case .rowsInvalid:
            Phrase("Some rows are out of order, not in the entry, or already withdrawn.")
        case .underSerial: Phrase("A registry has issued these D-RECs, or was asked to.")
        case .claimInvalid:
            Phrase("A claim's id is invalid, or an entry is not a redemption of the account.")
        case .claimReplaced: Phrase("The claim has already been replaced by another.")
        case .redemptionBound: Phrase("The redemption already belongs to a claim.")
        case .parametersInvalid: Phrase("A parameter is out of bounds.")
        case .yieldInvalid:
            Phrase("The yield, its monthly factors or its source are out of bounds.")
        case .tooSoon:
            Phrase("The change would take effect with less notice than the network requires.")
        case .changeExists: Phrase("A change is already scheduled for this time.")
        case .changeUnknown: Phrase("There is no pending change for this time.")
        case .tooManySeats: Phrase("Too many seats would change at once.")
        case .seatUnknown: Phrase("No authority has a seat of this name.")
        case .seatChangeInvalid:
            Phrase("Each change must name a seat, a newcomer or both, and no seat twice.")
        case .seatUnchanged: Phrase("The change would leave the seat as it is.")
        case .seatNameInUse: Phrase("Two seats would have the same name.")
        case .setSizeInvalid: Phrase("There must be 1 to 50 authorities.")
        case .notShown: Phrase("The newcomer has not presented these keys recently.")
        case .notCaughtUp: Phrase("The newcomer's node is too far behind the network.")
        case .tooManyChanges: Phrase("Too many proposals are open.")
        case .authorityChangeUnknown: Phrase("There is no open proposal of this number.")
        case .notAnAuthority: Phrase("The account is not one of the current authorities.")
        case .alreadyApproved: Phrase("The account has already approved the change.")
        case .changeFixed: Phrase("The change is final, because the end of the epoch is fixed.")
        case .voteInvalid:
            Phrase("A vote lacks a field or has one that is not allowed for its kind.")
        case .votesAgree: Phrase("The votes are not two conflicting votes by one authority.")
        case .epochUnknown: Phrase("That epoch has not started yet.")
        case .voteForeign:
            Phrase("A vote is not signed by that authority of that epoch in this network.")
        case .alreadyReported:
            Phrase("A double vote of this authority in this epoch is already on record.")
        case .rulesNotInForce: Phrase("The network has not switched these rules on yet.")
        case .reservationUnknown: Phrase("There is no such reservation.")
        case .reservationOver: Phrase("The reservation is over, or takes no more answers.")
        case .reservationInvalid:
            Phrase("The reservation's target, times or frequency are out of bounds.")
        case .deviceNotAsked: Phrase("The reservation does not ask for this device.")
        case .deviceReserved: Phrase("Another reservation has the device's energy in this period.")
        case .reservationForeign: Phrase("The reservation belongs to another account.")
        case .allOrNoneLapsed:
            Phrase("The reservation needed every device, and not all were committed in time.")
        case .evidenceHeld: Phrase("The readings are awaiting review.")
        case .evidenceNotHeld: Phrase("These readings are not awaiting review.")
        case .reviewerNotIndependent:
            Phrase(
                """
                The reviewer must be an auditor, a metering operator or the initiative, and \
                neither the owner, its sponsor nor its delegate.
                """)
        case .aboveDerived: Phrase("The energy exceeds what can be derived from payments.")
        case .verdictInvalid: Phrase("The review has no decision.")
        case .aboveExpected: Phrase("The energy exceeds the expected generation.")
        case .policyInvalid: Phrase("A fee, a quorum or the treasury is out of bounds.")
        case .programmeInvalid: Phrase("A field of the programme is missing or out of bounds.")
        case .programmeUnknown: Phrase("There is no such programme at this time.")
        case .programmeTakesNone:
            Phrase("The programme pays at installation and takes no certificates later.")
        case .notEligible: Phrase("The programme does not take this energy.")
        case .facilityInUse: Phrase("Another pool already uses this facility at the registry.")
        case .deviceAssigned: Phrase("An attested pool has the device's energy in this period.")
        case .windowOutsideAssignment:
            Phrase(
                """
                The readings are not all from a period in which one attested pool has the \
                devices.
                """)
        case .windowStraddlesHandover: Phrase("The reading spans a meter replacement.")
        case .handoverInvalid:
            Phrase(
                """
                A meter replacement needs a listed operator's signature and a time after the last \
                reading.
                """)
        case .holesOpen:
            Phrase("The year's energy lacks evidence, so no device can leave the pool.")
        case .notAttestor: Phrase("The account is not listed as an attestor, or not any more.")
        case .notIndependent: Phrase("An attestor must be independent of the readings' owner.")
        case .alreadyAttested: Phrase("The account has already attested these readings.")
        case .evidenceDiffers: Phrase("These are not the readings that were submitted.")
        case .verificationUnknown: Phrase("There are no such readings to attest.")
        case .quorumMissing: Phrase("Too few attestors have attested the readings.")
        case .stands: Phrase("The certificates for these readings were already issued.")
        case .corrected: Phrase("These readings have been replaced.")
        case .tooLargeToCorrect:
            Phrase("The submission exceeds 120 KiB, so it could not be corrected later.")
        case .frozen:
            Phrase("Some of this energy is frozen: it was recalled, or lacks valid evidence.")
        case .notWholeUnits: Phrase("Registry certificates can only be moved in whole MWh.")
        case .notIssuedYet: Phrase("The registry has not issued all of these certificates.")
        case .notRegistrar: Phrase("Only an independent registrar of the programme may do this.")
        case .numberInUse: Phrase("The registry's number belongs to another certificate.")
        case .certificateUnknown:
            Phrase("These certificates are not awaiting this decision of the registry.")
        case .notOfferable:
            Phrase("An offer must be attested energy of one kind, from a programme with a market.")
        case .priceInvalid:
            Phrase("The price, the minimum quantity or the expiry of the offer is out of bounds.")
        case .offerUnknown: Phrase("There is no such offer.")
        case .offerOver: Phrase("The offer has ended.")
        case .quantityInvalid:
            Phrase("The quantity is more than the offer has left, or below its minimum.")
        case .ownOffer: Phrase("An account cannot buy from its own offer.")
        case .aboveLimit: Phrase("The total, including the fee, exceeds the buyer's maximum.")
        case .unitsMissing: Phrase("The account's balance is too low.")
        case .unitsFounded: Phrase("The units of account already exist; no more can be created.")
        case .documentInvalid:
            Phrase("The document cannot go to these readers or into this thread.")
        case .documentUnknown: Phrase("The document is missing, withdrawn, or not this account's.")
        case .documentFixed: Phrase("Only project pages and device papers can be replaced.")
        case .documentStale: Phrase("The papers or a device have changed since they were sent.")
        case .requestUsed:
            Phrase("The request has already been accepted, or is older than 30 days.")
        case .escrowInvalid:
            Phrase("The payment deadline is out of bounds, or the energy is attested.")
        case .saleClosed: Phrase("The sale is unknown or already settled.")
        case .stepNotAllowed: Phrase("This account cannot take this step of the sale now.")
        case .deviceSuspended: Phrase("The device is suspended.")
        case .recoveryRefused: Phrase("The recovery sheet cannot be replaced this way now.")
        case .consentInvalid: Phrase("The request file was edited, or has expired.")
        case .reviewerLimitReached:
            Phrase("The reviewer would approve more than its limit for a year.")
        case .approvalMissing: Phrase("No approval covers the readings that wait.")
        case .inspectionInvalid: Phrase("This account cannot take this step of the inspection now.")
        case .recallInvalid: Phrase("This account cannot take this step of the recall now.")
        case .replacementsOwed: Phrase("A recall restricts this producer.")
        case .suspendedRecently: Phrase("This account cannot act against the same party again yet.")
        case .quorumAtRisk:
            Phrase("One member could then decide alone, or the active members not at all.")
        case .partyToDispute:
            Phrase("A party to the sale, reservation or recall cannot decide on it.")
        }
    }
}
