import ArgumentParser
import Client
import Foundation
import Ledger
import Primitives
import Wire

/// Signed trades of one D-REC each, out of the lots that an account has now.
struct BenchTrades: Sendable {
    private let key: SigningKey
    private let body: ProtoTransactionBody
    private let recipient: AccountID
    private let firstNonce: UInt64
    private let lots: [DRECRange]
    /// D-RECs before each lot.
    private let starts: [UInt64]
    /// The first ones, signed.
    private var signed: [Data] = []

    /// How many there are.
    var count: Int { Int(clamping: starts.last.map { $0 + (lots.last?.count ?? 0) } ?? 0) }

    /// - Parameter wanted: lots are looked for until they have so many D-RECs.
    init(
        _ signing: SigningOptions, range: String?, recipient: AccountID, wanted: Int
    ) async throws {
        key = try signing.signer().storableKey()
        let account = try signing.account()
        let client = signing.client
        var body = ProtoTransactionBody()
        body.network = Data(try await client.network().bytes)
        body.account = account.rawValue
        body.channel = .api
        body.notAfter = SystemClock.milliseconds() / 1_000 + 3_600
        self.body = body
        self.recipient = recipient
        firstNonce = try await client.nextNonce(of: key.publicKey).rawValue
        if let range {
            guard let chosen = DRECRange(range) else {
                throw ValidationError("\(range) is not a range of D-RECs")
            }
            lots = [chosen]
        } else {
            lots = try await BenchTrades.lots(of: account, holding: UInt64(wanted), client)
        }
        guard !lots.isEmpty else {
            throw ClientFailure.refused("\(account) owns no active lot")
        }
        var sum: UInt64 = 0
        starts = lots.map { lot in
            defer { sum += lot.count }
            return sum
        }
    }

    private static func lots(
        of account: AccountID, holding wanted: UInt64, _ client: NodeClient
    ) async throws -> [DRECRange] {
        var lots: [DRECRange] = []
        var count: UInt64 = 0
        try await client.forEach(.lots(owner: account, status: .active)) { lot in
            lots.append(lot.range)
            count += lot.range.count
            return count < wanted
        }
        return lots
    }

    /// Signs the first ones, so that it takes no time from who executes them.
    mutating func sign(_ count: Int) async throws {
        let trades = self
        let part = max(1, count / ProcessInfo.processInfo.activeProcessorCount + 1)
        signed = try await withThrowingTaskGroup(of: (Int, [Data]).self) { group in
            for start in stride(from: 0, to: count, by: part) {
                group.addTask {
                    let numbers = start..<min(count, start + part)
                    return (start, try numbers.compactMap { try trades.make($0) })
                }
            }
            var parts: [(Int, [Data])] = []
            for try await part in group { parts.append(part) }
            return parts.sorted { $0.0 < $1.0 }.flatMap(\.1)
        }
    }

    /// The trade of the account's D-REC of that number, from 0; nil if it has no more.
    func transaction(_ number: Int) throws -> Data? {
        signed.indices.contains(number) ? signed[number] : try make(number)
    }

    private func make(_ number: Int) throws -> Data? {
        guard let place = starts.lastIndex(where: { $0 <= UInt64(number) }) else { return nil }
        let lot = lots[place]
        let serial = lot.first.rawValue + (UInt64(number) - starts[place])
        guard
            let range = DRECRange(
                series: lot.series, first: DRECSerial(serial), last: DRECSerial(serial)),
            serial <= lot.last.rawValue
        else { return nil }
        var action = ProtoTrade()
        action.to = recipient.rawValue
        action.ranges = [ProtoRange(range)]
        var body = body
        body.action = .trade(action)
        return Transaction.sign(body, keys: [(key, Nonce(firstNonce + UInt64(number)))])
    }
}
