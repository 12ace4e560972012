package import Client
import Ledger
package import LedgerSchema
import Primitives
import Wire

/// A transfer of certificates to another account, without a price.
package struct TransferRequest: Equatable, Sendable {
    package var certificates: CertificateSelection
    package let recipient: Recipient
    /// The ledger accepts a transfer to the holder, which regroups its lots. Forms refuse it.
    package var allowsOwnAccount = false

    package init(_ certificates: CertificateSelection, to recipient: Recipient) {
        self.certificates = certificates
        self.recipient = recipient
    }

    package init(parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        guard let certificates = reader.selection() else { throw reader.invalid }
        try reader.invalid.check()
        self.init(certificates, to: Recipient(text(.recipient) ?? ""))
    }
}

/// A checked transfer.
package struct TransferPreview: MovePreview {
    package let certificates: SelectedCertificates
    package let recipient: V1.Account

    package var actions: [AnyAction] {
        certificates.portions.map { ranges in
            var action: ProtoTrade = ProtoTrade()
            action.ranges = ranges.map { ProtoRange($0) }
            action.to = recipient.id.rawValue
            return .trade(action)
        }
    }
}

extension TransferRequest: MoveRequest {
    package func preview(_ trading: Trading) async throws -> TransferPreview {
        var invalid = InvalidRequest()
        let certificates = try await invalid.attempt(self.certificates.field) {
            try await trading.select(self.certificates, for: .transfer)
        }
        let recipient = try await invalid.attempt(.recipient) {
            try await trading.resolve(self.recipient, allowsOwnAccount: allowsOwnAccount)
        }
        guard let certificates, let recipient else { throw invalid }
        return TransferPreview(certificates: certificates, recipient: recipient)
    }
}
