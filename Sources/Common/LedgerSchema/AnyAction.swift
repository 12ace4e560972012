package import Ledger
import SwiftProtobuf
package import Wire

/// What a transaction asks for.
package typealias AnyAction = ProtoTransactionBody.OneOf_Action

extension AnyAction {
    /// The one place that leads from an action to its description.
    package var described: DescribedAction {
        switch self {
        case .setParameters(let action): GovernanceActions.setParameters.of(action)
        case .setYield(let action): GovernanceActions.setYield.of(action)
        case .approveAccount(let action): AccountActions.approve.of(action)
        case .suspendAccount(let action): AccountActions.suspend.of(action)
        case .cancelPending(let action): GovernanceActions.cancelPending.of(action)
        case .proposeAuthorityChange(let action): AuthorityActions.propose.of(action)
        case .approveAuthorityChange(let action): AuthorityActions.approve.of(action)
        case .withdrawAuthorityChange(let action): AuthorityActions.withdraw.of(action)
        case .joinAuthorities(let action): AuthorityActions.join.of(action)
        case .reportDoubleVote(let action): AuthorityActions.reportDoubleVote.of(action)
        case .registerAccount(let action): AccountActions.register.of(action)
        case .changeKeys(let action): AccountActions.changeKeys.of(action)
        case .changeDelegation(let action): AccountActions.changeDelegation.of(action)
        case .takeOver(let action): AccountActions.takeOver.of(action)
        case .commitProfile(let action): AccountActions.commitProfile.of(action)
        case .registerDevices(let action): DeviceActions.register.of(action)
        case .updateDevice(let action): DeviceActions.update.of(action)
        case .closeDevice(let action): DeviceActions.close.of(action)
        case .handOverMeter(let action): DeviceActions.handOverMeter.of(action)
        case .answerReservation(let action): ReservationActions.answer.of(action)
        case .reviewEvidence(let action): ReviewActions.review.of(action)
        case .submitReads(let action): CertificateActions.submitReads.of(action)
        case .withdrawReads(let action): CertificateActions.withdrawReads.of(action)
        case .mint(let action): CertificateActions.mint.of(action)
        case .trade(let action): CertificateActions.trade.of(action)
        case .redeem(let action): CertificateActions.redeem.of(action)
        case .recordClaim(let action): CertificateActions.recordClaim.of(action)
        case .retire(let action): CertificateActions.retire.of(action)
        case .reserve(let action): ReservationActions.reserve.of(action)
        case .changeReservation(let action): ReservationActions.change.of(action)
        case .setRoutePolicy(let action): RouteActions.setPolicy.of(action)
        case .setProgramme(let action): RouteActions.setProgramme.of(action)
        case .setAttestor(let action): RouteActions.setAttestor.of(action)
        case .openProject(let action): AttestationActions.openProject.of(action)
        case .assignDevices(let action): AttestationActions.assignDevices.of(action)
        case .replaceMeter(let action): AttestationActions.replaceMeter.of(action)
        case .submitEvidence(let action): AttestationActions.submitEvidence.of(action)
        case .attest(let action): AttestationActions.attest.of(action)
        case .revokeAttestation(let action): AttestationActions.revoke.of(action)
        case .issue(let action): AttestationActions.issue.of(action)
        case .requestCertificates(let action): RegistryActions.request.of(action)
        case .anchorCertificates(let action): RegistryActions.anchor.of(action)
        case .anchorRetirement(let action): RegistryActions.anchorRetirement.of(action)
        case .offer(let action): MarketActions.offer.of(action)
        case .withdrawOffer(let action): MarketActions.withdraw.of(action)
        case .buy(let action): MarketActions.buy.of(action)
        case .commentOnProposal(let action): AuthorityActions.comment.of(action)
        case .declare(let action): DeclarationActions.declare.of(action)
        case .waiveAllowance(let action): DeclarationActions.waiveAllowance.of(action)
        case .changeSponsor(let action): AccountActions.changeSponsor.of(action)
        case .endRound(let action): OperationActions.endRound.of(action)
        case .setRate(let action): MarketActions.setRate.of(action)
        case .transferUnits(let action): MarketActions.transfer.of(action)
        case .extendOffer(let action): MarketActions.extend.of(action)
        case .reduceOffer(let action): MarketActions.reduce.of(action)
        case .suspendDevice(let action): OversightActions.suspendDevice.of(action)
        case .commitDocument(let action): DocumentActions.commit.of(action)
        case .reviewDocument(let action): OversightActions.review.of(action)
        case .replaceTakeoverKey(let action): OversightActions.replaceTakeoverKey.of(action)
        case .openSale(let action): SaleActions.open.of(action)
        case .settleSale(let action): SaleActions.settle.of(action)
        case .inspect(let action): InspectionActions.inspect.of(action)
        case .recall(let action): RecallActions.recall.of(action)
        }
    }
}

extension ActionName {
    /// Of such an action with nothing filled in.
    package var described: DescribedAction {
        guard let action = (try? ProtoTransactionBody(jsonString: "{\"\(self)\":{}}"))?.action
        else {
            preconditionFailure("an action's name is that of its field")
        }
        return action.described
    }
}
