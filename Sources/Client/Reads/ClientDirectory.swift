import Catalogue
import Foundation
package import Intake
package import Ledger
import Localization
package import Primitives

/// Finds the owner of each device in a file that an aggregator sends for several clients.
package struct ClientDirectory {
    /// The aggregator, or an account that has delegated roles to it.
    package struct Member: Sendable {
        package let id: AccountID
        package let name: String
        /// Whether it has delegated the role that the file needs.
        let isPermitted: Bool
    }

    /// The devices of a client with more than this many are looked up one by one.
    private static let listedDevices = 5_000

    /// The aggregator comes first.
    package let members: [Member]
    private let client: NodeClient
    /// Members by id and by name, in lower case.
    private var named: [String: [Member]] = [:]
    private var listed: [AccountID: (hashes: Set<Digest>, isComplete: Bool)] = [:]

    package init(of aggregator: AccountID, role: KeyRoles, _ client: NodeClient) async throws {
        self.client = client
        let own = Member(
            id: aggregator, name: try await client.get(.account(aggregator)).name, isPermitted: true
        )
        members =
            [own]
            + (try await client.clients(TotalsQuery(aggregator))).map {
                Member(
                    id: $0.account.id, name: $0.account.name,
                    isPermitted: $0.roles.isSuperset(of: role))
            }
        for member in members {
            for key in Set([member.id.description, member.name].map(Self.key)) {
                named[key, default: []].append(member)
            }
        }
    }

    /// The client that the row names, or else the only one with a device of this id.
    ///
    /// - Returns: nil if the row names no client and none has such a device.
    /// - Throws: ``Intake/ImportProblem`` if the client is unknown, ambiguous or has not delegated.
    package mutating func owner(of id: ExternalID) async throws -> AccountID? {
        let isNamed = !id.client.isEmpty
        let found = isNamed ? named[Self.key(id.client)] ?? [] : try await members(with: id)
        guard let member = found.first else {
            guard isNamed else { return nil }
            throw ImportProblem(
                Phrase(
                    """
                    “{name}” is not one of your clients. Write the client's legal name or account \
                    number.
                    """,
                    ["name": id.client.cell]))
        }
        guard found.count == 1 else {
            let clients = PhraseValue.abridged(
                found.map { PhraseValue.user("\($0.name) (\($0.id))") })
            throw ImportProblem(
                isNamed
                    ? Phrase(
                        """
                        Several clients have this name: {clients}. Write the account number \
                        instead.
                        """,
                        ["clients": clients])
                    : Phrase(
                        """
                        Several clients have a device {device}: {clients}. Name the right one in \
                        a column “client”.
                        """,
                        ["device": id, "clients": clients]))
        }
        guard member.isPermitted else {
            throw ImportProblem(
                Phrase(
                    "{client} has not authorised you to send this kind of file.",
                    ["client": PhraseValue.user(member.name)]))
        }
        return member.id
    }

    /// Clients that lack the role count too, or their rows would go to another client's device.
    private mutating func members(with id: ExternalID) async throws -> [Member] {
        var found: [Member] = []
        for member in members {
            let hash = DeviceNaming.hash(of: id, owner: member.id)
            let (hashes, isComplete) = try await devices(of: member.id)
            if hashes.contains(hash) {
                found.append(member)
            } else if !isComplete, try await DeviceNaming.device(hash, client) != nil {
                found.append(member)
            }
        }
        return found
    }

    private mutating func devices(of owner: AccountID) async throws -> (Set<Digest>, Bool) {
        if let known = listed[owner] { return known }
        var hashes: Set<Digest> = []
        try await client.forEach(.devices(owner: owner)) { device in
            if let hash = device.externalIdHash { hashes.insert(hash) }
            return hashes.count < Self.listedDevices
        }
        let result = (hashes, hashes.count < Self.listedDevices)
        listed[owner] = result
        return result
    }

    private static func key(_ name: String) -> String {
        name.precomposedStringWithCompatibilityMapping.lowercased()
    }
}
