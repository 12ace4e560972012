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
                let trading: Trading = .init(signer, chooser, for: plan)
                let moved: UInt64 = try plan.earlier.movedKilowattHours()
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
    /// An action with the most work that it can cost its group.
    typealias WeighedStep = (action: AnyAction, work: Int)

    /// Leaves the steps that one group cannot hold to the next round.
    ///
    /// - Returns: the first step.
    @discardableResult
    func add(asManyAsFit all: [WeighedStep]) -> Step? {
        var work: Int = 0
        var first: Step?
        for next in all {
            guard work < LedgerLimits.groupWork, hasRoom(for: next.action) else {
                isLast = false
                break
            }
            let step: Step = add(next.action)
            first = first ?? step
            work += next.work
        }
        return first
    }

    /// The result of a move is its first step.
    func add(_ move: some MovePreview) {
        let work: [Int] = move.certificates.portions.map(Self.mostWork)
        let first: Step? = add(asManyAsFit: zip(move.actions, work).map { ($0, $1) })
        if earlier.isEmpty { result = first.map { .step($0) } }
    }

    /// Each lot is consumed, created and written twice, and each range can split two more.
    static func mostWork(ofMoving ranges: [DRECRange]) -> Int {
        let lots: UInt64 = min(
            ranges.kilowattHours, UInt64(LedgerLimits.lotsConsumedPerTransaction))
        return 4 * Int(lots) + 8 * ranges.count + 64
    }
}

extension [FinalReceipt] {
    package func movedKilowattHours() throws -> UInt64 {
        let ranges: [DRECRange] = try flatMap { receipt -> [DRECRange] in
            switch receipt.action {
            case .trade(let action): action.ranges
            case .redeem(let action): action.ranges
            case .retire(let action): action.ranges
            // Counting it as nothing would move its amount again.
            default: throw ClientFailure.failed(Phrase("The node's response is incomplete."))
            }
        }
        return ranges.reduce(0) { $0 + $1.count }
    }
}
