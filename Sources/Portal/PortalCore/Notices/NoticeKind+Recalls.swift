import Localization

extension NoticeKind {
    func recalls(_ amount: UInt64, _ name: Phrase) -> Phrase? {
        let values: KeyValuePairs<String, any PhraseArgument> = ["amount": amount, "name": name]
        return switch self {
        case .recallOpened:
            Phrase("{name} proposes to recall {amount} kWh of your energy as false", values)
        case .certificatesRecalled:
            Phrase(
                "{amount} kWh are recalled as false, and no longer count",
                ["amount": amount])
        case .replacementsOwed:
            Phrase(
                "{amount} kWh of your energy are recalled: replace what others hold, or appeal",
                ["amount": amount])
        case .recallAppealed: Phrase("{name} appealed against a recall of {amount} kWh", values)
        case .recallUpheld:
            Phrase("The initiative upheld the recall of {amount} kWh", ["amount": amount])
        case .recallDismissed:
            Phrase("The recall of {amount} kWh is dismissed", ["amount": amount])
        case .certificatesReplaced:
            Phrase("{amount} recalled kWh were replaced", ["amount": amount])
        case .approvalStopped:
            Phrase(
                "The approval of {count} device has paused or ended",
                plural: "The approvals of {count} devices have paused or ended", count: amount)
        case .megawattApproved: Phrase("{name} has approved over {amount} MW this year", values)
        default: registrySteps(amount, name)
        }
    }
}
