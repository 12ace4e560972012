/// What items of lists are found by. Numbers are frozen: they are in every file.
///
/// A facet has a value for each item that has it: the number of an enumeration's case, a year, a
/// country's letters as a number, an account's number, or the head of a text's hash.
package enum Facet: Int64, CaseIterable, Sendable {
    case accountKind = 1
    case accountCountry = 2
    case accountStatus = 3
    // Of every revision of a device, past and future ones too: what holds now is looked at.
    case deviceCountry = 10
    case deviceKind = 11
    case deviceOffTaker = 12
    case deviceStatus = 13
    case deviceCommissioned = 14
    // No list has a filter for these two, nor for the facility: clients look them up by a hash.
    case deviceMeter = 15
    case deviceLikeness = 16
    case projectOwner = 20
    case projectCountry = 21
    case projectKind = 22
    case projectVintage = 23
    case projectFacility = 24
    case redemptionAccount = 30
    case redemptionBeneficiary = 31
    case redemptionLocation = 32
    case redemptionVintage = 33
    case redemptionYear = 34
    case retirementAccount = 40
    case retirementReason = 41
    case retirementVintage = 42
    case retirementYear = 43
    case action = 50
    case reservationBuyer = 60
    case reservationOwner = 61
    case reviewStatus = 70
    case reviewOwner = 71
    case verificationOwner = 80
    case verificationAttestor = 81
    case verificationStatus = 82
    case offerSeller = 90
    case offerVintage = 91
    case documentParty = 100
    case documentAuthor = 101
    case documentKind = 102
    case documentThread = 103
    case documentStarts = 104
    /// A look-up by the head of the commitment.
    case documentCommitment = 105
    case documentPool = 106
    case saleSeller = 110
    case saleBuyer = 111
    case saleStatus = 112
    case recallProducer = 120
    case inspector = 130
    case proposalStatus = 140
    // What has a table of its own: these numbers are in no file.
    case deviceOwner = -1
    case transactionAccount = -2
    case lotOwner = -3
    case lotStatus = -4
    case lotSeries = -5
    case lotVintage = -6
    case lotCountry = -7
    case lotDeviceKind = -8
    case lotOffTaker = -9
    case certificateSeries = -10
    // No list has a filter for these: clients look up whether a registry's numbers are in use.
    case certificateRegistry = -11
    case certificateBlock = -12
    case certificateFirstNumber = -13
    case certificateLastNumber = -14
    /// The registrar who has yet to answer or retire.
    case certificateAwaiting = -15
    /// Not indexed: each item is compared.
    case redemptionClaimant = -16

    /// Facets that a query may name although its list has no filter for them.
    package static let lookups: [Facet] = [
        .deviceMeter, .deviceLikeness, .projectFacility, .documentCommitment, .documentPool,
    ]
}
