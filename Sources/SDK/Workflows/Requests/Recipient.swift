package import Client
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The account that receives certificates or a payment.
package enum Recipient: Equatable, Sendable {
    case account(AccountID)
    /// A legal name, or its start if only one account matches.
    case named(String)

    package init(_ text: String) {
        self = AccountID(argument: text.uppercased()).map { .account($0) } ?? .named(text)
    }

    /// The id or the name.
    package var text: String {
        switch self {
        case .account(let id): id.description
        case .named(let name): name
        }
    }
}

extension Trading {
    /// - Throws: a refusal unless the recipient is another account, and active.
    package func resolve(_ recipient: Recipient, allowsOwnAccount: Bool = false) async throws
        -> V1.Account
    {
        let id =
            switch recipient {
            case .account(let id): id
            case .named(let name): try await client.account(called: name)
            }
        guard id != account || allowsOwnAccount else {
            throw ClientFailure.refused(Phrase("That is your own account."))
        }
        guard let found = try await client.find(.account(id)) else {
            throw ClientFailure.refused(
                Phrase("There is no account {account}.", ["account": id.description]))
        }
        guard found.status == .active else {
            throw ClientFailure.refused(
                Phrase(
                    "The recipient must be an active account. {account} is not active.",
                    ["account": id.description]))
        }
        return found
    }
}
