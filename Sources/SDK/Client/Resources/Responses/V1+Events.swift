import LedgerSchema

extension V1 {
    /// An effect of a transaction.
    package protocol Event: Response {}

    /// The member that distinguishes the kinds of actions and of events.
    struct Tag: Decodable {
        let name: String
    }

    /// A transaction's events in order, without the kinds that later versions added.
    package struct Events: Response {
        private let events: [any Event]

        package init(_ events: [any Event] = []) { self.events = events }

        package init(from decoder: any Decoder) throws {
            events = try [AnyEvent](from: decoder).compactMap(\.event)
        }

        package func first<Kind: Event>(_ kind: Kind.Type) -> Kind? { all(kind).first }

        package func all<Kind: Event>(_ kind: Kind.Type) -> [Kind] {
            events.compactMap { $0 as? Kind }
        }
    }

    private struct AnyEvent: Decodable {
        let event: (any Event)?

        init(from decoder: any Decoder) throws {
            let name = EventName(rawValue: try Tag(from: decoder).name)
            event = try name?.response.init(from: decoder)
        }
    }
}

extension EventName {
    fileprivate var response: any V1.Event.Type {
        switch self {
        case .accountRegistered: V1.AccountRegistered.self
        case .accountStatusChanged: V1.AccountStatusChanged.self
        case .keyChanged: V1.KeyChanged.self
        case .delegationChanged: V1.DelegationChanged.self
        case .profileCommitted: V1.ProfileCommitted.self
        case .devicesRegistered: V1.DevicesRegistered.self
        case .projectCreated: V1.ProjectCreated.self
        case .deviceChanged: V1.DeviceChanged.self
        case .governanceChanged: V1.GovernanceChanged.self
        case .readsAccepted: V1.ReadsAccepted.self
        case .readsWithdrawn: V1.ReadsWithdrawn.self
        case .energyPlaced: V1.EnergyPlaced.self
        case .lotsMoved: V1.LotsMoved.self
        case .reservationChanged: V1.ReservationChanged.self
        case .evidenceReviewed: V1.EvidenceReviewed.self
        case .authorityChangeMoved: V1.AuthorityChangeMoved.self
        case .authorityJoined: V1.AuthorityJoined.self
        case .doubleVoteReported: V1.DoubleVoteReported.self
        case .evidenceMoved: V1.EvidenceMoved.self
        case .energyIssued: V1.EnergyIssued.self
        case .energyFrozen: V1.EnergyFrozen.self
        case .certificatesMoved: V1.CertificatesMoved.self
        case .sold: V1.Sold.self
        case .unitsMoved: V1.UnitsMoved.self
        case .devicesAssigned: V1.DevicesAssigned.self
        case .routeChanged: V1.RouteChanged.self
        case .documentCommitted: V1.DocumentCommitted.self
        case .saleChanged: V1.SaleChanged.self
        case .documentReviewed: V1.DocumentReviewed.self
        case .suspensionChanged: V1.SuspensionChanged.self
        case .recoveryChanged: V1.RecoveryChanged.self
        case .inspectionChanged: V1.InspectionChanged.self
        case .proposalChanged: V1.ProposalChanged.self
        case .recallChanged: V1.RecallChanged.self
        }
    }
}
