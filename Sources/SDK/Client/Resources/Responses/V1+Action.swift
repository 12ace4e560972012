package import Ledger

extension V1 {
    /// The request that a transaction makes.
    package indirect enum Action: Response {
        case setParameters(SetParameters)
        case setYield(SetYield)
        case approveAccount(ApproveAccount)
        case suspendAccount(SuspendAccount)
        case cancelPending(CancelPending)
        case proposeAuthorityChange(ProposeAuthorityChange)
        case approveAuthorityChange(ApproveAuthorityChange)
        case withdrawAuthorityChange(WithdrawAuthorityChange)
        case joinAuthorities(JoinAuthorities)
        case reportDoubleVote(ReportDoubleVote)
        case setRoutePolicy(SetRoutePolicy)
        case setProgramme(SetProgramme)
        case setAttestor(SetAttestor)
        case registerAccount(RegisterAccount)
        case changeKeys(ChangeKeys)
        case changeDelegation(ChangeDelegation)
        case takeOver(TakeOver)
        case commitProfile(CommitProfile)
        case registerDevices(RegisterDevices)
        case updateDevice(UpdateDevice)
        case closeDevice(CloseDevice)
        case handOverMeter(HandOverMeter)
        case answerReservation(AnswerReservation)
        case reviewEvidence(ReviewEvidence)
        case openProject(OpenProject)
        case assignDevices(AssignDevices)
        case replaceMeter(ReplaceMeter)
        case submitReads(SubmitReads)
        case submitEvidence(SubmitEvidence)
        case attest(Attest)
        case revokeAttestation(RevokeAttestation)
        case issue(IssueEnergy)
        case withdrawReads(WithdrawReads)
        case mint(Mint)
        case trade(Trade)
        case redeem(Redeem)
        case recordClaim(RecordClaim)
        case retire(Retire)
        case reserve(Reserve)
        case changeReservation(ChangeReservation)
        case requestCertificates(RequestCertificates)
        case anchorCertificates(AnchorCertificates)
        case anchorRetirement(AnchorRetirement)
        case offer(MakeOffer)
        case withdrawOffer(WithdrawOffer)
        case buy(Buy)
        case setRate(Quote)
        case commentOnProposal(CommentOnProposal)
        case declare(Declare)
        case waiveAllowance
        case changeSponsor(ChangeSponsor)
        case endRound
        case transferUnits(TransferUnits)
        case extendOffer(ExtendOffer)
        case reduceOffer(ReduceOffer)
        case suspendDevice(SuspendDevice)
        case commitDocument(CommitDocument)
        case reviewDocument(ReviewDocument)
        case replaceTakeoverKey(ReplaceTakeoverKey)
        case openSale(OpenSale)
        case settleSale(SettleSale)
        case recall(RecallAction)
        case inspect(Inspect)
        /// An action of a later version.
        case unknown(name: String)
    }
}

extension V1.Action {
    private static let names = Dictionary(
        uniqueKeysWithValues: ActionName.allCases.map { ("\($0)", $0) })

    package init(from decoder: any Decoder) throws {
        let name = try V1.Tag(from: decoder).name
        switch Self.names[name] {
        case .setParameters: self = .setParameters(try .init(from: decoder))
        case .setYield: self = .setYield(try .init(from: decoder))
        case .approveAccount: self = .approveAccount(try .init(from: decoder))
        case .suspendAccount: self = .suspendAccount(try .init(from: decoder))
        case .cancelPending: self = .cancelPending(try .init(from: decoder))
        case .proposeAuthorityChange: self = .proposeAuthorityChange(try .init(from: decoder))
        case .approveAuthorityChange: self = .approveAuthorityChange(try .init(from: decoder))
        case .withdrawAuthorityChange: self = .withdrawAuthorityChange(try .init(from: decoder))
        case .joinAuthorities: self = .joinAuthorities(try .init(from: decoder))
        case .reportDoubleVote: self = .reportDoubleVote(try .init(from: decoder))
        case .setRoutePolicy: self = .setRoutePolicy(try .init(from: decoder))
        case .setProgramme: self = .setProgramme(try .init(from: decoder))
        case .setAttestor: self = .setAttestor(try .init(from: decoder))
        case .registerAccount: self = .registerAccount(try .init(from: decoder))
        case .changeKeys: self = .changeKeys(try .init(from: decoder))
        case .changeDelegation: self = .changeDelegation(try .init(from: decoder))
        case .takeOver: self = .takeOver(try .init(from: decoder))
        case .commitProfile: self = .commitProfile(try .init(from: decoder))
        case .registerDevices: self = .registerDevices(try .init(from: decoder))
        case .updateDevice: self = .updateDevice(try .init(from: decoder))
        case .closeDevice: self = .closeDevice(try .init(from: decoder))
        case .handOverMeter: self = .handOverMeter(try .init(from: decoder))
        case .answerReservation: self = .answerReservation(try .init(from: decoder))
        case .reviewEvidence: self = .reviewEvidence(try .init(from: decoder))
        case .openProject: self = .openProject(try .init(from: decoder))
        case .assignDevices: self = .assignDevices(try .init(from: decoder))
        case .replaceMeter: self = .replaceMeter(try .init(from: decoder))
        case .submitReads: self = .submitReads(try .init(from: decoder))
        case .submitEvidence: self = .submitEvidence(try .init(from: decoder))
        case .attest: self = .attest(try .init(from: decoder))
        case .revokeAttestation: self = .revokeAttestation(try .init(from: decoder))
        case .issue: self = .issue(try .init(from: decoder))
        case .withdrawReads: self = .withdrawReads(try .init(from: decoder))
        case .mint: self = .mint(try .init(from: decoder))
        case .trade: self = .trade(try .init(from: decoder))
        case .redeem: self = .redeem(try .init(from: decoder))
        case .recordClaim: self = .recordClaim(try .init(from: decoder))
        case .retire: self = .retire(try .init(from: decoder))
        case .reserve: self = .reserve(try .init(from: decoder))
        case .changeReservation: self = .changeReservation(try .init(from: decoder))
        case .requestCertificates: self = .requestCertificates(try .init(from: decoder))
        case .anchorCertificates: self = .anchorCertificates(try .init(from: decoder))
        case .anchorRetirement: self = .anchorRetirement(try .init(from: decoder))
        case .offer: self = .offer(try .init(from: decoder))
        case .withdrawOffer: self = .withdrawOffer(try .init(from: decoder))
        case .buy: self = .buy(try .init(from: decoder))
        case .commentOnProposal: self = .commentOnProposal(try .init(from: decoder))
        case .declare: self = .declare(try .init(from: decoder))
        case .waiveAllowance: self = .waiveAllowance
        case .endRound: self = .endRound
        case .changeSponsor: self = .changeSponsor(try .init(from: decoder))
        case .setRate: self = .setRate(try .init(from: decoder))
        case .transferUnits: self = .transferUnits(try .init(from: decoder))
        case .extendOffer: self = .extendOffer(try .init(from: decoder))
        case .reduceOffer: self = .reduceOffer(try .init(from: decoder))
        case .suspendDevice: self = .suspendDevice(try .init(from: decoder))
        case .commitDocument: self = .commitDocument(try .init(from: decoder))
        case .reviewDocument: self = .reviewDocument(try .init(from: decoder))
        case .replaceTakeoverKey: self = .replaceTakeoverKey(try .init(from: decoder))
        case .openSale: self = .openSale(try .init(from: decoder))
        case .settleSale: self = .settleSale(try .init(from: decoder))
        case .inspect: self = .inspect(try .init(from: decoder))
        case .recall: self = .recall(try .init(from: decoder))
        case nil: self = .unknown(name: name)
        }
    }

    /// Nil for an action of a later version.
    package var name: ActionName? {
        switch self {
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
        case .setRoutePolicy: .setRoutePolicy
        case .setProgramme: .setProgramme
        case .setAttestor: .setAttestor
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
        case .openProject: .openProject
        case .assignDevices: .assignDevices
        case .replaceMeter: .replaceMeter
        case .submitReads: .submitReads
        case .submitEvidence: .submitEvidence
        case .attest: .attest
        case .revokeAttestation: .revokeAttestation
        case .issue: .issue
        case .withdrawReads: .withdrawReads
        case .mint: .mint
        case .trade: .trade
        case .redeem: .redeem
        case .recordClaim: .recordClaim
        case .retire: .retire
        case .reserve: .reserve
        case .changeReservation: .changeReservation
        case .requestCertificates: .requestCertificates
        case .anchorCertificates: .anchorCertificates
        case .anchorRetirement: .anchorRetirement
        case .offer: .offer
        case .withdrawOffer: .withdrawOffer
        case .buy: .buy
        case .setRate: .setRate
        case .commentOnProposal: .commentOnProposal
        case .declare: .declare
        case .waiveAllowance: .waiveAllowance
        case .changeSponsor: .changeSponsor
        case .endRound: .endRound
        case .transferUnits: .transferUnits
        case .extendOffer: .extendOffer
        case .reduceOffer: .reduceOffer
        case .suspendDevice: .suspendDevice
        case .commitDocument: .commitDocument
        case .reviewDocument: .reviewDocument
        case .replaceTakeoverKey: .replaceTakeoverKey
        case .openSale: .openSale
        case .settleSale: .settleSale
        case .inspect: .inspect
        case .recall: .recall
        case .unknown: nil
        }
    }
}
