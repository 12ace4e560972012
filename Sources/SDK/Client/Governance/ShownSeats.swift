import Foundation
package import Primitives
package import Wire

/// The keys that accounts have shown for seats, as the node reports them.
package struct ShownSeats {
    private let joins: [V1.Join]

    package init(_ client: NodeClient) async throws {
        joins = try await client.all(.authorityJoins).flatMap(\.joins)
    }

    /// `A5/south` or `south`.
    package static func parts(_ text: String) -> (account: AccountID?, name: String) {
        let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
        guard parts.count == 2, let account = AccountID(argument: parts[0]) else {
            return (nil, text)
        }
        return (account, parts[1])
    }

    /// - Throws: ``ClientFailure/failed(_:)`` unless exactly one account has shown it.
    package func seat(_ text: String) throws -> ProtoAuthorityValue {
        let (account, name) = ShownSeats.parts(text)
        let found = joins.map(\.seat).filter {
            $0.name == name && $0.account == account ?? $0.account
        }
        guard let seat = found.first else {
            throw ClientFailure.failed(
                "nobody has shown keys for \(text); see drec authority join and joins")
        }
        guard found.count == 1 else {
            let accounts = found.map { "\($0.account)/\(name)" }.joined(separator: ", ")
            throw ClientFailure.failed("several have shown keys for \(name): \(accounts)")
        }
        return ProtoAuthorityValue(seat)
    }
}

extension ProtoAuthorityValue {
    init(_ seat: V1.Seat) {
        self.init()
        account = seat.account.rawValue
        name = seat.name
        voteKey = Data(seat.voteKey.bytes)
        tlsKey = Data(seat.tlsKey.bytes)
        logKey = Data(seat.logKey.bytes)
    }
}
