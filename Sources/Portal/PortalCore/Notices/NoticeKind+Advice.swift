import Localization

extension NoticeKind {
    /// The next step for the reader of a mail. Nil for news that needs none.
    var advice: Phrase? { accountAdvice ?? energyAdvice }

    private var accountAdvice: Phrase? {
        switch self {
        case .accessGranted, .accessEnded, .webhookAdded:
            Phrase("If you did not expect this, check who has access to your account.")
        case .accountRecovered, .passwordChanged, .codesTurnedOn, .codesTurnedOff, .recoveryChanged:
            Phrase("If you did not expect this, contact the portal’s operator now.")
        case .recoveryPending:
            Phrase("If you did not ask for this, cancel it now: it gives control of your account.")
        case .accountSuspended, .deviceSuspended, .pageWithdrawn, .applicationDeclined:
            Phrase("Check the reason. If you disagree, contact the organisation that decided.")
        case .accountApproved, .applicationAccepted:
            Phrase("Log in to see your next steps.")
        case .portalRestored, .loginLocked:
            Phrase(
                """
                Check your users and tokens, and whether two-factor login is required. Repeat \
                the changes that were lost.
                """)
        case .tokenExpiring:
            Phrase("Create a new token, and give it to the program that uses this one.")
        case .webhookStopped, .mailRejected:
            Phrase("Messages do not arrive. Check the address and its server.")
        case .authorityChangeProposed, .proposalMade, .votingOpen, .accountPending:
            Phrase("Read what is proposed. If you agree, approve it once voting is open.")
        case .suspendedAlone, .megawattApproved, .registrarSilent:
            Phrase("Check whether the members need to act.")
        case .networkStalled:
            Phrase(
                "Nothing can be recorded for now. Check your node, and contact the other members.")
        case .applicationReceived, .requestReceived, .reservationRequested, .sponsorOffered,
            .reviewsWaiting, .attestationsWaiting, .registryRequestsWaiting, .reportReceived:
            Phrase("The next step is yours. Read the details, then decide.")
        case .caseMessage, .papersReceived, .saleMessage:
            Phrase(
                "The message is private, so it is not in this mail. Read it, and answer if needed.")
        default: nil
        }
    }

    private var energyAdvice: Phrase? {
        switch self {
        case .certificatesFrozen, .certificatesDoubted, .certificatesWithdrawn, .registryCancelled,
            .recallUpheld:
            Phrase("Check which certificates are affected, and whether a sale or report uses them.")
        case .certificatesRecalled:
            Phrase("Their producer owes replacements. The recall’s page shows your next step.")
        case .deviceUnconfirmed:
            Phrase("This can lead to a recall. If the finding is wrong, tell the inspector now.")
        case .recallOpened, .recallAppealed, .replacementsOwed:
            Phrase("Read the reasons. The recall’s page shows the deadline and your next step.")
        case .certificatesReplaced:
            Phrase("If you had redeemed the recalled certificates, redeem their replacements.")
        case .saleOpened, .salePaid, .paymentDue, .paymentOverdue, .saleCancelled:
            Phrase("Compare the sale’s invoices with your bank statement.")
        case .orderChanged:
            Phrase("If an order should also take energy of other years, end it and place it again.")
        case .invoiceDue:
            Phrase("Open the sale, and send its invoice.")
        case .reservationChanged, .reservationDeclined:
            Phrase("Check how this affects the energy that you planned to buy or sell.")
        case .registryStep, .registryReminder, .registryDeadline:
            Phrase("Complete the open steps, and record them in the portal.")
        case .orderFailed, .registryRefused, .importRefusedRows, .importStopped, .readingsRejected,
            .attestationRevoked, .paymentsRefused, .sourceRefused:
            Phrase("Read the reason, and correct its cause before the next attempt.")
        case .sourceFailed, .sourceStopped, .sourceSilent, .sourceDiffers, .sourceReset:
            Phrase("Readings may be missing or incorrect. Check the source and its meters.")
        case .sourceNewSites, .sourceUnknownDevices:
            Phrase("Register or link the devices, so that their energy is recorded.")
        case .deviceSold:
            Phrase(
                """
                Take the device over, so that you can record its energy. An approval does not pass \
                to you.
                """)
        case .readingsHeld:
            Phrase(
                "These readings earn no certificates until a reviewer releases them. Check them.")
        case .approvalsAnnounced, .approvalRevoked, .approvalStopped, .productLineStopped,
            .issuedAsDeclared:
            Phrase("Check which devices lack an approval. A reviewer needs their papers.")
        case .papersApproved, .readingsReleased, .readingsAttested, .importDone:
            Phrase("Check whether any energy is still waiting for its certificates.")
        default: nil
        }
    }
}
