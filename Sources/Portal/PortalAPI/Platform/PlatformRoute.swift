import Client
import HTTPTypes
import Hummingbird
import LedgerSchema
import PortalCore
import PortalImports

/// A route of the platform. The router cannot ignore case for only some routes, so these are
/// matched here.
struct PlatformRoute: Sendable {
    typealias Handler = @Sendable (PlatformRequest) async throws -> Response

    let method: HTTPRequest.Method
    /// In lower case; `*` stands for a name or an id.
    let segments: [String]
    let handle: Handler

    private init(_ method: HTTPRequest.Method, _ path: String, responding handle: @escaping Handler)
    {
        self.method = method
        self.handle = handle
        segments = path.split(separator: "/").map(String.init)
    }

    private init(
        _ method: HTTPRequest.Method, _ path: String, _ status: HTTPResponse.Status,
        _ json: @escaping @Sendable (PlatformRequest) async throws -> PlatformJSON
    ) {
        self.init(method, path) { try await json($0).response(status) }
    }

    func matches(_ path: [String]) -> Bool {
        segments.elementsEqual(path) { $0 == "*" || $0 == $1 }
    }

    /// The first match counts.
    static let all: [PlatformRoute] = [
        Self(.post, "auth/logout", .ok) { _ in ["message": "Logout successful"] },
        Self(.get, "user/me", .ok) { try await $0.user($0.account) },
        Self(.post, "user/register", .created) { try await $0.registerClient() },
        Self(.get, "organization/me", .ok) { try await $0.organization() },
        Self(.get, "organization/apiuser/all_organization", .ok) { try await $0.clients() },

        Self(.post, "device", .created) { try await $0.registerDevice() },
        Self(.get, "device/my") { try await $0.ownDevices() },
        Self(.get, "device/my/totalamountread") { try await $0.deviceTotals() },
        Self(.get, "device/ungrouped/buyerreservation", .ok) { try await $0.unreservedDevices() },
        Self(.get, "device/externalid/*", .ok) {
            try await $0.json(of: $0.device(prefersName: true).id)
        },
        Self(.get, "device/*", .ok) { try await $0.deviceByNumber() },
        Self(.patch, "device/*", .ok) { try await $0.changeDevice() },

        Self(.post, "meter-reads/new/*") { try await $0.submitReadings() },
        Self(.post, "meter-reads/*") { try await $0.submitReadings() },
        Self(.get, "meter-reads/new/*", .ok) { try await $0.pageOfReadings() },
        Self(.get, "meter-reads/latestread/*", .ok) { try await $0.latestReading() },
        Self(.get, "meter-reads/*/latest", .ok) { try await $0.latestReading() },
        Self(.get, "meter-reads/*") { try await $0.ongoingReadings() },

        Self(.post, "bulk-upload", .created) { try await $0.upload() },
        Self(.post, "bulk-upload/*/confirm", .created) { try await $0.json(of: [$0.job()])[0] },
        Self(.get, "bulk-upload", .ok) { try await $0.uploads() },
        Self(.get, "bulk-upload/bulk-upload-log/*", .ok) { try await $0.uploadLog() },
        Self(.get, "bulk-upload/bulk-upload-status/*", .ok) { try await $0.uploadLog() },
        Self(.get, "yield/config", .ok) { request in
            try await request.chain.read {
                try PlatformCodes.yields($0, at: request.client.clock.now)
            }
        },

        Self(.post, "buyer-reservation", .created) { try await $0.reserve() },
        Self(.get, "buyer-reservation/my", .ok) { try await $0.reservations() },
        Self(.get, "buyer-reservation/*", .ok) { try await $0.json(of: $0.reservation()) },
        Self(.delete, "buyer-reservation/endreservation/*", .ok) { try await $0.endReservation() },
        Self(.get, "certificate-log/issuer/certified/new/*", .ok) { try await $0.certificateLog() },
    ]

    /// Omitted routes whose last segment would pass for an id.
    static let shadowed: Set<[String]> = [
        ["buyer-reservation", "pathway"], ["device", "ungrouped"],
    ]

    /// The replacement for omitted routes, by the start of their first segment.
    static let alternatives: [(prefixes: [String], text: String)] = [
        (["device-review", "review", "meter-read-review"], "Reviews take place in the portal."),
        (
            ["device"],
            "Use device/my or bulk-upload. Instead of deleting a device, close it in the portal."
        ),
        (["meter-reads"], "Use meter-reads/new/{name}, with organizationId for a client."),
        (["yield"], "The initiative sets yields under Network in the portal."),
        (
            [
                "admin", "permission", "invitation", "access-control", "user", "organization",
                "auth",
            ],
            "Manage users, tokens and accounts under People and Clients in the portal."
        ),
        (["drec-issuer"], "D-RECs are issued as soon as readings are recorded."),
        (["file", "document"], "Attach documents in the portal, and send tables to bulk-upload."),
        (["bulk-upload"], "An upload starts at once. Follow it with GET bulk-upload."),
        (
            ["certificate"],
            "Use certificate-log/issuer/certified/new/{uuid}, or \(RedemptionRecord.list.path)."
        ),
        (["buyer-reservation"], "Use POST buyer-reservation, or Reservations in the portal."),
        (["evident", "irec"], "Request registry certificates in the portal."),
        (["chat"], "Write messages on a sale or a case in the portal."),
        (["translat"], "The portal has its own choice of languages."),
        (["sdgbenefit"], "Use sdgbenefit/code."),
    ]
}
