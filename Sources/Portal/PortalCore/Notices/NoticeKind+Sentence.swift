import LedgerSchema
package import Localization
import Primitives

extension NoticeKind {
    /// A headline without a full stop, which is also the subject of a mail.
    package func sentence(amount: UInt64, name: Phrase = Phrase(verbatim: "")) -> Phrase {
        security(amount, name) ?? trading(amount, name) ?? readings(amount, name)
            ?? duties(amount, name) ?? business(amount, name) ?? recalls(amount, name)
            ?? Phrase(verbatim: rawValue)
    }

    private func security(_ amount: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .accessGranted: Phrase("{name} was given access to your account", ["name": name])
        case .accessEnded: Phrase("{name} no longer has access to your account", ["name": name])
        case .accountRecovered:
            Phrase("Your account’s recovery sheet was used, and all earlier access has ended")
        case .accountSuspended:
            name.description.isEmpty
                ? Phrase("This account has been suspended")
                : Phrase("{name} has suspended this account", ["name": name])
        case .accountApproved: Phrase("This account has been approved")
        case .suspendedAlone:
            Phrase("{name} has suspended an account or a device without a vote", ["name": name])
        case .approvalsAnnounced:
            Phrase("From {name}, your devices need a reviewer’s approval", ["name": name])
        case .mailRejected: Phrase("Mail to you was rejected: check your email address")
        case .portalRestored:
            Phrase(
                "This portal was restored from a backup of {name}. Later changes here are lost",
                ["name": name])
        case .loginLocked:
            Phrase(
                "The login of {name} is locked, because it was changed after the backup",
                ["name": name])
        case .passwordChanged: Phrase("Your password was changed")
        case .codesTurnedOn: Phrase("Two-factor login was turned on")
        case .codesTurnedOff: Phrase("Two-factor login was turned off")
        case .webhookAdded: Phrase("A webhook to {name} was added", ["name": name])
        case .certificatesFrozen: Phrase("Certificates that you hold or redeemed were frozen")
        case .certificatesDoubted:
            Phrase(
                "{amount} kWh are in doubt: do not sell, pay for or redeem them",
                ["amount": amount])
        case .certificatesCleared:
            Phrase(
                "A suspension is lifted, and no longer puts {amount} kWh in doubt",
                ["amount": amount])
        case .certificatesWithdrawn:
            Phrase(
                "{name} wrote off {amount} kWh of your certificates",
                ["name": name, "amount": amount])
        case .registryCancelled:
            Phrase("The registry cancelled its certificates for {amount} kWh", ["amount": amount])
        default: nil
        }
    }

    private func trading(_ amount: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .certificatesReceived:
            Phrase("Received {amount} kWh from {name}", ["amount": amount, "name": name])
        case .certificatesSold:
            Phrase("Sold {amount} kWh to {name}", ["amount": amount, "name": name])
        case .unitsReceived:
            Phrase(
                "Received {amount} EDM from {name}",
                ["amount": PhraseValue.number(amount.millionth), "name": name])
        case .orderDone: Phrase("Your order was done")
        case .orderFailed: Phrase("Your order was not done")
        case .orderChanged:
            Phrase("Your monthly orders now redeem only energy of the electricity’s own year")
        case .reservationRequested:
            Phrase("{name} asks to reserve your devices’ energy", ["name": name])
        case .reservationAccepted: Phrase("{name} accepted your reservation", ["name": name])
        case .reservationDeclined: Phrase("{name} declined your reservation", ["name": name])
        case .reservationChanged:
            Phrase("{name} changed a reservation of your devices", ["name": name])
        case .registryIssued:
            Phrase("The registry issued its certificates for {amount} kWh", ["amount": amount])
        case .registryRefused:
            Phrase("The registry refused your request for {amount} kWh", ["amount": amount])
        case .registryDeadline: Phrase("Reminder: {deadline}", ["deadline": name])
        // These two are a day's running total, which a correction does not reduce.
        case .issued:
            Phrase(
                "The day’s total issued to you is {amount} kWh, before any withdrawals",
                ["amount": amount])
        case .issuedToClients:
            Phrase(
                "The day’s total issued to your clients is {amount} kWh, before any withdrawals",
                ["amount": amount])
        default: nil
        }
    }

    private func readings(_ count: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .importDone: Phrase("Your file is recorded")
        case .importRefusedRows:
            Phrase(
                "{count} row of your file was refused",
                plural: "{count} rows of your file were refused", count: count)
        case .importStopped: Phrase("Your file was not recorded")
        case .sourceFailed: Phrase("Readings from {source} could not be fetched", ["source": name])
        case .sourceStopped:
            Phrase("{source} has stopped and needs your attention", ["source": name])
        case .sourceRefused: Phrase("Some readings from {source} were refused", ["source": name])
        case .sourceDiffers:
            Phrase("{source} has changed readings that cannot be corrected", ["source": name])
        case .sourceReset: Phrase("A counter of {source} was reset or has jumped", ["source": name])
        case .sourceUnknownDevices:
            Phrase("{source} has payments without a device", ["source": name])
        case .sourceNewSites:
            Phrase(
                "{source} has {count} new site", plural: "{source} has {count} new sites",
                count: count, ["source": name])
        case .sourceSilent:
            Phrase(
                "{count} site of {source} has been silent for a week",
                plural: "{count} sites of {source} have been silent for a week", count: count,
                ["source": name])
        case .readingsHeld:
            Phrase(
                "{count} batch of readings is held for a review",
                plural: "{count} batches of readings are held for a review", count: count)
        case .readingsReleased:
            Phrase(
                "{name} released {count} batch of readings",
                plural: "{name} released {count} batches of readings", count: count, ["name": name])
        case .readingsRejected:
            Phrase(
                "{name} rejected {count} batch of readings",
                plural: "{name} rejected {count} batches of readings", count: count, ["name": name])
        case .readingsAttested:
            Phrase(
                "{name} attested {count} batch of readings",
                plural: "{name} attested {count} batches of readings", count: count, ["name": name])
        case .attestationRevoked:
            Phrase(
                "{name} revoked {count} attestation",
                plural: "{name} revoked {count} attestations", count: count, ["name": name])
        default: nil
        }
    }

    private func duties(_ count: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .reviewsWaiting:
            Phrase(
                "{count} batch of readings is awaiting your review",
                plural: "{count} batches of readings are awaiting your review", count: count)
        case .attestationsWaiting:
            Phrase(
                "{count} batch of readings is awaiting your attestation",
                plural: "{count} batches of readings are awaiting your attestation", count: count)
        case .registryRequestsWaiting: Phrase("The registry has requests to answer")
        case .accountPending:
            Phrase(
                "{count} account is waiting for approval",
                plural: "{count} accounts are waiting for approval", count: count)
        case .applicationReceived:
            Phrase(
                "{count} person has applied for an account",
                plural: "{count} people have applied for an account", count: count)
        case .applicationAccepted: Phrase("Your account was created")
        case .applicationDeclined: Phrase("Your account was declined")
        case .tokenExpiring: Phrase("The API token {name} expires within a week", ["name": name])
        case .webhookStopped: Phrase("The webhook to {name} has stopped", ["name": name])
        case .authorityChangeProposed: Phrase("A change of the members awaits your vote")
        case .proposalMade:
            Phrase(
                "Members have made {count} proposal", plural: "Members have made {count} proposals",
                count: count)
        case .votingOpen:
            Phrase(
                "{count} proposal awaits your vote", plural: "{count} proposals await your vote",
                count: count)
        case .networkStalled: Phrase("The network has stopped confirming transactions")
        case .networkResumed: Phrase("The network confirms transactions again")
        default: nil
        }
    }
}
