/// The kinds of leaves in the state tree. Numbers and names are frozen: the number orders leaves in
/// a store, the name is hashed into a leaf's path.
package enum StateKind: UInt8, CaseIterable, Sendable {
    case counters = 1
    case account = 2
    case key = 3
    case delegation = 4
    case device = 5
    case externalID = 6
    case meterSerial = 7
    case deviceMonth = 8
    case baseline = 9
    case project = 10
    case defaultProject = 11
    case assignment = 12
    case series = 13
    case segment = 14
    case lot = 15
    case frozen = 16
    case redemption = 17
    case retirement = 18
    case evidence = 19
    case parameters = 20
    case yield = 21
    case authorities = 22
    case pending = 23
    case authorityChange = 24
    case doubleVote = 25
    case reservation = 26
    case intake = 27
    case routePolicy = 35
    case programme = 36
    case attestor = 37
    case verification = 38
    case certificate = 39
    case registryNumber = 40
    case registryRetirement = 41
    case facility = 42
    case offer = 43
    case balance = 44
    case supply = 45
    case document = 46
    case sale = 47
    case review = 48
    case suspension = 49
    case recovery = 50
    case limit = 51
    case recall = 52
    case claim = 53
    case debt = 54
    case recalledSeries = 55
    case inspection = 56
    case seedBlock = 57
    case proposal = 58
    case openProposal = 59
    case rate = 60
    case suspensionPause = 61
    case monthGroup = 62
    case baselineGroup = 63
    case restriction = 64
    case dealings = 65
    case declaration = 66
    case reservedFacility = 67
    case sponsorship = 68
    case operation = 69
    case operationExpiry = 70
    case lastChange = 71

    /// The name in a leaf's path.
    package var name: String {
        switch self {
        case .externalID: "external-id"
        case .meterSerial: "meter-serial"
        case .deviceMonth: "device-month"
        case .defaultProject: "default-project"
        case .authorityChange: "authority-change"
        case .doubleVote: "double-vote"
        case .routePolicy: "route-policy"
        case .registryNumber: "registry-number"
        case .registryRetirement: "registry-retirement"
        case .recalledSeries: "recalled-series"
        case .seedBlock: "seed-block"
        case .reservedFacility: "reserved-facility"
        case .openProposal: "open-proposal"
        case .suspensionPause: "suspension-pause"
        case .monthGroup: "month-group"
        case .baselineGroup: "baseline-group"
        case .operationExpiry: "operation-expiry"
        case .lastChange: "last-change"
        case .counters, .account, .key, .delegation, .device, .baseline, .project, .assignment,
            .series, .segment, .lot, .frozen, .redemption, .retirement, .evidence, .parameters,
            .yield, .authorities, .pending, .reservation, .intake, .programme, .attestor,
            .verification, .certificate, .facility, .offer, .balance, .supply, .rate, .document,
            .sale, .review, .suspension, .recovery, .limit, .recall, .claim, .debt, .inspection,
            .proposal, .restriction, .dealings, .declaration, .sponsorship, .operation:
            String(describing: self)
        }
    }

    /// Number of 8-byte words in an id of this kind.
    package var wordCount: Int {
        switch self {
        case .counters, .supply: 0
        case .rate, .baselineGroup, .declaration, .sponsorship: 1
        case .monthGroup, .restriction, .dealings, .reservedFacility, .operationExpiry, .lastChange:
            2
        case .account, .baseline, .project, .redemption, .retirement, .evidence, .parameters,
            .authorities, .authorityChange, .reservation, .intake, .routePolicy, .attestor,
            .verification, .offer, .balance, .document, .sale, .recovery, .recall, .inspection,
            .seedBlock, .proposal:
            1
        case .delegation, .device, .deviceMonth, .defaultProject, .series, .yield, .assignment,
            .pending, .doubleVote, .programme, .review, .suspension, .limit, .debt, .openProposal:
            2
        case .segment, .lot, .frozen, .certificate, .registryRetirement, .recalledSeries,
            .suspensionPause:
            3
        case .key, .externalID, .meterSerial, .registryNumber, .facility, .claim, .operation: 4
        }
    }
}
