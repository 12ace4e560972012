package import Catalogue
package import Client
import Primitives
import SwiftProtobuf
import Wire

/// A transfer of certificates to another account, without a price.
package struct TransferRequest: Equatable, Sendable {
    package let certificates: CertificateSelection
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
package struct TransferPreview: Sendable {
    package let certificates: SelectedCertificates
    package let recipient: V1.Account

    package var action: AnyAction {
        .trade(.with { ($0.ranges, $0.to) = (certificates.messages, recipient.id.rawValue) })
    }
}

extension Trading {
    package func preview(_ request: TransferRequest) async throws -> TransferPreview {
        var invalid = InvalidRequest()
        let certificates = try await invalid.attempt(request.certificates.field) {
            try await select(request.certificates)
        }
        let recipient = try await invalid.attempt(.recipient) {
            try await resolve(request.recipient, allowsOwnAccount: request.allowsOwnAccount)
        }
        guard let certificates, let recipient else { throw invalid }
        return TransferPreview(certificates: certificates, recipient: recipient)
    }
}
