import Foundation
package import Primitives

/// Somebody who is called in a way that leaves open who it is.
package struct UnclearName: Error, CustomStringConvertible {
    package let description: String
}

extension NodeClient {
    /// The account that people call by its number or, where one alone fits, by its name.
    ///
    /// - Throws: ``UnclearName``, which says what would be right.
    package func account(called text: String) async throws -> AccountID {
        if let id = AccountID(argument: text.uppercased()) {
            guard try await find("/v1/accounts/\(id)") != nil else {
                throw UnclearName(description: "There is no account \(id).")
            }
            return id
        }
        guard text.contains(where: \.isLetter), let query = NodeClient.query(text) else {
            throw UnclearName(description: "A number such as A17, or a name.")
        }
        let found = try await json("/v1/names?q=\(query)")["accounts"]?.array ?? []
        let exact = found.filter {
            $0.text("legalName").caseInsensitiveCompare(text) == .orderedSame
        }
        let one = found.count == 1 ? found : exact
        if one.count == 1, let id = AccountID(argument: one[0].text("id")) { return id }
        guard !found.isEmpty else {
            throw UnclearName(description: "No account has this name. Check the spelling.")
        }
        let names = found.prefix(5).map { account in
            let country = Country.named(account.text("country"))?.name ?? ""
            return "\(account.text("legalName")), \(country) (\(account.text("id")))"
        }
        throw UnclearName(
            description:
                "Several accounts match: \(names.joined(separator: "; ")). Write the number.")
    }

    /// An address with those of some values that there are.
    package static func address(_ path: String, _ values: [(name: String, value: String?)])
        -> String
    {
        let query = values.compactMap { name, value in
            value.flatMap { NodeClient.query($0) }.map { "\(name)=\($0)" }
        }
        return query.isEmpty ? path : path + "?" + query.joined(separator: "&")
    }

    /// An account's legal name, or the number of who has none.
    package func name(of account: String) async throws -> String {
        let name = try await json("/v1/accounts/\(account)").text("legalName")
        return name.isEmpty ? account : name
    }

    /// A value as an address has it.
    package static func query(_ text: String) -> String? {
        text.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
    }
}
