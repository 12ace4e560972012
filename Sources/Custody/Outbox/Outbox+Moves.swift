import Catalogue
package import Client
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
    /// - Parameter operation: the operation that signed the first transaction.
    /// - Returns: the entries of all its transactions, including the first.
    /// - Throws: ``MoveInterrupted``.
    package func finishMove(
        _ request: some MoveRequest, after first: LogIndex, of operation: Operation,
        by signer: Signer, channel: ProtoChannel
    ) async throws -> [LogIndex] {
        let total: UInt64 = request.certificates.kilowattHours
        let trading: Trading = Trading(signer.account, signer.client)
        var entries: [LogIndex] = [first]
        var moved: UInt64 = try await signer.client.kilowattHours(movedBy: first)
        var planned: ArraySlice<AnyAction> = []
        while moved < total {
            var step: Operation = operation
            step.number = Digest.sha256(operation.number + Array("\(entries.count)".utf8)).bytes
            do {
                let outcome: Outcome<LogIndex> = try await once(step, recovered: { $0 }) {
                    if planned.isEmpty {
                        planned = try await request.remainder(after: moved).actions(trading)[...]
                    }
                    return try await signer.submit(planned.removeFirst(), channel: channel).index
                }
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
    fileprivate init(_ moved: UInt64, of total: UInt64, _ cause: Phrase, isTemporary: Bool) {
        let progress: Phrase = Phrase(
            "Only {moved} of {total} kWh were moved so far.", ["moved": moved, "total": total])
        self.init(phrase: Phrase(sentences: [progress, cause]), isTemporary: isTemporary)
    }
}
