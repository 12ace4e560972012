package import Wire

/// What a transaction does, by the number of its field in the body.
package enum ActionName: UInt64, CaseIterable, Sendable {
    case setParameters = 16
    case setYield = 17
    case approveAccount = 18
    case suspendAccount = 19
    case cancelPending = 20
    case proposeAuthorityChange = 21
    case approveAuthorityChange = 22
    case withdrawAuthorityChange = 23
    case joinAuthorities = 24
    case reportDoubleVote = 25
    case setRoutePolicy = 26
    case setProgramme = 27
    case setAttestor = 28
    case suspendDevice = 29
    case setRate = 30
    case commentOnProposal = 31
    case registerAccount = 40
    case changeKeys = 41
    case changeDelegation = 42
    case takeOver = 43
    case commitProfile = 44
    case registerDevices = 45
    case updateDevice = 46
    case closeDevice = 47
    case handOverMeter = 48
    case answerReservation = 49
    case reviewEvidence = 50
    case openProject = 52
    case assignDevices = 53
    case replaceMeter = 54
    case commitDocument = 55
    case reviewDocument = 56
    case replaceTakeoverKey = 57
    case inspect = 58
    case declare = 59
    case waiveAllowance = 60
    case changeSponsor = 61
    case endRound = 62
    case submitReads = 70
    case submitEvidence = 71
    case attest = 72
    case revokeAttestation = 73
    case issue = 74
    case withdrawReads = 75
    case mint = 90
    case trade = 91
    case redeem = 92
    case retire = 93
    case reserve = 94
    case changeReservation = 95
    case requestCertificates = 96
    case anchorCertificates = 97
    case anchorRetirement = 98
    case recall = 99
    case recordClaim = 100
    case offer = 110
    case withdrawOffer = 111
    case buy = 112
    case transferUnits = 113
    case extendOffer = 114
    case reduceOffer = 115
    case openSale = 116
    case settleSale = 117

    package init(_ action: ProtoTransactionBody.OneOf_Action) {
        self =
            switch action {
            case .setParameters: .setParameters
            case .setYield: .setYield
            case .approveAccount: .approveAccount
            case .suspendAccount: .suspendAccount
            case .cancelPending: .cancelPending
            case .proposeAuthorityChange: .proposeAuthorityChange
            case .approveAuthorityChange: .approveAuthorityChange
            case .withdrawAuthorityChange: .withdrawAuthorityChange
            case .joinAuthorities: .joinAuthorities
            case .reportDoubleVote: .reportDoubleVote
            case .registerAccount: .registerAccount
            case .changeKeys: .changeKeys
            case .changeDelegation: .changeDelegation
            case .takeOver: .takeOver
            case .commitProfile: .commitProfile
            case .registerDevices: .registerDevices
            case .updateDevice: .updateDevice
            case .closeDevice: .closeDevice
            case .handOverMeter: .handOverMeter
            case .answerReservation: .answerReservation
            case .reviewEvidence: .reviewEvidence
            case .submitReads: .submitReads
            case .withdrawReads: .withdrawReads
            case .mint: .mint
            case .trade: .trade
            case .redeem: .redeem
            case .retire: .retire
            case .reserve: .reserve
            case .changeReservation: .changeReservation
            case .setRoutePolicy: .setRoutePolicy
            case .setProgramme: .setProgramme
            case .setAttestor: .setAttestor
            case .openProject: .openProject
            case .assignDevices: .assignDevices
            case .replaceMeter: .replaceMeter
            case .submitEvidence: .submitEvidence
            case .attest: .attest
            case .revokeAttestation: .revokeAttestation
            case .issue: .issue
            case .requestCertificates: .requestCertificates
            case .anchorCertificates: .anchorCertificates
            case .anchorRetirement: .anchorRetirement
            case .offer: .offer
            case .withdrawOffer: .withdrawOffer
            case .buy: .buy
            case .transferUnits: .transferUnits
            case .extendOffer: .extendOffer
            case .reduceOffer: .reduceOffer
            case .suspendDevice: .suspendDevice
            case .setRate: .setRate
            case .commentOnProposal: .commentOnProposal
            case .commitDocument: .commitDocument
            case .reviewDocument: .reviewDocument
            case .replaceTakeoverKey: .replaceTakeoverKey
            case .openSale: .openSale
            case .settleSale: .settleSale
            case .recordClaim: .recordClaim
            case .recall: .recall
            case .inspect: .inspect
            case .declare: .declare
            case .waiveAllowance: .waiveAllowance
            case .changeSponsor: .changeSponsor
            case .endRound: .endRound
            }
    }
}
