import Gateway
import Hummingbird
import Ledger
import LedgerSchema
import Primitives
import Wire

extension PublicRoutes {
    /// The network, its blocks and transactions.
    func addChain(to table: inout RouteTable) {
        table.read("/v1/genesis", .json("The founding document.", "Genesis")) { _ in
            Answer(gateway.network.genesis, type: "application/json", .numbered)
        }
        table.list(
            "/v1/blocks", "Blocks, newest first.", of: ChainAnswers.block, taking: ["before"],
            isHistory: true
        ) { asked in
            let before = try asked.value(
                "before", "a block's height", CursorForm<Height>.number.read)
            return ListSource("blocks", .number, by: \.height) {
                try await gateway.blocks(before: $0 ?? before, limit: $1)
            }
        }
        let blockID = Shape.form("^([0-9]{1,19}|[0-9a-f]{64})$", example: "7")
        table.read(
            "/v1/blocks/{id}", .json("A block without its transactions.", "Block", id: blockID)
        ) { try await block($0) }
        table.list(TransactionRecord.self, "Transactions, newest first.")
        table.read(
            "/v1/transactions/{id}",
            OpenAPI.Operation(
                summary: "A transaction, pending or final.", id: .hash,
                answer: .json(.anyOf(["FinalTransaction", "PendingTransaction"])))
        ) { try await transaction($0) }
        table.read(
            "/v1/transactions/{id}/bytes",
            .bytes("What was submitted.", "application/protobuf", id: .hash)
        ) { asked in
            let id = try asked.identified(by: .hash)
            guard let record = try await gateway.transaction(id),
                let bytes = try await gateway.transactionBytes(at: record.index)
            else { throw await gateway.missing("final transaction", id.hex, at: .anywhere) }
            return Answer(bytes, type: "application/protobuf", .final)
        }
        table.read(
            "/v1/entries/{id}", "The transaction at an index of the log.",
            as: TransactionRecord.fields, id: .entry, lifetime: .numbered
        ) { asked in
            let index = try asked.identified(by: .entry)
            guard let record = try await gateway.transaction(at: index) else {
                throw await gateway.missing("entry", index.description, at: .entry(index))
            }
            return record
        }
        table.list(
            "/v1/entries/{id}/reads", "The reads that an entry recorded, row by row.",
            of: ReadRecord.fields, id: .entry
        ) { try await reads(by: $0.identified(by: .entry)) }
    }

    /// What an entry recorded, row by row.
    private func reads(by entry: LogIndex) async throws -> ListSource<ReadRecord> {
        guard try await gateway.reads(by: entry, from: 0, limit: 0) != nil else {
            throw await gateway.missing("entry", entry.description, at: .entry(entry))
        }
        let rows = CursorForm<UInt32>.text { UInt64(decimal: $0).map { UInt32(clamping: $0) } }
        return ListSource("entry-reads", rows, by: \.row) { row, limit in
            try await gateway.reads(by: entry, from: row.map { Int($0) + 1 } ?? 0, limit: limit)
                ?? []
        }
    }

    private func block(_ asked: RequestParameters) async throws -> Answer {
        let found: BlockRecord?
        let lifetime: Answer.Lifetime
        let place: PlaceInHistory
        switch Identifier(asked.id) {
        case .block(let height):
            (found, lifetime, place) = (try await gateway.block(height), .numbered, .block(height))
        case .digest(let hash):
            (found, lifetime, place) = (try await gateway.block(hash: hash), .final, .anywhere)
        default: throw Problem.badParameter("id", wanted: "a block's height or its hash")
        }
        guard let found else { throw await gateway.missing("block", asked.id, at: place) }
        return Answer(CanonicalJSON(found, as: ChainAnswers.block), lifetime)
    }

    /// A final transaction, that it was received and is not final yet, or why it was refused.
    private func transaction(_ asked: RequestParameters) async throws -> Answer {
        let id = try asked.identified(by: .hash)
        // Asked before the chain is, so that a transaction that becomes final in between is found.
        let isPending = await gateway.isPending(id)
        if let record = try await gateway.transaction(id) {
            return Answer(CanonicalJSON(final: record), .final)
        }
        if isPending {
            var answer = Answer(["id": .id(id), "status": "pending"], .none)
            answer.headers[.retryAfter] = "1"
            return answer
        }
        guard let refusal = await gateway.refusal(of: id) else {
            throw await gateway.missing("transaction", id.hex, at: .anywhere)
        }
        return Answer(
            ["id": .id(id), "status": "refused", "problem": Problem(refusal).json], .none)
    }
}
