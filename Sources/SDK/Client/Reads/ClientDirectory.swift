import Foundation
package import Intake
package import Ledger
import LedgerSchema
import Localization
package import Primitives

/// Finds the owner of each device in a file that an aggregator sends for several clients.
package struct ClientDirectory: Sendable {
    /// The aggregator, or an account that has delegated roles to it.
    package struct Member: Sendable {
        package let id: AccountID
        package let name: String
        /// Whether it has delegated the role that the file needs.
        let isPermitted: Bool
        /// Whether the aggregator's fleet includes its devices.
        let isInFleet: Bool
        /// Nil for the aggregator, whose devices are not counted here.
        let devices: UInt64?
    }

    /// Listing a device costs about as much as resolving this many hashes.
    private static let listingCost: UInt64 = 10

    /// The aggregator comes first.
    package let members: [Member]
    private let client: NodeClient
    /// Members by id and by name, in lower case.
    private var named: [String: [Member]] = [:]
    /// The members that may have devices.
    private let owners: [AccountID: DeviceNaming]
    /// Hashes of registered devices: all of them, or those of the ``resolved`` ids.
    private var registered: Set<Digest> = []
    private var resolved: Set<ExternalID> = []
    private var hasAllDevices = false

    package init(of aggregator: AccountID, role: KeyRoles, _ client: NodeClient) async throws {
        self.client = client
        let account = try await client.get(.account(aggregator))
        let own = Member(
            id: aggregator, name: account.name, isPermitted: true, isInFleet: true, devices: nil)
        members =
            [own]
            + (try await client.clients(TotalsQuery(aggregator))).map {
                Member(
                    id: $0.account.id, name: $0.account.name,
                    isPermitted: account.mayActForClients && $0.roles.isSuperset(of: role),
                    isInFleet: !$0.roles.isEmpty,
                    devices: $0.totals.devices.counts.values.reduce(0, +))
            }
        let namings: [DeviceNaming] = try await client.namings(
            of: members.filter { $0.devices != 0 }.map(\.id))
        owners = Dictionary(namings.map { ($0.owner, $0) }) { first, _ in first }
        for member in members {
            for key in Set([member.id.description, member.name].map(Self.key)) {
                named[key, default: []].append(member)
            }
        }
    }

    /// Finds the owners of many ids together, so that ``owner(of:)`` needs no request for them.
    ///
    /// An id without a client has a hash for each client. If that makes too many, all devices are
    /// listed instead, once.
    package mutating func prepare(for ids: [ExternalID]) async throws {
        let new = hasAllDevices ? [] : Set(ids.filter(\.client.isEmpty)).subtracting(resolved)
        guard !new.isEmpty else { return }
        let cost = UInt64((resolved.count + new.count) * (owners.count - 1))
        let listing = Self.listingCost * members.compactMap(\.devices).reduce(0, +)
        if cost <= max(listing, UInt64(DevicePeriod.requestLimit)) {
            let found = try await client.resolve(
                new.flatMap { id in owners.values.flatMap { $0.hashes(of: id) } })
            registered.formUnion(found.keys)
            resolved.formUnion(new)
            return
        }
        try await listDevices(of: TotalsQuery(members[0].id, withClients: true))
        for member in members where !member.isInFleet && member.devices != 0 {
            try await listDevices(of: TotalsQuery(member.id))
        }
        hasAllDevices = true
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
        try await prepare(for: [id])
        return members.filter {
            owners[$0.id]?.hashes(of: id).contains(where: registered.contains) == true
        }
    }

    private mutating func listDevices(of scope: TotalsQuery) async throws {
        var query = FleetQuery(scope)
        query.count = FleetQuery.counts.upperBound
        while true {
            let page = try await client.get(.fleet(query))
            registered.formUnion(page.items.map(\.externalIdHash))
            query.offset += query.count
            if query.offset >= page.total { return }
        }
    }

    private static func key(_ name: String) -> String {
        name.precomposedStringWithCompatibilityMapping.lowercased()
    }
}
