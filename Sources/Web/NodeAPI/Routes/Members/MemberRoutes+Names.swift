import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import Primitives

/// The secrets with which owners' names of devices are hashed.
extension MemberRoutes {
    private static let passPrefix: String = "Bearer "

    func addNames(to table: inout RouteTable) {
        table.add(
            .post, "/v1/names/resolve",
            OpenAPI.Operation(
                summary: "The secrets that hide the device names of up to 5,000 accounts.",
                answer: .json(.ref("NameSecrets")), further: ["401": .problem, "403": .problem],
                takes: ["application/json": .ref("AccountNumbers")], isSigned: true)
        ) { request, _ in
            let owners: [AccountID] = try await Self.numbers("account", in: request)
                .map { AccountID($0) }
            let caller: NameRequest = try Self.nameRequest(in: request)
            let found: [OwnerSecrets] =
                try await gateway.names?.secrets(of: owners, for: caller) ?? []
            let body: CanonicalJSON = ["items": .array(found.map(Self.json))]
            return Answer(body, .none).response(to: request)
        }
    }

    static func portalPass(in request: Request) -> String? {
        guard let header = request.headers[.authorization], header.hasPrefix(passPrefix) else {
            return nil
        }
        return String(header.dropFirst(passPrefix.count))
    }

    private static func nameRequest(in request: Request) throws -> NameRequest {
        if let pass = portalPass(in: request) { return .portal(pass: pass) }
        let header: String = request.headers[.authorization] ?? ""
        guard let signed = ProfileRequest(authorization: header, root: NameSecret.requestRoot)
        else { throw Problem.unauthorized }
        return .signed(signed)
    }

    private static func json(_ found: OwnerSecrets) -> CanonicalJSON {
        let secrets: [CanonicalJSON] = found.secrets.map {
            [
                "secret": .string($0.secret.value.hex), "suffix": .string($0.secret.suffix.hex),
                "devices": .integer(Int64($0.devices)),
            ]
        }
        var members: [String: CanonicalJSON] = [
            "account": .unsigned(found.owner.rawValue), "secrets": .array(secrets),
            "plainDevices": .integer(Int64(found.plainDevices)),
        ]
        members["refusal"] = found.refusal.map { .integer(Int64($0.rawValue)) }
        members["unknownSecretDevice"] = found.unknownSecretDevice.map { .unsigned($0.rawValue) }
        return .object(members)
    }
}
