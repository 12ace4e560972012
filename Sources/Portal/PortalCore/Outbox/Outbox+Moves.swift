package import Client
package import LedgerSchema
package import Localization
package import Primitives
package import Wire
package import Workflows

/// A move of certificates that stopped after some of its transactions.
package struct MoveInterrupted: Error {
    /// Names the amount that was moved, and the cause.
    package let phrase: Phrase
    /// Whether repeating the request can finish it.
    package let isTemporary: Bool
}

extension Outbox {
    /// Sends the transactions of a move that follow its first one, each of them once.
    ///
    /// - Parameters:
    ///   - actions: all of the move's actions; empty if an earlier request sent the first one.
    ///   - operation: the operation that signed the first transaction.
    /// - Returns: the entries of all its transactions, including the first.
    /// - Throws: ``MoveInterrupted``.
    package func finishMove(
        _ request: some MoveRequest, planned actions: [AnyAction], after first: LogIndex,
        of operation: Operation, by signer: Signer, channel: ProtoChannel
    ) async throws -> [LogIndex] {
        guard actions.count != 1 else { return [first] }
        let total: UInt64 = request.certificates.kilowattHours
        let trading: Trading = Trading(signer.account, signer.client)
        var entries: [LogIndex] = [first]
        var moved: UInt64 = try await signer.client.kilowattHours(movedBy: first)
        var planned: ArraySlice<AnyAction> = actions.dropFirst()
        while moved < total {
            var step: Operation = operation
            step.number = Digest.sha256(operation.number + Array("\(entries.count)".utf8)).bytes
            func send() async throws -> LogIndex {
                if planned.isEmpty {
                    planned = try await request.remainder(after: moved).actions(trading)[...]
                }
                return try await signer.submit(planned.removeFirst(), channel: channel).index
            }
            do {
                let outcome: Outcome<LogIndex> = try await once(step, recovered: { $0 }, work: send)
                guard let entry = outcome.result else {
                    throw ClientFailure.failed(Phrase("Another request is moving the rest."))
                }
                // Another run has moved these certificates, so the plan may name them.
                if case .doneBefore = outcome { planned = [] }
                entries.append(entry)
                moved += try await signer.client.kilowattHours(movedBy: entry)
            } catch let invalid as InvalidRequest {
                throw MoveInterrupted(moved, of: total, invalid.phrase, isTemporary: false)
            } catch let failure as ClientFailure {
                throw MoveInterrupted(
                    moved, of: total, failure.reason.phrase, isTemporary: !failure.isRefusal)
            }
        }
        return entries
    }
}

extension MoveInterrupted {
    /// For a move whose first transaction is not final yet. Nil if it has no other, so that waiting
    /// for that one is enough.
    package init?(pending failure: ClientFailure, of request: some MoveRequest, _ trading: Trading)
        async
    {
        guard case .unsettled = failure, let actions = try? await request.actions(trading),
            actions.count > 1
        else { return nil }
        self.init(
            0, of: request.certificates.kilowattHours, failure.reason.phrase, isTemporary: true)
    }

    fileprivate init(_ moved: UInt64, of total: UInt64, _ cause: Phrase, isTemporary: Bool) {
        let progress: Phrase = Phrase(
            "Only {moved} of {total} kWh were moved so far.", ["moved": moved, "total": total])
        self.init(phrase: Phrase(sentences: [progress, cause]), isTemporary: isTemporary)
    }
}
