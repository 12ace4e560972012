import Wire

extension V1.Review {
    package var awaitsIssue: Bool { status == .released && mintedByEntry == nil }
}
