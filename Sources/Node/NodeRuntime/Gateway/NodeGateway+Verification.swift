import Gateway
package import LedgerSchema
package import Primitives
import Store

extension NodeGateway {
    package func doubleClaims(after number: UInt64, limit: Int) async throws -> [DoubleClaimRecord]
    {
        try await read { try $0.doubleClaims(after: number, limit: limit) }
    }

    package func programmes() async throws -> [ProgrammeRecord] {
        try await read { try $0.programmes() }
    }

    package func quote(of offer: LogIndex, units: UInt64) async throws -> QuoteRecord? {
        try await readNow { try $0.quote(of: offer, units: units, at: $1) }
    }

    package func granules(of range: DRECRange, limit: Int) async throws -> [GranuleRecord] {
        try await read { try $0.granules(of: range, limit: limit) }
    }

    package func verifiedEnergy(of range: DRECRange) async throws -> VerifiedEnergy? {
        try await readNow { try $0.verifiedEnergy(of: range, at: $1) }
    }

    package func reading(claim id: Digest) async throws -> ReadRecord? {
        do {
            return try await gate.pass { () -> ReadRecord? in
                // A few steps catch up with the last minute; ``ClaimIndexer`` does the rest.
                var isComplete = false
                for _ in 0..<5 where !isComplete { isComplete = try await claims.advance() }
                let found = try await claims.reading(id)
                guard found == nil, !isComplete else { return found }
                throw GatewayError.unavailable("The node is still indexing claim ids.")
            }
        } catch let error as StoreError {
            // The index mends itself, so even its damage is worth another try.
            throw GatewayError.unavailable(error.description)
        }
    }
}
