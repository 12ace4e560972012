import Ledger
package import LedgerSchema
import Primitives
package import Wire

/// A withdrawal of certificates without a claim, which the ledger calls a retirement.
package struct WriteOffRequest: Equatable, Sendable {
    package var certificates: CertificateSelection
    package let reason: ProtoRetirementReason

    package init(_ certificates: CertificateSelection, reason: ProtoRetirementReason) {
        self.certificates = certificates
        self.reason = reason
    }

    package init(parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        guard let certificates = reader.selection() else { throw reader.invalid }
        try reader.invalid.check()
        self.init(certificates, reason: .voluntary)
    }
}

/// A checked withdrawal.
package struct WriteOffPreview: MovePreview {
    package let certificates: SelectedCertificates
    package let reason: ProtoRetirementReason

    package var actions: [AnyAction] {
        certificates.portions.map { ranges in
            var action: ProtoRetire = ProtoRetire()
            action.ranges = ranges.map { ProtoRange($0) }
            action.reason = reason
            return .retire(action)
        }
    }
}

extension WriteOffRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> WriteOffPreview {
        let certificates = try await InvalidRequest.checking(self.certificates.field) {
            try await trading.select(self.certificates, for: .writeOff)
        }
        return WriteOffPreview(certificates: certificates, reason: reason)
    }
}
