import Localization

extension NoticeKind {
    func aboutClients(_ amount: UInt64, _ name: Phrase) -> Phrase? {
        switch self {
        case .sponsorOffered: Phrase("{name} has agreed to become your sponsor", ["name": name])
        case .clientJoined: Phrase("{name} has chosen you as its sponsor", ["name": name])
        case .clientLeft: Phrase("{name} has changed to another sponsor", ["name": name])
        case .deviceSold: Phrase("{name} has sold you a device", ["name": name])
        case .shareReceived: Phrase("Your share of a sale has changed")
        case .productLineStopped: Phrase("A standing approval has ended")
        case .paymentsRefused:
            Phrase(
                "Kept payments cannot be recorded, and are tried again daily: {reason}",
                ["reason": name])
        default: nil
        }
    }
}
