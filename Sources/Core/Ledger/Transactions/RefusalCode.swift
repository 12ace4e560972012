/// The frozen numbers of refusals: a number is never used again for another reason.
///
/// Hundreds are groups: 1 the envelope, 2 accounts and keys, 3 devices, 4 reads, 5 certificates,
/// 6 governance, 7 verified energy and the market. The ledger's page lists them all; a test holds
/// page and code together.
package enum RefusalCode: UInt16, CaseIterable, Sendable {
    // The envelope.
    case malformed = 100
    case notCanonical = 101
    case tooLarge = 102
    case wrongVersion = 103
    case wrongNetwork = 104
    case actionMissing = 105
    case channelMissing = 106
    case signersInvalid = 107
    case signatureCountWrong = 108
    case signatureInvalid = 109
    case expired = 110
    case expiresTooLate = 111
    case readsNotBound = 112
    case readsNotExpected = 113
    case nonceUsed = 114
    case nonceTooOld = 115
    case unknownKey = 116
    case keyRemoved = 117
    case overflow = 118
    case textInvalid = 119
    case countInvalid = 120
    case alreadyFinal = 121
    case groupInvalid = 122
    case roundInvalid = 123
    case roundUsed = 124
    case conditionOutdated = 125

    // Accounts and keys.
    case accountUnknown = 200
    case accountNotActive = 201
    case notAuthorised = 202
    case sponsorNotPermitted = 203
    case accountKindInvalid = 204
    case countryInvalid = 205
    case keyInvalid = 206
    case keyInUse = 207
    case newKeyMustSign = 208
    case rolesInvalid = 209
    case adminKeyMissing = 210
    case delegateInvalid = 211
    case takeoverKeyMissing = 212
    case commitmentInvalid = 213
    case alreadySo = 214
    case tooManyKeys = 215
    case accountKindNotPermitted = 216

    // Devices.
    case deviceUnknown = 300
    case deviceForeign = 301
    case deviceClosed = 302
    case deviceKindInvalid = 303
    case fuelNotSolar = 304
    case typeCodeInvalid = 305
    case capacityOutOfRange = 306
    case commissionedInFuture = 307
    case commissioningFixed = 308
    case gridConnectionInvalid = 309
    case positionInvalid = 310
    case positionTooExact = 311
    case externalIDInUse = 312
    case meterInUse = 313
    case effectiveDateInvalid = 314
    case ownershipFixed = 315
    case meterKeyInvalid = 316
    case saleInvalid = 317

    // Reads.
    case windowEmpty = 400
    case windowInFuture = 401
    case windowTooLong = 402
    case windowsOverlap = 403
    case alreadyRecorded = 404
    case beforeCommissioning = 405
    case historyTooOld = 406
    case notHistory = 407
    case notDelta = 408
    case counterLower = 409
    case counterNotLater = 410
    case aboveWindowLimit = 411
    case aboveDayLimit = 412
    case aboveMonthLimit = 413
    case windowStraddlesChange = 414
    case readKindInvalid = 415
    case meterSignatureInvalid = 416
    case startMissing = 417
    case deferredWindowOpen = 418
    case tooManyIntervals = 419
    case claimedElsewhere = 420
    case aboveYearLimit = 421
    case correctionInvalid = 422
    case meterSignatureMissing = 423

    // Certificates.
    case rangeInvalid = 500
    case rangesNotAscending = 501
    case seriesUnknown = 502
    case beyondMinted = 503
    case notOwner = 504
    case spent = 505
    case tooManyLots = 506
    case recipientInvalid = 507
    case periodInvalid = 508
    case reasonInvalid = 509
    case evidenceUnknown = 510
    case evidenceMinted = 511
    case submissionUnknown = 512
    case rowsInvalid = 513
    case underSerial = 514
    case claimInvalid = 515
    case claimReplaced = 516
    case redemptionBound = 517

    // Governance.
    case parametersInvalid = 600
    case yieldInvalid = 601
    case tooSoon = 602
    case changeExists = 603
    case changeUnknown = 604

    // Authorities.
    case tooManySeats = 605
    case seatUnknown = 606
    case seatChangeInvalid = 607
    case seatUnchanged = 608
    case seatNameInUse = 609
    case setSizeInvalid = 610
    case notShown = 611
    case notCaughtUp = 612
    case tooManyChanges = 613
    case authorityChangeUnknown = 614
    case notAnAuthority = 615
    case alreadyApproved = 616
    case changeFixed = 617
    case voteInvalid = 618
    case votesAgree = 619
    case epochUnknown = 620
    case voteForeign = 621
    case alreadyReported = 622
    case rulesNotInForce = 623

    // Reservations.
    case reservationUnknown = 624
    case reservationOver = 625
    case reservationInvalid = 626
    case deviceNotAsked = 627
    case deviceReserved = 628
    case reservationForeign = 629
    case allOrNoneLapsed = 630

    // Reviews.
    case evidenceHeld = 631
    case evidenceNotHeld = 632
    case reviewerNotIndependent = 633
    case aboveDerived = 634
    case verdictInvalid = 635
    case aboveExpected = 636

    // Verified energy.
    case policyInvalid = 701
    case programmeInvalid = 702
    case programmeUnknown = 703
    case programmeTakesNone = 704
    case notEligible = 705
    case facilityInUse = 706
    case deviceAssigned = 707
    case windowOutsideAssignment = 708
    case windowStraddlesHandover = 709
    case handoverInvalid = 710
    case holesOpen = 711
    case notAttestor = 720
    case notIndependent = 721
    case alreadyAttested = 722
    case evidenceDiffers = 723
    case verificationUnknown = 724
    case quorumMissing = 725
    case stands = 726
    case corrected = 727
    case tooLargeToCorrect = 728
    case frozen = 729

    // Registries and the market.
    case notWholeUnits = 730
    case notIssuedYet = 731
    case notRegistrar = 732
    case numberInUse = 733
    case certificateUnknown = 734
    case notOfferable = 740
    case priceInvalid = 741
    case offerUnknown = 742
    case offerOver = 743
    case quantityInvalid = 744
    case ownOffer = 745
    case aboveLimit = 746
    case unitsMissing = 747
    case unitsFounded = 748

    // Documents, sales and oversight.
    case documentInvalid = 800
    case documentUnknown = 801
    case documentFixed = 802
    case documentStale = 803
    case requestUsed = 804
    case escrowInvalid = 805
    case saleClosed = 806
    case stepNotAllowed = 807
    case deviceSuspended = 808
    case recoveryRefused = 809
    case consentInvalid = 810
    case reviewerLimitReached = 811
    case approvalMissing = 812
    case recallInvalid = 813
    case replacementsOwed = 814
    case inspectionInvalid = 815
    case suspendedRecently = 816
    case quorumAtRisk = 817
    case partyToDispute = 818

    /// The case's name, as the interface and the documentation show it.
    package var name: String { String(describing: self) }
}
