package import Client
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
package import Wire

/// A transfer, redemption or withdrawal, which takes as many steps as its lots need.
package protocol MoveRequest: Sendable {
    associatedtype Preview: MovePreview

    var certificates: CertificateSelection { get set }

    /// Checks the request, and chooses its D-RECs.
    func preview(_ trading: Trading) async throws -> Preview
}

/// A checked move.
package protocol MovePreview: Sendable {
    var certificates: SelectedCertificates { get }
    /// One for each portion.
    var actions: [AnyAction] { get }
}

extension SelectedCertificates {
    /// What a user confirms. Equally good D-RECs have the same consequences.
    package var consequences: Phrase {
        let part: String = broken == nil ? "" : ", from a whole MWh"
        return Phrase(verbatim: "\(kilowattHours) kWh of \(countries) in \(vintages)\(part)")
    }
}

extension MoveRequest {
    /// Moves everything in one round if a group can hold it.
    ///
    /// - Parameter shown: the D-RECs that an amount takes if they are still available.
    package func run(
        as operation: OperationRequest, by signer: Signer, channel: ProtoChannel,
        preferring shown: [DRECRange] = [], confirm: (Preview) async throws -> Void
    ) async throws -> FinishedOperation<Void> {
        var latest: Preview?
        func ask(_: Phrase) async throws {
            if let latest { try await confirm(latest) }
        }
        return try await Chooser.choosing(for: signer, preferring: shown) { chooser in
            try await signer.run(operation, channel: channel, confirm: ask) { plan in
                let trading: Trading = chooser.trading(for: plan)
                let moved: UInt64 = try await trading.kilowattHours(movedBy: plan.earlier)
                plan.result = plan.earlier.first.map { .entry($0.index) }
                guard plan.earlier.isEmpty || moved < certificates.kilowattHours else { return }
                let preview: Preview = try await remainder(after: moved).preview(trading)
                plan.add(preview)
                plan.consequences = preview.certificates.consequences
                latest = preview
            }
        }
    }

    /// The request for the certificates that earlier rounds have left.
    func remainder(after moved: UInt64) -> Self {
        guard moved > 0 else { return self }
        var rest: Self = self
        switch certificates {
        case .amount(let count, let origin):
            rest.certificates = .amount(count - min(count, moved), origin)
        case .ranges(let named):
            let ranges: [DRECRange] = named.merged
            rest.certificates = .ranges(ranges.subtracting(ranges.first(kilowattHours: moved)))
        }
        return rest
    }
}

extension Plan {
    /// Adds as many of a move's steps as one group holds. Its result is the move's first step.
    func add(_ move: some MovePreview) {
        var work: Int = 0
        for (ranges, action) in zip(move.certificates.portions, move.actions) {
            guard work < LedgerLimits.groupWork, hasRoom(for: action) else {
                isLast = false
                return
            }
            let step: Step = add(action)
            if work == 0, earlier.isEmpty { result = .step(step) }
            work += Self.mostWork(ofMoving: ranges)
        }
    }

    /// Each lot is consumed, created and written twice, and each range can split two more.
    static func mostWork(ofMoving ranges: [DRECRange]) -> Int {
        let lots: UInt64 = min(
            ranges.kilowattHours, UInt64(LedgerLimits.lotsConsumedPerTransaction))
        return 4 * Int(lots) + 8 * ranges.count + 64
    }
}

extension Trading {
    package func kilowattHours(movedBy steps: [FinalReceipt]) async throws -> UInt64 {
        var sum: UInt64 = 0
        for step in steps { sum += try await client.kilowattHours(movedBy: step.index) }
        return sum
    }
}

extension TransferPreview: MovePreview {}
extension RedemptionPreview: MovePreview {}
extension WriteOffPreview: MovePreview {}

extension TransferRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> TransferPreview {
        try await trading.preview(self)
    }
}

extension RedemptionRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> RedemptionPreview {
        try await trading.preview(self)
    }
}

extension WriteOffRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> WriteOffPreview {
        try await trading.preview(self)
    }
}
