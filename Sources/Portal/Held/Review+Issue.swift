import Client
import Wire

extension V1.Review {
    var awaitsIssue: Bool { status == .released && mintedByEntry == nil }
}
