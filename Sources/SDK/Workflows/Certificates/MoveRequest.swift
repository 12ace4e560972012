package import LedgerSchema
import Primitives

/// A transfer, redemption or withdrawal, which takes as many transactions as its lots need.
package protocol MoveRequest: Sendable {
    var certificates: CertificateSelection { get set }

    /// Checks the request, and returns one action for each transaction.
    func actions(_ trading: Trading) async throws -> [AnyAction]
}

extension MoveRequest {
    /// The request for the certificates that the first transactions have left.
    package func remainder(after moved: UInt64) -> Self {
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

extension TransferRequest: MoveRequest {
    package func actions(_ trading: Trading) async throws -> [AnyAction] {
        try await trading.preview(self).actions
    }
}

extension RedemptionRequest: MoveRequest {
    package func actions(_ trading: Trading) async throws -> [AnyAction] {
        try await trading.preview(self).actions
    }
}

extension WriteOffRequest: MoveRequest {
    package func actions(_ trading: Trading) async throws -> [AnyAction] {
        try await trading.preview(self).actions
    }
}
