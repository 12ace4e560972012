package import Primitives
package import Wire

/// A set of rules, and every way in which it differs from earlier sets (L13).
///
/// Old blocks replay under the rules of their time, so a released number never changes. The table
/// at the end of `Ledger.md` says what held before each difference.
package struct Rules: Sendable {
    private let number: UInt64

    package init(_ parameters: ProtoParameters) { number = parameters.rules }

    package init(number: UInt64) { self.number = number }

    package func allows(_ action: ActionName) -> Bool { number >= action.firstRules }

    package var recordsIntakes: Bool { number >= 1 }

    package var bindsDeferredWindows: Bool { number >= 2 }
    package var holdsUnexpectedEnergy: Bool { number >= 2 }
    package var limitsPaymentReadings: Bool { number >= 2 }

    package var judgesMostlyHeldMonths: Bool { number >= 4 }
    package var endsReservationsOnce: Bool { number >= 4 }
    package var refusesReleasedDevices: Bool { number >= 4 }
    package var keepsPastAssignments: Bool { number >= 4 }
    package var checksEveryYearOnLeaving: Bool { number >= 4 }
    package var retiresOneProgrammeAtOnce: Bool { number >= 4 }

    package var holdsDevicesForLateMints: Bool { number >= 6 }

    package var remembersMeterTime: Bool { number >= 7 }
    package var transfersSoldDevices: Bool { number >= 7 }
    package var hasSeasonalCeilings: Bool { number >= 7 }
    package var usesSolarTime: Bool { number >= 7 }
    package var learnsFromReleasedReadings: Bool { number >= 7 }
    package var replacesReadings: Bool { number >= 7 }
    package var skipsWithdrawnDRECs: Bool { number >= 7 }
    package var adjustsReservationsOnWithdrawal: Bool { number >= 7 }
    package var keepsCounterAfterHandover: Bool { number >= 7 }
    package var allowsAnyFrequency: Bool { number >= 7 }
    package var correctsEvidenceByRow: Bool { number >= 7 }
    package var keepsPlacesOfEvidence: Bool { number >= 7 }
    package var issuesEmptyEvidence: Bool { number >= 7 }
    package var fillsEarlierVintages: Bool { number >= 7 }
    package var refusesAttestedPayments: Bool { number >= 7 }
    package var excludesSanctionedReviewers: Bool { number >= 7 }
    package var revokesForSuspendedAttestors: Bool { number >= 7 }
    package var stopsSuspendedOwners: Bool { number >= 7 }
    package var takesAttestorBonds: Bool { number >= 7 }
    package var protectsRegistrySerials: Bool { number >= 7 }
    package var cancelsCertificates: Bool { number >= 7 }
    package var normalizesRegistryNames: Bool { number >= 7 }
    package var offersTariffEnergy: Bool { number >= 7 }
    package var provesCountries: Bool { number >= 7 }

    package var takesConsents: Bool { number >= 8 }
    package var recoversAccounts: Bool { number >= 8 }
    package var takesOverSuspendedAccounts: Bool { number >= 8 }
    package var recordsSuspensionReasons: Bool { number >= 8 }
    package var arbitratesReservations: Bool { number >= 8 }

    package var takesEmptyKeyChanges: Bool { number >= 9 }
    package var allowsSharedControl: Bool { number >= 9 }
    package var takesUnstatedDetails: Bool { number >= 9 }
    package var expectsBestMonth: Bool { number >= 9 }
    package var storesApprovals: Bool { number >= 9 }
    package var approvesClosedDevices: Bool { number >= 9 }
    package var gradesEnergy: Bool { number >= 9 }
    package var letsOthersMint: Bool { number >= 9 }
    package var withdrawsFromSeveralEntries: Bool { number >= 9 }
    package var bindsRedemptionsToClaims: Bool { number >= 9 }
    package var returnsMoreLotsAtOnce: Bool { number >= 9 }
    package var letsSellersMarkPaid: Bool { number >= 9 }
    package var storesClaimDocuments: Bool { number >= 9 }
    package var allowsCasesWithoutReaders: Bool { number >= 9 }
    package var withdrawsApplications: Bool { number >= 9 }
    package var limitsCasesOfSuspendedAccounts: Bool { number >= 9 }
    package var groupsDevices: Bool { number >= 9 }

    package var skipsNoticeBeforeFirstDevice: Bool { number >= 10 }
    package var refusesRepeatedProposals: Bool { number >= 10 }
    package var endsRivalRecallProposals: Bool { number >= 10 }
    package var countsSuspendedVoters: Bool { number >= 10 }
    package var limitsEmergenciesByOwner: Bool { number >= 10 }
    package var endsEmergenciesOfSuspendedMembers: Bool { number >= 10 }
    package var changesSuspensionReasons: Bool { number >= 10 }
    package var seatsPendingAccounts: Bool { number >= 10 }
    package var discardsSeatKeys: Bool { number >= 10 }
    package var followsIndirectTies: Bool { number >= 10 }
    package var limitsFutureRevisions: Bool { number >= 10 }
    package var checksSeasonsOfLongWindows: Bool { number >= 10 }
    package var limitsYearsByApproval: Bool { number >= 10 }
    package var approvesAllDetails: Bool { number >= 10 }
    package var usesLocalFirstDays: Bool { number >= 10 }
    package var keepsApprovalBeforeMove: Bool { number >= 10 }
    package var approvesProductLines: Bool { number >= 10 }
    package var limitsUnsignedRows: Bool { number >= 10 }
    package var hasOrdinaryFacilities: Bool { number >= 10 }
    package var movesSplitCertificates: Bool { number >= 10 }
    package var sellsCertificatesInEscrow: Bool { number >= 10 }
    package var storesShareDocuments: Bool { number >= 10 }
    package var storesRegistryDocuments: Bool { number >= 10 }
    package var checksInvoiceNumbers: Bool { number >= 10 }
    package var restrictsRecalledProducers: Bool { number >= 10 }
    package var pausesRecalledDevices: Bool { number >= 10 }
    package var resumesMarking: Bool { number >= 10 }
    package var owesPaidSales: Bool { number >= 10 }
    package var waivesReplacements: Bool { number >= 10 }
    package var restrictsDismissals: Bool { number >= 10 }
    package var countsOtherDraws: Bool { number >= 10 }
    package var takesEnergyOfSampledDevices: Bool { number >= 10 }

    package var spendsAllowanceOnRequest: Bool { number >= 11 }
    package var hasOperations: Bool { number >= 11 }
    package var dismissesLapsedRecalls: Bool { number >= 11 }

    /// The number of the rules that brought a difference.
    static func first(with difference: KeyPath<Rules, Bool>) -> UInt64 {
        UInt64(ParameterBounds.rules.count { !Rules(number: $0)[keyPath: difference] })
    }

    /// The refusal of an action or a field that needs later rules.
    func refusal(before first: UInt64, _ field: String) -> Refusal {
        Refusal(
            .rulesNotInForce, field, "From rules \(first) on; \(number) are in force.", limit: first
        )
    }
}

extension StateReader {
    package func rules(at time: Timestamp) throws -> Rules {
        try parameters(at: time).map { Rules($0) } ?? Rules(number: 0)
    }
}

extension ActionName {
    /// From which number of ``ProtoParameters/rules`` on it can be done (L13).
    package var firstRules: UInt64 {
        switch self {
        case .setParameters, .setYield, .approveAccount, .suspendAccount, .cancelPending,
            .proposeAuthorityChange, .approveAuthorityChange, .withdrawAuthorityChange,
            .joinAuthorities, .reportDoubleVote, .registerAccount, .changeKeys, .changeDelegation,
            .takeOver, .commitProfile, .registerDevices, .updateDevice, .closeDevice,
            .handOverMeter, .submitReads, .mint, .trade, .redeem, .retire:
            0
        case .withdrawReads: 1
        case .answerReservation, .reviewEvidence, .reserve, .changeReservation: 2
        case .setRoutePolicy, .setProgramme, .setAttestor, .openProject, .assignDevices,
            .replaceMeter, .submitEvidence, .attest, .revokeAttestation, .issue,
            .requestCertificates, .anchorCertificates, .anchorRetirement, .offer, .withdrawOffer,
            .buy, .transferUnits:
            3
        case .extendOffer: 5
        case .reduceOffer: 6
        case .suspendDevice, .commitDocument, .reviewDocument, .replaceTakeoverKey, .openSale,
            .settleSale:
            8
        case .setRate, .recordClaim, .recall, .inspect: 9
        case .commentOnProposal, .declare, .waiveAllowance, .changeSponsor: 10
        case .endRound: 11
        }
    }
}
