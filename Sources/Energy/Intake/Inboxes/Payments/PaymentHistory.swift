package import Primitives

/// All that is known of one device's payments, by whichever way they came.
package struct PaymentHistory: Equatable, Sendable {
    /// A payment without its amount and payer.
    package struct Payment: Equatable, Sendable {
        /// A hash of its id; 0 if it has none.
        package let id: UInt64
        package let paid: Timestamp
        /// 0 if it was reversed, and ``failed`` if it never arrived.
        package let days: Int
        /// The account that sent it first; 0 for an inbox.
        package fileprivate(set) var sender: AccountID

        package static let failed: Int = -1

        /// It fits into a signed integer, and is 0 only for an empty id.
        package static func hash(ofID text: String) -> UInt64 {
            text.isEmpty
                ? 0
                : Digest.sha256(Array(text.utf8)).bytes.prefix(7).reduce(1) { $0 << 8 | UInt64($1) }
        }

        package init(id: UInt64 = 0, paid: Timestamp, days: Int, sender: AccountID = .init(0)) {
            self.sender = sender
            self.id = id
            self.paid = paid
            self.days = days
        }
    }

    /// Those of files and tokens.
    package var sent: [Payment] = []
    package var inbox: [Payment] = []
    /// Time that lost its payment, and still had a reading after the latest upload.
    package var unpaid: RangeSet<Timestamp> = .init()

    package init() {}

    /// A payment replaces the one of its id, or without an id the one of its time. The reversal of
    /// an id is final, since an older export can arrive after it.
    package mutating func add(_ payments: [Payment]) {
        func key(_ payment: Payment) -> UInt128 {
            payment.id > 0 ? UInt128(payment.id) << 64 : UInt128(payment.paid.rawValue)
        }
        var places: [UInt128: Int] = .init(zip(sent.map(key), 0...)) { $1 }
        for var payment in payments {
            if let index = places[key(payment)] {
                payment.sender = sent[index].sender
                if payment.id == 0 || sent[index].days != 0 { sent[index] = payment }
            } else {
                places[key(payment)] = sent.count
                sent.append(payment)
            }
        }
        sent.removeAll { $0.days == Payment.failed }
    }

    /// The days that were paid at each time. Payments of one time add up only if their ids tell
    /// them apart, so one that comes by two ways counts once, and a reversal by either way holds.
    /// Each sender is a way, since it has ids of its own.
    package var days: [(paid: Timestamp, days: Int)] {
        var found: [Timestamp: Int] = [:]
        // The same id may come with a slightly different time.
        let times: [UInt64: Timestamp] = sent.reduce(into: [:]) {
            if !self.inbox.isEmpty, $1.id > 0 { $0[$1.id] = $1.paid }
        }
        let inbox: [Payment] = inbox.map {
            Payment(paid: times[$0.id, default: $0.paid], days: $0.days)
        }
        let senders: [AccountID: [Payment]] = .init(
            grouping: sent.filter { $0.id > 0 }, by: \.sender)
        for way in Array(senders.values) + [sent.filter { $0.id == 0 }, inbox] where !way.isEmpty {
            found.merge(Dictionary(way.map { ($0.paid, $0.days) }, uniquingKeysWith: +)) {
                min($0, $1) == 0 ? 0 : max($0, $1)
            }
        }
        return found.map { ($0, $1) }
    }
}
