import Foundation
import Primitives
package import Wire

extension ProofFile {
    /// What a file may speak of: each version knows some kinds by name, and what came later is in
    /// no file of it.
    ///
    /// A file is of the first version that can say all of it, so older programs check whatever they
    /// can understand, and refuse the others in their first step.
    package enum Version: Int, CaseIterable, Comparable, Sendable {
        case first = 1
        /// Readings that were taken back, too.
        case second
        /// Energy that was reserved, and readings that were reviewed, too.
        case third
        /// Verified energy, registries' certificates and sales, too.
        case fourth
        /// Offers of which a part was taken back, too.
        case fifth
        /// The fields of rules 7, the country, and proofs without readings, too.
        case sixth
        /// Sales in escrow, and registrations with the fields of rules 8, too.
        case seventh
        /// The parts of a claim's report, and nothing else.
        case eighth
        /// Recorded claims, grades, waiting rows, mints by other accounts, recalls, panels, and
        /// sales that a quorum settled.
        case ninth
        /// A registry's certificates in escrow, too.
        case tenth
        /// Requests to spend allowance, and groups, rounds and conditions, too.
        case eleventh

        package static func < (left: Version, right: Version) -> Bool {
            left.rawValue < right.rawValue
        }

        package var mediaType: String { "application/vnd.drec.proof.v\(rawValue)+json" }
    }
}

extension ProtoTransactionBody {
    /// The first version of the format that knows all of it; nil for what is in no proof.
    package var proofVersion: ProofFile.Version? {
        guard let actionVersion else { return nil }
        guard !usesAllowance, !isOfOperation else { return .eleventh }
        return statesPanels ? .ninth : hasSixthVersionField ? .sixth : actionVersion
    }

    private var isOfOperation: Bool {
        hasGroup || hasRound || !conditions.isEmpty || refersBack > 0
    }

    private var usesAllowance: Bool {
        switch action {
        case .submitReads(let action): action.usesAllowance
        case .mint(let action): action.usesAllowance
        default: false
        }
    }

    private var statesPanels: Bool {
        switch action {
        case .registerDevices(let action): action.devices.contains { $0.details.panelWatts > 0 }
        case .updateDevice(let action): action.details.panelWatts > 0
        default: false
        }
    }

    private var hasSixthVersionField: Bool {
        switch action {
        case .registerDevices(let action):
            action.devices.contains { $0.countsFrom > 0 || $0.succeeds > 0 }
        case .closeDevice(let action): action.buyer > 0
        case .submitReads(let action): !action.replaces.isEmpty || !action.counters.isEmpty
        case .submitEvidence(let action): !action.rows.isEmpty || !action.counters.isEmpty
        case .reserve(let action): action.localDays
        case .setRoutePolicy(let action): action.policy.attestorBond > 0
        case .openProject(let action): action.successor > 0
        default: false
        }
    }

    private var actionVersion: ProofFile.Version? {
        switch action {
        case .setParameters(let action):
            action.parameters.expectationSigmasPpm > 0
                ? .third : action.parameters.rules == 0 ? .first : .second
        case .answerReservation, .reviewEvidence, .reserve, .changeReservation: .third
        case .registerAccount(let action):
            action.hasConsent || action.allowsRecovery ? .seventh : .first
        case .changeKeys(let action): action.hasConsent ? .seventh : .first
        case .suspendAccount(let action): action.reason == .unspecified ? .first : .seventh
        case .openSale, .settleSale: .seventh
        case .setYield, .approveAccount, .cancelPending,
            .proposeAuthorityChange, .approveAuthorityChange, .withdrawAuthorityChange,
            .joinAuthorities, .reportDoubleVote, .changeDelegation,
            .takeOver, .commitProfile, .registerDevices, .updateDevice, .closeDevice,
            .handOverMeter, .submitReads, .trade, .redeem, .retire, nil:
            .first
        case .mint(let action): action.owner > 0 ? .ninth : .first
        case .withdrawReads(let action): action.later.isEmpty ? .second : .ninth
        case .setRoutePolicy, .setProgramme, .setAttestor, .openProject, .assignDevices,
            .replaceMeter, .submitEvidence, .attest, .revokeAttestation, .issue,
            .requestCertificates, .anchorCertificates, .anchorRetirement, .offer, .withdrawOffer,
            .buy, .transferUnits:
            .fourth
        case .reduceOffer: .fifth
        case .recall: .ninth
        case .extendOffer, .commitDocument, .reviewDocument, .suspendDevice, .replaceTakeoverKey,
            .recordClaim, .setRate, .inspect, .commentOnProposal, .declare, .waiveAllowance,
            .changeSponsor, .endRound:
            nil
        }
    }

    /// Whether a delegate can sign it with these roles, the bits that both its key and its
    /// delegation have.
    package func admitsDelegate(with roles: UInt32) -> Bool {
        // Only the account itself says who may act for it.
        if case .changeDelegation = action { return false }
        return right.map { $0.isDelegable && $0.permits(roles) } ?? false
    }

    /// What the action needs a key for; nil for actions that no proof has a use for.
    var right: KeyRight? {
        switch action {
        case .submitReads, .withdrawReads, .submitEvidence: .role(.metering)
        case .mint(let action): action.owner > 0 ? .ownKey : .role(.metering)
        case .trade, .redeem, .retire, .reserve, .offer, .withdrawOffer, .reduceOffer, .buy,
            .requestCertificates, .openSale:
            .role(.trading)
        case .settleSale: .role(account == AccountID.initiative.rawValue ? .admin : .trading)
        case .registerAccount, .changeDelegation: .role(.admin)
        case .registerDevices, .updateDevice, .closeDevice, .handOverMeter, .replaceMeter:
            .role(.devices)
        case .commitProfile(let action): .role(action.device == 0 ? .admin : .devices)
        case .attest, .anchorCertificates, .anchorRetirement: .ownRole(.attesting)
        case .revokeAttestation(let action):
            // The initiative takes back what a banned or suspended account had vouched for.
            action.attestor == account ? .ownRole(.attesting) : .role(.admin)
        case .issue: .ownKey
        case .recall(let action):
            action.step == .open
                ? .ownRole(.attesting) : action.step == .replace ? .role(.trading) : nil
        case .setRate, .inspect, .commentOnProposal, .declare, .waiveAllowance, .changeSponsor: nil
        case .endRound: nil
        case .setParameters, .setYield, .approveAccount, .suspendAccount, .cancelPending,
            .proposeAuthorityChange, .approveAuthorityChange, .withdrawAuthorityChange,
            .joinAuthorities, .reportDoubleVote, .changeKeys, .takeOver, .answerReservation,
            .reviewEvidence, .changeReservation, .setRoutePolicy, .setProgramme, .setAttestor,
            .openProject, .assignDevices, .transferUnits, .extendOffer, .commitDocument,
            .reviewDocument, .suspendDevice, .replaceTakeoverKey, .recordClaim, nil:
            nil
        }
    }
}

extension ProtoReceipt {
    /// The first version of the format that knows all of it.
    package var proofVersion: ProofFile.Version {
        guard previousRound == 0 else { return .eleventh }
        guard !events.contains(where: \.hasCertificatesInEscrow) else { return .tenth }
        guard !events.contains(where: \.hasNinthVersionField) else { return .ninth }
        return events.map { event -> ProofFile.Version in
            switch event.event {
            case .accountRegistered, .accountStatusChanged, .keyChanged, .delegationChanged,
                .profileCommitted, .devicesRegistered, .projectCreated, .deviceChanged,
                .governanceChanged, .readsAccepted, .authorityChangeMoved, .authorityJoined,
                .doubleVoteReported, nil:
                .first
            case .lotsMoved(let moved):
                switch moved.action {
                case .trade, .redeem, .retire, .unspecified, .UNRECOGNIZED:
                    (moved.consumed + moved.created).contains {
                        $0.status == .registryLocked || $0.status == .listed
                    } ? .fourth : .first
                case .offer, .withdrawOffer, .sell, .request, .release: .fourth
                case .escrow, .deliver, .cancelSale: .seventh
                case .mark, .replace: .ninth
                }
            case .energyPlaced(let placed):
                if placed.vintages.isEmpty {
                    placed.issues.contains { $0.reservation > 0 } ? .third : .first
                } else {
                    .sixth
                }
            case .readsWithdrawn(let withdrawn): withdrawn.skipped > 0 ? .sixth : .second
            case .energyIssued(let issued):
                issued.places.isEmpty && issued.skipped.isEmpty && issued.vintages.isEmpty
                    && issued.shortfall.isEmpty ? .fourth : .sixth
            case .certificatesMoved(let moved): moved.status == .cancelled ? .sixth : .fourth
            case .documentCommitted, .saleChanged, .documentReviewed, .suspensionChanged,
                .recoveryChanged:
                .seventh
            case .recallChanged, .inspectionChanged, .proposalChanged: .ninth
            case .reservationChanged, .evidenceReviewed: .third
            case .evidenceMoved, .energyFrozen, .sold, .unitsMoved, .devicesAssigned,
                .routeChanged:
                .fourth
            }
        }.max() ?? .first
    }
}

extension ProtoEvent {
    fileprivate var hasCertificatesInEscrow: Bool {
        guard case .lotsMoved(let moved) = event,
            [.escrow, .deliver, .cancelSale].contains(moved.action)
        else { return false }
        return (moved.consumed + moved.created).contains { $0.status == .registryLocked }
    }

    fileprivate var hasNinthVersionField: Bool {
        switch event {
        case .projectCreated(let created): created.grade != .unspecified
        case .readsAccepted(let accepted): !accepted.windowsRoot.isEmpty
        case .energyPlaced(let placed): !placed.waiting.isEmpty || placed.waitingWattHours > 0
        default: false
        }
    }
}

/// A value of the state that gained fields in later versions of the format.
package protocol ExtendedLeaf {
    /// The first version that knows all of it.
    var proofVersion: ProofFile.Version { get }
}

extension ProtoDeviceValue: ExtendedLeaf {
    package var proofVersion: ProofFile.Version {
        guard details.panelWatts == 0 else { return .ninth }
        return countsFrom > 0 || predecessor > 0 || buyer > 0 || successor > 0 ? .sixth : .first
    }
}

extension ProtoFrozenValue: ExtendedLeaf {
    package var proofVersion: ProofFile.Version { awaited ? .sixth : .first }
}

extension ProtoVerificationValue: ExtendedLeaf {
    package var proofVersion: ProofFile.Version {
        awaited.isEmpty && correctedRows.isEmpty && vintages.isEmpty ? .first : .sixth
    }
}
