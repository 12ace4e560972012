import Primitives
import Wire

/// The sums that are stored for each account. The numbers are frozen.
enum AccountTopic: Int64 {
    // Devices by the last day that a reading covers, in days since 1970; 0 without readings.
    case activeDevices = 1
    case closedDevices = 2
    /// Wh of readings, by month.
    case generated = 3
    /// Capacity times days with readings, by ``Exposure``.
    case wattDays = 4
    /// Wh that were issued for its devices and not withdrawn, by vintage.
    case issued = 5
    /// kWh by ``AccountSums/holdingKey(_:_:)``.
    case held = 6
    /// The part of its retired kWh that corrections retired, by vintage.
    case withdrawn = 7
    /// Entries by ``WorkCounter``.
    case work = 8
    // 1 for each such account.
    case delegators = 9
    case sponsored = 10
}

/// Stored counts of open entries. The numbers are frozen.
enum WorkCounter: UInt64 {
    case heldReviews = 1
    case releasedReviews = 2
    case openVerifications = 3
    case attestedVerifications = 4
    case frozenVerifications = 5
    case attestations = 6
    /// Attestations of open or frozen submissions.
    case pendingAttestations = 7
    case pendingAccounts = 8
    case waitingReadings = 9
}

/// Changes of the table `account_sum`, collected so that a block writes each row once.
struct AccountSums {
    /// Stands for all accounts together.
    static let network: UInt64 = 0

    private struct Key: Hashable, Comparable {
        let account: UInt64
        let topic: Int64
        let key: UInt64

        static func < (left: Key, right: Key) -> Bool {
            (left.account, left.topic, left.key) < (right.account, right.topic, right.key)
        }
    }

    private var changes: [Key: Int64] = [:]

    static func holdingKey(_ vintage: UInt32, _ status: ProtoLotStatus) -> UInt64 {
        UInt64(vintage) << 8 | UInt64(UInt8(truncatingIfNeeded: status.rawValue))
    }

    static func holding(_ key: UInt64) -> (vintage: UInt32, status: ProtoLotStatus) {
        (UInt32(key >> 8), ProtoLotStatus(rawValue: Int(key & 0xff)) ?? .unspecified)
    }

    /// - Parameter sign: 1 to add the amount, -1 to subtract it.
    mutating func add(
        _ amount: UInt64, _ topic: AccountTopic, _ key: UInt64, of account: UInt64, sign: Int64
    ) {
        changes[Key(account: account, topic: topic.rawValue, key: key), default: 0] &+=
            sign &* Int64(bitPattern: amount)
    }

    mutating func write(to access: ChainAccess) throws {
        for (key, amount) in changes.sorted(by: { $0.key < $1.key }) where amount != 0 {
            for sql in amount > 0 ? [DirectSQL.addAccountSum] : [.addAccountSum, .forgetAccountSum]
            {
                let statement = try access.direct(sql)
                statement.bind(1, key.account)
                statement.bind(2, key.topic)
                statement.bind(3, key.key)
                if sql == .addAccountSum { statement.bind(4, amount) }
                try statement.run()
            }
        }
        changes.removeAll()
    }
}

extension ChainAccess {
    /// Ascending by key; no value is 0.
    func sums(
        _ topic: AccountTopic, of account: AccountID, in keys: Range<UInt64> = 0..<maximumRow
    ) throws -> [(key: UInt64, value: UInt64)] {
        let statement = try direct(.accountSums)
        statement.bind(1, account.rawValue)
        statement.bind(2, topic.rawValue)
        statement.bind(3, keys.lowerBound)
        statement.bind(4, keys.upperBound)
        var found: [(key: UInt64, value: UInt64)] = []
        try statement.all { found.append(($0.number(0), $0.number(1))) }
        return found
    }
}
