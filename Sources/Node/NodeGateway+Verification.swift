package import Catalogue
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
        try await read { try $0.reading(claim: id) }
    }
}
