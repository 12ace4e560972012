package import Ledger
package import LedgerSchema
package import Primitives

/// A transaction that is final.
package struct SettledTransaction: Sendable {
    package let id: Digest
    package let place: TransactionPlace
    /// All of it, where it need not be looked up.
    package let record: TransactionRecord?

    package init(id: Digest, place: TransactionPlace, record: TransactionRecord? = nil) {
        self.id = id
        self.place = place
        self.record = record
    }

    /// What may be remembered for long: a record can be large.
    package var withoutRecord: SettledTransaction { SettledTransaction(id: id, place: place) }
}

extension LedgerGateway {
    /// As ``submit(_:)-([[UInt8]])`` with one.
    package func submit(_ bytes: [UInt8]) async throws -> Digest {
        guard let result = await submit([bytes]).first else { throw Refusal(.malformed) }
        return try result.get()
    }

    /// As ``settled(_:withinMilliseconds:)``, and all of it.
    package func final(
        _ id: Digest, withinMilliseconds limit: Int
    ) async throws -> TransactionRecord? {
        guard let settled = try await settled(id, withinMilliseconds: limit) else { return nil }
        if let record = settled.record { return record }
        return try await transaction(id)
    }
}
