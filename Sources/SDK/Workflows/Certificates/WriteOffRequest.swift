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
package struct WriteOffPreview: Sendable {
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

extension Trading {
    package func preview(_ request: WriteOffRequest) async throws -> WriteOffPreview {
        var invalid = InvalidRequest()
        let certificates = try await invalid.attempt(request.certificates.field) {
            try await select(request.certificates, for: .writeOff)
        }
        guard let certificates else { throw invalid }
        return WriteOffPreview(certificates: certificates, reason: request.reason)
    }
}
