import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// L83 and L84, derived from the signed bodies alone.
extension LedgerOracle {
    func auditOperations() {
        auditGroups()
        var expected: [StateKey: ProtoOperationValue] = [:]
        for applied in history where applied.transaction.body.hasRound {
            let round = applied.transaction.body.round
            let signer = leaves[.key(applied.transaction.signers[0].key)]
            let holder = signer.flatMap { try? ProtoKeyValue(serializedBytes: $0) }?.account ?? 0
            guard
                let key = StateKey.operation(
                    round.operation, of: AccountID(holder), role: KeyRoles(rawValue: round.role))
            else { return expect(false, "entry \(applied.index) has no id") }
            let time = applied.receipt.time
            let before = expected[key].flatMap { time < $0.expires ? $0 : nil }
            expect(round.number == before?.nextRound ?? 0 && before?.finished != true)
            let previous = before.map { $0.lastEntry + 1 } ?? 0
            expect(applied.receipt.previousRound == previous)
            expected[key] = .with {
                ($0.nextRound, $0.finished) = (round.number + 1, round.isLast)
                ($0.lastEntry, $0.userData) = (applied.index.rawValue, round.userData)
                $0.expires = time + 35 * 86_400
            }
        }
        let stored = all(.operation, ProtoOperationValue.self)
        for (key, value) in stored { expect(expected[key] == value, "\(key) is not as its rounds") }
        let now = history.last?.receipt.time ?? 0
        for (key, value) in expected where now < value.expires {
            expect(leaves[key] != nil, "\(key) was deleted before it expired")
        }
        let queue = all(.operationExpiry, ProtoOperationExpiryValue.self)
        expect(queue.map(\.key) == stored.map { StateKey.expiry(of: $0.value) }.sorted())
        for (_, name) in queue {
            let key = StateKey.operation(
                name.operation, of: AccountID(name.account), role: KeyRoles(rawValue: name.role))
            expect(key.flatMap { leaves[$0] } != nil, "an expiry names no operation")
        }
    }

    private func auditGroups() {
        var open: (place: ProtoGroupPlace, height: UInt64)?
        for applied in history {
            let place = applied.transaction.body.group
            if let open {
                expect(place.hash == open.place.hash && place.position == open.place.position + 1)
                expect(applied.receipt.height == open.height)
            } else {
                expect(place.position == 0, "entry \(applied.index) lacks its earlier steps")
            }
            open = place.position + 1 < place.steps ? (place, applied.receipt.height) : nil
        }
        expect(open == nil, "the last group is torn")
    }
}
