import Primitives
import Synchronization

/// Decides whether a mail fails because of its recipient. Any other failure may be the mail
/// server's, which would otherwise cost every user their mail.
final class MailEvidence: Sendable {
    /// The number of days on which other mail must get through.
    private static let provingDays: Int = 3

    private let sender: String
    /// The latest days on which mail got through. A restart forgets them, which only keeps mail
    /// longer.
    private let days: Mutex<[UInt64]> = .init([])

    init(sender: String) { self.sender = sender }

    /// Whether the mail program's error has a permanent status about the destination (RFC 3463,
    /// RFC 7505). Its words depend on the program and the language, so they prove nothing.
    func blamesRecipient(_ complaint: String) -> Bool {
        // Some servers answer an unknown sender with the same status.
        complaint.contains(/5\d\d[ -]#?5\.(1\.([1236]|10)|2\.1)(?!\d)/)
            && !complaint.lowercased().contains(sender.lowercased())
    }

    func noteSuccess(to recipient: String, at now: UInt64) {
        // A server that refuses to relay still accepts mail for its own domain.
        guard Self.domain(of: recipient) != Self.domain(of: sender) else { return }
        let today: UInt64 = now / Timestamp.secondsPerDay
        days.withLock { days in
            if days.last != today { days = (days + [today]).suffix(Self.provingDays) }
        }
    }

    /// Whether other mail has got through on enough days since a failing one was made.
    func othersGotThrough(since made: UInt64) -> Bool {
        let day: UInt64 = made / Timestamp.secondsPerDay
        return days.withLock { $0.count { $0 > day } } == Self.provingDays
    }

    private static func domain(of address: String) -> String? {
        address.split(separator: "@").last?.lowercased()
    }
}
