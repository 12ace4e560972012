package import Ledger
package import Localization

extension RefusalCode {
    /// The user's next step, worded for the portal and the terminal alike.
    package var remedy: Phrase {
        switch self {
        case .malformed, .notCanonical, .wrongVersion, .actionMissing, .channelMissing,
            .signersInvalid, .signatureCountWrong, .signatureInvalid, .readsNotBound,
            .readsNotExpected, .groupInvalid, .roundInvalid:
            Phrase("Update the program that sent it, or report this to its maker.")
        case .tooLarge, .tooManyLots, .tooLargeToCorrect: Phrase("Split it into smaller parts.")
        case .wrongNetwork: Phrase("Check which node you are connected to.")
        case .expired, .expiresTooLate: Phrase("Check your computer's clock and try again.")
        case .nonceUsed, .nonceTooOld, .roundUsed, .conditionOutdated: Phrase("Try again.")
        case .unknownKey, .keyRemoved: Phrase("Sign with a current key of the account.")
        case .overflow, .textInvalid, .accountKindInvalid, .rolesInvalid, .delegateInvalid,
            .commitmentInvalid, .deviceKindInvalid, .fuelNotSolar, .typeCodeInvalid,
            .capacityOutOfRange, .gridConnectionInvalid, .positionInvalid, .readKindInvalid,
            .reasonInvalid, .parametersInvalid, .yieldInvalid, .seatChangeInvalid, .seatNameInUse,
            .setSizeInvalid, .reservationInvalid, .verdictInvalid, .policyInvalid,
            .programmeInvalid, .priceInvalid:
            Phrase("Correct this and try again.")
        case .countInvalid: Phrase("Change the number of items and try again.")
        case .alreadyFinal, .alreadySo, .alreadyRecorded, .evidenceMinted, .seatUnchanged,
            .alreadyApproved, .alreadyReported, .alreadyAttested, .stands:
            Phrase("Nothing more needs to be done.")
        case .accountUnknown, .recipientInvalid: Phrase("Check the account's number.")
        case .accountNotActive: Phrase("Ask a member of the network to have it activated.")
        case .notAuthorised: Phrase("Ask the account's administrator for the role.")
        case .sponsorNotPermitted, .accountKindNotPermitted, .notAnAuthority, .reservationForeign,
            .notRegistrar:
            Phrase("Ask an account that is entitled to do it.")
        case .countryInvalid: Phrase("Use three letters of ISO 3166-1, such as KEN.")
        case .keyInvalid, .keyInUse: Phrase("Create a new key.")
        case .newKeyMustSign: Phrase("Sign with the new key too.")
        case .adminKeyMissing: Phrase("Add another admin key first.")
        case .takeoverKeyMissing:
            Phrase("Sign with the takeover key, or ask the account's sponsor.")
        case .tooManyKeys: Phrase("Remove one first.")
        case .deviceUnknown, .deviceForeign, .deviceNotAsked: Phrase("Check the device's id.")
        case .deviceClosed, .commissionedInFuture, .beforeCommissioning, .periodInvalid:
            Phrase("Check the dates.")
        case .commissioningFixed: Phrase("Keep the registered date.")
        case .positionTooExact: Phrase("Round it to half a degree.")
        case .externalIDInUse: Phrase("Update that device, or choose another id.")
        case .meterInUse: Phrase("Check the meter's serial number.")
        case .effectiveDateInvalid:
            Phrase("Choose a date after the device's last reading and last change.")
        case .ownershipFixed: Phrase("Record a sale, or close the device and register it again.")
        case .meterKeyInvalid, .meterSignatureInvalid: Phrase("Check the meter's key.")
        case .saleInvalid: Phrase("Check the device and the buyer.")
        case .windowEmpty, .windowInFuture, .counterNotLater:
            Phrase("Check the dates and the time zone.")
        case .windowTooLong: Phrase("Split it into shorter readings.")
        case .windowsOverlap:
            Phrase(
                """
                Use the time zone of the earlier readings, leave it out, or submit it as a \
                correction.
                """)
        case .historyTooOld, .claimedElsewhere: Phrase("Leave out this period.")
        case .notHistory, .notDelta: Phrase("Change the type of the reading.")
        case .counterLower:
            Phrase("Check the value. If the meter is new, record the handover first.")
        case .aboveWindowLimit, .aboveDayLimit, .aboveMonthLimit, .aboveYearLimit, .aboveDerived:
            Phrase("Check the value, its unit and the device's capacity.")
        case .windowStraddlesChange, .windowStraddlesHandover:
            Phrase("Split the reading at that time.")
        case .startMissing, .deferredWindowOpen: Phrase("Add its start time.")
        case .tooManyIntervals: Phrase("Submit the readings for the gaps first.")
        case .correctionInvalid, .rowsInvalid: Phrase("Compare it with the recorded readings.")
        case .rangeInvalid, .seriesUnknown, .beyondMinted, .certificateUnknown:
            Phrase("Check the certificates' numbers.")
        case .rangesNotAscending: Phrase("List each range once, in ascending order.")
        case .notOwner, .spent: Phrase("Choose certificates that are available in the account.")
        case .evidenceUnknown, .submissionUnknown, .reservationUnknown, .evidenceNotHeld,
            .verificationUnknown:
            Phrase("Check the entry's number.")
        case .underSerial, .notIssuedYet: Phrase("Contact the programme's registrar.")
        case .claimInvalid, .claimReplaced, .redemptionBound: Phrase("Plan the claim again.")
        case .tooSoon: Phrase("Choose a later time, or wait until voting opens.")
        case .changeExists: Phrase("Cancel that change, or choose another time.")
        case .changeUnknown, .authorityChangeUnknown: Phrase("Check the list of pending changes.")
        case .tooManySeats: Phrase("Change the seats in several steps.")
        case .seatUnknown: Phrase("Check the list of authorities.")
        case .notShown, .notCaughtUp: Phrase("Let its node catch up and join again.")
        case .tooManyChanges: Phrase("Withdraw one, or wait until one takes effect.")
        case .changeFixed: Phrase("Propose another change afterwards.")
        case .voteInvalid, .votesAgree, .epochUnknown, .voteForeign:
            Phrase("Report the votes exactly as the node recorded them.")
        case .rulesNotInForce: Phrase("Ask the initiative when they take effect.")
        case .reservationOver, .allOrNoneLapsed: Phrase("The buyer can make a new reservation.")
        case .deviceReserved: Phrase("Choose another period or other devices.")
        case .evidenceHeld: Phrase("Wait for the reviewer's decision.")
        case .reviewerNotIndependent: Phrase("Ask an independent reviewer.")
        case .aboveExpected: Phrase("Check the values, or submit them for review.")
        case .programmeUnknown, .programmeTakesNone, .notEligible:
            Phrase("Check which programmes take this energy.")
        case .facilityInUse, .numberInUse: Phrase("Compare it with the registry's records.")
        case .deviceAssigned, .windowOutsideAssignment:
            Phrase(
                "Check when the device belongs to the pool; its readings then need attestation.")
        case .handoverInvalid: Phrase("Check the time, and have the operator sign.")
        case .holesOpen: Phrase("Have the frozen readings attested or corrected first.")
        case .frozen: Phrase("See the recall’s page, or have the readings attested or corrected.")
        case .notAttestor: Phrase("Ask the initiative to list it.")
        case .notIndependent: Phrase("Ask another attestor.")
        case .evidenceDiffers: Phrase("Load the readings again and compare them.")
        case .quorumMissing: Phrase("Wait for the missing attestations.")
        case .corrected: Phrase("Use the entry of the correction.")
        case .notWholeUnits: Phrase("Choose complete certificates.")
        case .notOfferable: Phrase("Choose other certificates.")
        case .offerUnknown, .offerOver, .ownOffer: Phrase("Choose another offer.")
        case .quantityInvalid: Phrase("Choose another quantity.")
        case .aboveLimit: Phrase("Check the price, then raise the maximum or buy less.")
        case .unitsMissing: Phrase("Add funds, or choose a smaller amount.")
        case .unitsFounded: Phrase("Transfer existing units instead.")
        case .documentInvalid, .documentUnknown: Phrase("Check the document's number and readers.")
        case .documentFixed: Phrase("Send a new document.")
        case .documentStale: Phrase("Review the latest papers, or ask the owner for new ones.")
        case .requestUsed, .saleClosed, .stepNotAllowed: Phrase("Check the status of the sale.")
        case .escrowInvalid: Phrase("Allow 7 to 59 days to pay. Offer attested energy for EDM.")
        case .deviceSuspended: Phrase("Send it again once the suspension is lifted.")
        case .recoveryRefused: Phrase("Check the account's page for its recovery settings.")
        case .consentInvalid: Phrase("Ask for a new request file.")
        case .meterSignatureMissing: Phrase("Send the reading as the meter signed it.")
        case .reviewerLimitReached: Phrase("Another reviewer must approve the remaining devices.")
        case .approvalMissing: Phrase("Send the devices’ papers to a reviewer.")
        case .inspectionInvalid: Phrase("Check the inspection’s status and its deadline.")
        case .recallInvalid: Phrase("Check the recall’s status and its deadline.")
        case .replacementsOwed: Phrase("The recall’s page says by whom, why and until when.")
        case .suspendedRecently: Phrase("Ask another member or reviewer.")
        case .quorumAtRisk: Phrase("Add or reinstate a member first.")
        case .partyToDispute: Phrase("The other members decide.")
        }
    }
}
