import Client
import Foundation
import NIOHTTP1
import PortalAutomation
import Primitives
import Testing

@testable import PortalCore

/// A user's browser, which stays logged in while the clock jumps.
final class TestUser {
    typealias Form = [(name: String, value: String)]

    /// Starts sessions without hashing a password again.
    struct Login: Sendable {
        let person: Int64
        let box: [UInt8]
    }

    private let login: Login
    private let member: InProcessMember
    private var session: (cookie: String, start: UInt64)?

    init(_ login: Login, _ member: InProcessMember) {
        self.login = login
        self.member = member
    }

    func key() async throws -> SigningKey {
        try #require(try await member.services.authenticator.visitor(cookie())).key
    }

    func get(_ path: String) async throws -> Reply { try await send(.GET, path) }

    func text(_ path: String) async throws -> String { try await get(path).text }

    @discardableResult
    func post(_ path: String, _ values: [String: String]) async throws -> Reply {
        try await post(path, fields: values.map { ($0, $1) })
    }

    func post(_ path: String, fields: Form) async throws -> Reply {
        try await send(.POST, path, body: Self.encode(fields))
    }

    static func encode(_ fields: Form) -> String {
        fields.map { "\($0)=\(PortalURL.escaped($1) ?? "")" }.joined(separator: "&")
    }

    private func send(_ method: HTTPMethod, _ path: String, body: String? = nil) async throws
        -> Reply
    {
        let headers = [
            "Cookie": "drec=\(try await cookie())", "Sec-Fetch-Site": "same-origin",
            "Content-Type": "application/x-www-form-urlencoded",
        ]
        let reply = try await Reply(
            method, path, port: member.portalPort, headers: headers, body: body)
        return reply.location.contains("?answer=") ? try await get(reply.location) : reply
    }

    private func cookie() async throws -> String {
        let now = member.services.context.clock.seconds
        if let session, now < session.start + PortalStore.recentPasswordSeconds / 2 {
            return session.cookie
        }
        let cookie = try await member.services.authenticator.begin(login.person, login.box)
        session = (cookie, now)
        return cookie
    }
}
