import SwiftProtobuf
package import Wire

/// What a transaction caused, by its name in JSON.
package enum EventName: String, CaseIterable, Sendable {
    case accountRegistered
    case accountStatusChanged
    case keyChanged
    case delegationChanged
    case profileCommitted
    case devicesRegistered
    case projectCreated
    case deviceChanged
    case governanceChanged
    case readsAccepted
    case readsWithdrawn
    case energyPlaced
    case lotsMoved
    case reservationChanged
    case evidenceReviewed
    case authorityChangeMoved
    case authorityJoined
    case doubleVoteReported
    case evidenceMoved
    case energyIssued
    case energyFrozen
    case certificatesMoved
    case sold
    case unitsMoved
    case devicesAssigned
    case routeChanged
    case documentCommitted
    case saleChanged
    case documentReviewed
    case suspensionChanged
    case recoveryChanged
    case recallChanged
    case inspectionChanged
    case proposalChanged

    /// The fields of what happened.
    package var type: RecordType {
        guard let event = (try? ProtoEvent(jsonString: "{\"\(rawValue)\":{}}"))?.event else {
            preconditionFailure("an event's name is that of its field")
        }
        return event.described.type
    }
}

extension ProtoEvent.OneOf_Event {
    /// The one place that leads from an event to its description.
    package var described: DescribedEvent {
        switch self {
        case .accountRegistered(let event): AccountEvents.registered.of(event)
        case .accountStatusChanged(let event): AccountEvents.statusChanged.of(event)
        case .keyChanged(let event): AccountEvents.keyChanged.of(event)
        case .delegationChanged(let event): AccountEvents.delegationChanged.of(event)
        case .profileCommitted(let event): AccountEvents.profileCommitted.of(event)
        case .devicesRegistered(let event): DeviceEvents.registered.of(event)
        case .projectCreated(let event): DeviceEvents.projectCreated.of(event)
        case .deviceChanged(let event): DeviceEvents.changed.of(event)
        case .governanceChanged(let event): GovernanceEvents.changed.of(event)
        case .readsAccepted(let event): CertificateEvents.readsAccepted.of(event)
        case .readsWithdrawn(let event): CertificateEvents.readsWithdrawn.of(event)
        case .energyPlaced(let event): CertificateEvents.energyPlaced.of(event)
        case .lotsMoved(let event): CertificateEvents.lotsMoved.of(event)
        case .reservationChanged(let event): ReservationEvents.changed.of(event)
        case .evidenceReviewed(let event): ReviewActions.reviewed.of(event)
        case .authorityChangeMoved(let event): AuthorityEvents.changeMoved.of(event)
        case .authorityJoined(let event): AuthorityEvents.joined.of(event)
        case .doubleVoteReported(let event): AuthorityEvents.doubleVoteReported.of(event)
        case .evidenceMoved(let event): AttestationEvents.moved.of(event)
        case .energyIssued(let event): AttestationEvents.issued.of(event)
        case .energyFrozen(let event): AttestationEvents.frozen.of(event)
        case .certificatesMoved(let event): RegistryActions.moved.of(event)
        case .sold(let event): MarketActions.sold.of(event)
        case .unitsMoved(let event): MarketActions.unitsMoved.of(event)
        case .devicesAssigned(let event): AttestationEvents.assigned.of(event)
        case .routeChanged(let event): RouteActions.changed.of(event)
        case .documentCommitted(let event): DocumentActions.committed.of(event)
        case .saleChanged(let event): SaleActions.changed.of(event)
        case .documentReviewed(let event): OversightActions.reviewed.of(event)
        case .suspensionChanged(let event): OversightActions.suspensionChanged.of(event)
        case .recoveryChanged(let event): OversightActions.recoveryChanged.of(event)
        case .inspectionChanged(let event): InspectionActions.changed.of(event)
        case .proposalChanged(let event): GovernanceEvents.proposalChanged.of(event)
        case .recallChanged(let event): RecallActions.changed.of(event)
        }
    }
}
