/// The named limits of rule L10. Sizes are bytes.
package enum LedgerLimits {
    /// The largest device that the papers of a product line cover (L81).
    package static let productLineWatts: UInt64 = 500
    package static let transactionBytes = 256 * 1_024
    package static let groupSteps: Int = 300
    package static let groupBytes: Int = 1_024 * 1_024
    package static let operationIDBytes: Int = 16
    package static let operationSeconds: UInt64 = 35 * 86_400
    /// Signatures, readings, lots and written leaves after which a group takes no further step.
    package static let groupWork: Int = 32_768
    package static let conditions: Int = 1_024
    package static let userDataBytes: Int = 32
    package static let blockBytes = 4 * 1_024 * 1_024
    package static let headerBytes = 1_024
    package static let signers = 64
    package static let readsPerTransaction = 5_000
    package static let devicesPerTransaction = 1_000
    package static let rangesPerAction = 256
    /// Devices that one reservation asks for, and runs of their numbers.
    package static let deviceRuns = 2_000
    package static let devicesPerReservation: UInt64 = 10_000
    /// D-RECs of a reservation's target.
    package static let reservedDRECs: UInt64 = 1_000_000_000_000
    /// How far ahead a reservation may end, and how long after its end readings may come.
    package static let reservationSeconds: UInt64 = 3_653 * 86_400
    package static let lateSeconds: UInt64 = 366 * 86_400
    /// How long after that its devices stay assigned, for readings that wait to be minted.
    package static let mintSeconds: UInt64 = 366 * 86_400
    package static let lotsConsumedPerTransaction = 1_024
    /// The same when an offer, an escrow or a request ends: recalls may have cut their lots.
    package static let lotsGivenBack: Int = 8 * lotsConsumedPerTransaction
    package static let devicesPerRecall: UInt64 = 10_000
    /// If all are confirmed, so many draws give a bound of 0.3 %.
    package static let inspectionDraws: Int = 1_000
    /// From a draw to its latest deadline, and until it counts as abandoned.
    package static let inspectionSeconds: UInt64 = 180 * 86_400
    /// Claims that one transaction replaces, and the longest line of a claim's predecessors.
    package static let restatements: Int = 20
    /// Earlier redemptions that one transaction binds to a claim.
    package static let bindingsAtOnce: Int = 256
    /// The same in all, so that the claim's leaf fits a proof.
    package static let bindingsPerClaim: Int = 10_000
    package static let keysPerAccount = 32
    package static let delegatesPerAccount = 16
    package static let nameBytes = 200
    package static let purposeBytes = 500
    package static let sourceBytes = 300
    package static let validitySeconds: UInt64 = 24 * 3_600
    package static let nonceWindow: UInt64 = 1_024
    package static let capacityWatts: ClosedRange<UInt64> = 1...250_000
    /// Arrays are often larger than their inverters, but not twice as large.
    package static let panelWatts: UInt64 = 2 * capacityWatts.upperBound
    /// Disjoint intervals that a device's reads may cover in one month: the five-minute windows of
    /// 31 days, each with a gap before the next, and some more.
    package static let intervalsPerDeviceMonth = 9_000
    package static let windowSeconds: UInt64 = 366 * 86_400
    /// How far a change without a time of its own moves on, past changes of the same second.
    package static let changeShiftSeconds: UInt64 = 60
    package static let authorityNameBytes = 40
    /// Authority changes that are neither in force nor withdrawn nor lapsed.
    package static let openAuthorityChanges = 16
    /// The same for each member, under shared control.
    package static let authorityChangesPerMember: Int = 4
    package static let proposalsPerMember: Int = 256
    /// The length of a member's reason for or against a proposal.
    package static let reasonBytes: Int = 1_000
    /// From the end of a proposal's notice until it expires.
    package static let votingSeconds: UInt64 = 30 * 86_400
    /// How long one member's suspension lasts, and how long it cannot repeat it afterwards.
    package static let emergencySeconds: UInt64 = 7 * 86_400
    package static let suspensionPauseSeconds: UInt64 = 30 * 86_400
    /// Seats that an account has shown keys for, and that no change has used.
    package static let joinsPerAccount = 8
    /// How long shown keys are good for a proposal.
    package static let joinSeconds: UInt64 = 30 * 86_400
    /// How far the block that a joining authority names may lie behind.
    package static let caughtUpBlocks: UInt64 = 10_000
    /// Attestations of one submission.
    package static let attestations = 8
    /// Submissions that one transaction attests or takes back.
    package static let attestedAtOnce = 256
    /// How long an attestor is listed at most, so that each is looked at once a year.
    package static let attestorSeconds: UInt64 = 366 * 86_400
    /// Evidence, so that the old rows and the new ones of a correction fit into one transaction.
    package static let evidenceBytes = 120 * 1_024
    /// Holes that one issue fills with a year's new energy, and cuts that it makes for a shortfall.
    package static let holesFilled = 64
    /// Separate places on axes that one submission of evidence keeps.
    package static let placesPerEvidence = 1_024
    /// Entries whose rows one transaction replaces.
    package static let replacedEntries = 256
    /// Runs of rows that one correction of evidence names.
    package static let correctedRuns = 256
    /// How long an attestor's bond stays locked after its listing ends.
    package static let bondSeconds: UInt64 = 366 * 86_400
    package static let programmes: UInt64 = 1_000_000
    package static let facilityBytes = 100
    package static let registryTextBytes = 100
    /// Units of account that may ever exist, and parts of one.
    package static let units: UInt64 = 500_000_000
    package static let microPerUnit: UInt64 = 1_000_000
    /// Each fee of a sale.
    package static let feePpm: UInt64 = 200_000
    /// How long an offer may stand.
    package static let offerSeconds: UInt64 = 366 * 86_400
    package static let documentReaders: Int = 4
    /// How long a seller can accept a request.
    package static let requestSeconds: UInt64 = 30 * 86_400
    /// How far ahead a sale's payment deadline lies.
    package static let paymentSeconds: ClosedRange<UInt64> = (7 * 86_400)...(60 * 86_400)
    /// How long a buyer's word that it has paid keeps the seller from cancelling.
    package static let paidSaleSeconds: UInt64 = 90 * 86_400
    /// The delay before a new takeover key applies.
    package static let recoverySeconds: UInt64 = 14 * 86_400
    /// How long a veto keeps other accounts from proposing a takeover key.
    package static let vetoSeconds: UInt64 = 30 * 86_400
    /// The lifetime of a consent. The rules allow one more day, for clocks that run ahead.
    package static let consentSeconds: UInt64 = 30 * 86_400
    /// From the block that fixes an epoch's end to that end.
    package static let boundaryDistance: UInt64 = 2
}
