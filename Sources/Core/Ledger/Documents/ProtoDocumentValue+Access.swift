package import Primitives
package import Wire

extension StateKey {
    package static func document(_ number: LogIndex) -> StateKey {
        StateKey(.document, number.rawValue)
    }
}

extension ProtoDocumentKind {
    /// A key needs one of these roles to write or read such a document; none for an unknown kind.
    package var roles: KeyRoles {
        switch self {
        case .page: .devices
        case .evidence: [.devices, .attesting]
        case .request, .message, .claim, .share: .trading
        case .case: .admin
        case .registry: [.devices, .trading, .attesting]
        case .unspecified, .UNRECOGNIZED: []
        }
    }

    /// Both parties keep the documents of a sale, so withdrawing one does not erase it.
    package var isBusinessRecord: Bool { [.request, .message, .share].contains(self) }
}

extension ProtoDocumentValue {
    /// Ten years with their leap days.
    private static let recordSeconds: UInt64 = 3_653 * Timestamp.secondsPerDay

    /// The author and the readers.
    package var parties: [AccountID] { ([author] + readers).map { AccountID($0) } }

    /// Whether nodes must have deleted the contents.
    package func isErased(at now: Timestamp) -> Bool {
        kind.isBusinessRecord ? time + Self.recordSeconds < now.rawValue : withdrawn
    }
}

extension StateReader {
    package func document(_ number: LogIndex) throws -> ProtoDocumentValue? {
        try message(ProtoDocumentValue.self, for: .document(number))
    }

    /// Whether a key may handle documents of a kind for any of some accounts.
    package func permits(
        _ key: PublicKey, _ kind: ProtoDocumentKind, forAnyOf accounts: [AccountID]
    ) throws -> Bool {
        guard let value = try message(ProtoKeyValue.self, for: .key(key)) else { return false }
        return try accounts.contains { id in
            try account(id).map { try permits(value, kind.roles, for: id, $0) } ?? false
        }
    }
}
