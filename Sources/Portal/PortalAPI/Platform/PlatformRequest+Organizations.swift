import Client
import HTTPTypes
import Intake
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import Primitives
import Wire

extension PlatformRequest {
    private static let personLimit: Int = 100

    func organization() async throws -> PlatformJSON {
        try await json(of: [client.get(.account(account))])[0]
    }

    /// A token has no person, so the user bears the organization's id and name.
    func user(_ id: AccountID) async throws -> PlatformJSON {
        let account: V1.Account = try await client.get(.account(id))
        let organization: PlatformJSON = try await json(of: [account])[0]
        let type: OrganizationType = OrganizationType(account.kind)
        return [
            "id": organization.members["id"] ?? .null, "firstName": .string(account.name),
            "lastName": "", "email": .null, "status": "Active", "organization": organization,
            "role": .string(type == .developer ? "OrganizationAdmin" : type.rawValue),
        ]
    }

    func clients() async throws -> PlatformJSON {
        let page: PlatformPage = try PlatformPage(query, usualSize: PlatformPage.sizeLimit)
        let all: [AccountID] = try await chain.read {
            try $0.accounts(in: TotalsQuery(caller.account, withClients: true)).dropFirst()
                .reversed()
        }
        let shown: [V1.Account] = try await client.accounts(page.items(of: all)).values.sorted {
            $0.id > $1.id
        }
        return page.json("organizations", try await json(of: shown), total: all.count)
    }

    func registerClient() async throws -> PlatformJSON {
        let sponsor: V1.Account = try await client.get(.account(caller.account))
        guard caller.registersClients, sponsor.kind.maySponsor else {
            throw PlatformError(
                .forbidden,
                "This needs an aggregator's token with the permission “Register clients”.")
        }
        let fields: PlatformFields = body.json.fields
        let request: AccountRequest = try AccountRequest(
            fields, nameField: "orgName", home: sponsor.country)
        let person: String = "\(try fields.text("firstName")) \(fields["lastName"] ?? "")"
            .singleLine
        guard person.count <= Self.personLimit else {
            throw fields.problem(
                "firstName", "a full name has at most \(Self.personLimit) characters")
        }
        // The invitation makes an administrator, so only the page Clients shows one.
        let id: AccountID = try await service.authenticator.register(
            request, for: person, lending: OrganizationType(request.kind).lentRoles,
            by: service.context.signer(sponsor.id, caller.key),
            as: operation("platform-register", roles: .admin)
        ) {
            let others: [V1.Account] = try await client.clients(TotalsQuery(sponsor.id)).map(
                \.account)
            guard others.contains(where: request.hasName) else { return }
            throw PlatformError(.conflict, "You already have a client named \(request.legalName).")
        }.account
        return try await user(id).adding(
            ["firstName", "lastName", "email"].reduce(into: [:]) { $0[$1] = .text(fields[$1]) })
    }

    private func json(of accounts: [V1.Account]) async throws -> [PlatformJSON] {
        let ids: [AccountID: UInt64] = try await store.platformIDs(of: Set(accounts.map(\.id)))
        return accounts.map { account in
            [
                "id": .number(ids[account.id]), "name": .string(account.name), "address": .null,
                "zipCode": .null, "city": .null, "country": .text(account.country),
                "organizationType": .string(OrganizationType(account.kind).rawValue),
                "status": account.status == .active
                    ? "Active" : account.status == .pending ? "Submitted" : "Denied",
            ]
        }
    }
}
