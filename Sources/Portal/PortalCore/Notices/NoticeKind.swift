package import Ledger
package import Localization

/// The kinds of notices. Their names are stored, and sent to webhooks.
package enum NoticeKind: String, CaseIterable, Sendable {
    case accessGranted, accessEnded, accountRecovered, accountSuspended, accountApproved
    case passwordChanged, codesTurnedOn, codesTurnedOff, webhookAdded
    case portalRestored, loginLocked
    case certificatesFrozen, certificatesDoubted, certificatesCleared
    case certificatesWithdrawn, registryCancelled

    case certificatesReceived, certificatesSold, unitsReceived, orderDone, orderFailed
    case orderChanged
    case reservationRequested, reservationAccepted, reservationDeclined, reservationChanged
    case registryIssued, registryRefused, registryDeadline

    case importDone, importRefusedRows, importStopped, sourceFailed
    case sourceStopped, sourceNewSites, sourceSilent, sourceRefused, sourceDiffers
    case sourceReset, sourceUnknownDevices
    case readingsHeld, readingsReleased, readingsRejected, readingsAttested, attestationRevoked

    case issued, issuedToClients

    case reviewsWaiting, attestationsWaiting, registryRequestsWaiting

    case applicationReceived, applicationAccepted, applicationDeclined, accountPending
    case tokenExpiring, webhookStopped, authorityChangeProposed, networkStalled, networkResumed
    case proposalMade, votingOpen, suspendedAlone, approvalsAnnounced, mailRejected

    case requestReceived, saleMessage, saleOpened, salePaid, saleDelivered, saleCancelled
    case paymentDue, paymentOverdue, invoiceDue
    case papersReceived, papersApproved, approvalRevoked, caseMessage, reportReceived
    case pageWithdrawn, deviceSuspended, deviceReinstated, recoveryPending, recoveryChanged
    case certificatesRecalled, recallOpened, replacementsOwed, recallAppealed, recallUpheld
    case recallDismissed, certificatesReplaced, approvalStopped, megawattApproved
    case registryStep, registryReminder, registrarSilent, issuedAsDeclared
    case sponsorOffered, clientJoined, clientLeft, shareReceived, productLineStopped,
        paymentsRefused
    case deviceUnconfirmed, deviceSold

    /// When a notice is sent. It appears on the pages immediately.
    enum Pace: Sendable {
        case single
        /// Singly, until one sender has caused many within an hour. The rest is added up hourly.
        case singleUntilMany
        /// The first one immediately. Those that follow are added up, and sent after a pause.
        case summed
        /// Added up until midnight.
        case daily
    }

    /// Who gets a notice, when, and the page that it leads to.
    package struct Rule: Sendable {
        package let topic: NoticeTopic
        /// A user needs one of these.
        package let roles: KeyRoles
        let pace: Pace
        let path: PortalURL

        init(_ topic: NoticeTopic, _ roles: KeyRoles, _ pace: Pace, _ path: PortalURL) {
            self.topic = topic
            self.roles = roles
            self.pace = pace
            self.path = path
        }

        fileprivate static var registryStep: Rule {
            .init(.trading, [.trading, .attesting], .singleUntilMany, .registryCertificates)
        }
        fileprivate static var keys: Rule { .init(.security, .admin, .single, .keys) }
        fileprivate static var clients: Rule { .init(.administration, .admin, .summed, .clients) }
        fileprivate static var departure: Rule { .init(.administration, .all, .single, .clients) }
        fileprivate static var login: Rule { .init(.security, .all, .single, .settings) }
        fileprivate static var loss: Rule { .init(.security, .trading, .summed, .certificates) }
        fileprivate static var holdings: Rule { .init(.trading, .trading, .summed, .certificates) }
        fileprivate static var vote: Rule { .init(.administration, .admin, .summed, .network) }
        fileprivate static var heldReadings: Rule { .init(.readings, .metering, .summed, .reviews) }
        fileprivate static var sanction: Rule {
            .init(.security, [.admin, .devices], .single, .projects)
        }
        fileprivate static var standing: Rule {
            .init(.security, [.trading, .attesting], .summed, .certificates)
        }
        fileprivate static var applicationAnswer: Rule {
            .init(.administration, .all, .single, .overview)
        }
    }

    package var rule: Rule {
        switch self {
        case .accessGranted, .accessEnded: Rule(.security, .admin, .single, .people)
        case .accountRecovered: Rule(.security, .all, .single, .help)
        case .accountApproved, .accountSuspended: Rule(.security, .all, .single, .overview)
        case .passwordChanged, .codesTurnedOn, .codesTurnedOff, .mailRejected: .login
        case .recoveryPending, .recoveryChanged, .sponsorOffered: .keys
        case .pageWithdrawn, .deviceSuspended, .deviceReinstated: .sanction
        case .requestReceived, .saleMessage: Rule(.trading, .trading, .singleUntilMany, .sales)
        case .saleOpened, .salePaid, .saleDelivered, .saleCancelled,
            .paymentDue, .paymentOverdue, .invoiceDue:
            Rule(.trading, .trading, .single, .sales)
        case .papersReceived, .papersApproved, .approvalRevoked, .approvalsAnnounced,
            .approvalStopped, .productLineStopped:
            Rule(.administration, [.devices, .attesting], .singleUntilMany, .papers)
        case .caseMessage: Rule(.administration, .admin, .singleUntilMany, .cases)
        case .deviceUnconfirmed: Rule(.security, .admin, .singleUntilMany, .cases)
        case .deviceSold: Rule(.administration, .devices, .singleUntilMany, .devices)
        case .reportReceived: Rule(.administration, .admin, .summed, .cases)
        case .portalRestored, .loginLocked: Rule(.security, .admin, .single, .help.at("restored"))
        case .webhookAdded: Rule(.security, .admin, .single, .webhooks)
        case .certificatesFrozen, .certificatesWithdrawn, .registryCancelled: .loss
        case .certificatesDoubted, .certificatesCleared: .standing
        case .certificatesRecalled, .recallUpheld, .recallDismissed, .certificatesReplaced,
            .replacementsOwed:
            Rule(.security, [.trading, .attesting], .summed, .recalls)
        case .recallOpened, .recallAppealed: Rule(.security, .admin, .summed, .recalls)
        case .certificatesReceived, .registryIssued, .registryRefused: .holdings
        case .registryStep, .registryReminder: .registryStep
        case .issuedAsDeclared: Rule(.readings, [.devices, .metering], .summed, .papers)
        case .registryDeadline: Rule(.trading, .trading, .single, .registryCertificates)
        case .certificatesSold, .unitsReceived: Rule(.trading, .trading, .summed, .market)
        case .orderDone, .orderFailed, .orderChanged: Rule(.trading, .trading, .single, .orders)
        case .reservationRequested, .reservationAccepted, .reservationDeclined, .reservationChanged:
            Rule(.trading, .trading, .summed, .reservations)
        case .importDone, .importRefusedRows, .importStopped, .sourceFailed, .paymentsRefused:
            Rule(.readings, [.devices, .metering], .single, .overview)
        case .sourceStopped, .sourceReset, .sourceUnknownDevices, .sourceNewSites, .sourceSilent,
            .sourceRefused, .sourceDiffers:
            Rule(.readings, [.admin, .devices, .metering], .single, .sources)
        case .readingsHeld, .readingsReleased, .readingsRejected: .heldReadings
        case .readingsAttested, .attestationRevoked: Rule(.readings, .metering, .summed, .market)
        case .issued: Rule(.issuance, [.metering, .trading], .daily, .certificates)
        case .issuedToClients: Rule(.issuance, [.metering, .trading], .daily, .clients)
        case .reviewsWaiting: Rule(.oversight, .attesting, .single, .reviews)
        case .attestationsWaiting: Rule(.oversight, .attesting, .single, .attestations)
        case .registryRequestsWaiting: Rule(.oversight, .attesting, .single, .registry)
        case .applicationReceived: .clients
        case .clientJoined, .clientLeft: .departure
        case .shareReceived: Rule(.trading, .trading, .summed, .earnings)
        case .applicationAccepted, .applicationDeclined: .applicationAnswer
        case .tokenExpiring: Rule(.administration, .admin, .single, .people)
        case .webhookStopped: Rule(.administration, .admin, .single, .webhooks)
        case .proposalMade, .votingOpen, .suspendedAlone, .accountPending: .vote
        case .authorityChangeProposed, .networkStalled, .networkResumed, .megawattApproved,
            .registrarSilent:
            Rule(.administration, .admin, .single, .network)
        }
    }

    /// Whether it concerns one user's login, and so stays out of the account's webhooks.
    package var isAboutLogin: Bool { rule.path == .settings }

    /// Whether users hear of it although the same entry has ended their access.
    var endsAccess: Bool { self == .accessEnded || self == .accountRecovered }

    package var isBadNews: Bool {
        switch self {
        case .accountRecovered, .accountSuspended, .certificatesFrozen, .certificatesWithdrawn,
            .registryCancelled, .registryRefused, .orderFailed, .importRefusedRows, .importStopped,
            .sourceFailed, .readingsRejected, .attestationRevoked, .webhookStopped, .networkStalled,
            .deviceSuspended, .pageWithdrawn, .approvalRevoked, .approvalStopped, .paymentOverdue,
            .productLineStopped, .paymentsRefused, .sourceStopped, .deviceUnconfirmed,
            .sourceSilent, .sourceRefused, .sourceDiffers, .certificatesDoubted,
            .certificatesRecalled, .recallOpened, .replacementsOwed, .portalRestored, .loginLocked:
            true
        default: false
        }
    }
}

/// A group of notices whose mail a user can turn off together. The names are stored.
package enum NoticeTopic: String, CaseIterable, Sendable {
    case security, trading, readings, issuance, oversight, administration

    package var isOptional: Bool { self != .security }

    package var label: Phrase {
        switch self {
        case .security: Phrase("Security: access, suspensions, recalls and inspections")
        case .trading: Phrase("Transfers, sales, reservations and orders")
        case .readings: Phrase("Imports, and decisions on your readings")
        case .issuance: Phrase("Issued certificates, once a day")
        case .oversight: Phrase("Work that awaits you, once a day")
        case .administration: Phrase("Applications, cases, papers, tokens and the network")
        }
    }
}
