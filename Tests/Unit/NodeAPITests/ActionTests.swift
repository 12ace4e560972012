import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import LedgerSchema
import NIOCore
import NodeAPI
import Primitives
import SwiftProtobuf
import Testing
import Wire

@Suite struct ActionTests {
    @Test(arguments: ActionName.allCases)
    func `every action is told by its case's name`(name: ActionName) async throws {
        let action = try ProtoTransactionBody(jsonString: "{\"\(name)\":{}}").action
        var gateway = SampleGateway()
        gateway.change = { $0.action = action }
        let told = try await ask("/v1/entries/0", gateway: gateway).members()["action"]
        #expect(told?.object?["name"] == .string("\(name)"))
    }

    @Test func `every event is told by its case's name`() async throws {
        var gateway = SampleGateway()
        gateway.events = try EventName.allCases.map {
            try ProtoEvent(jsonString: "{\"\($0.rawValue)\":{}}")
        }
        let told = try await ask("/v1/entries/0", gateway: gateway).members()["events"]
        let names = EventName.allCases.map { CanonicalJSON.string($0.rawValue) }
        #expect(told?.array?.compactMap { $0.object?["name"] } == names)
    }

    @Test func `a registration is told with kinds, roles and devices in words`() async throws {
        var grant = ProtoKeyGrant()
        grant.publicKey = Data(repeating: 0x44, count: 32)
        grant.roles = 31
        var registration = ProtoRegisterAccount()
        registration.kind = .onSiteGenerator
        registration.country = "ZAF"
        registration.keys = [grant]
        registration.delegate = 2
        registration.delegateRoles = 4
        var gateway = SampleGateway()
        gateway.change = { [registration] in $0.action = .registerAccount(registration) }
        let roles: CanonicalJSON = ["admin", "devices", "metering", "trading", "attesting"]
        let key: CanonicalJSON = [
            "publicKey": .string(SampleRecords.digest(0x44).hex), "roles": roles,
        ]
        let expected: CanonicalJSON = [
            "name": "registerAccount", "kind": "onSiteGenerator", "legalName": .null,
            "country": "ZAF", "keys": [key], "delegate": "A2", "delegateRoles": ["metering"],
            "takeoverKey": .null, "profileRoot": .null,
        ]
        #expect(try await ask("/v1/entries/0", gateway: gateway).members()["action"] == expected)
    }

    @Test func `a real connection gets the same answers`() async throws {
        // The library's live test would give up on a busy machine after 20 seconds.
        let settings = TestClient.Configuration(timeout: .milliseconds(patience))
        try await serving { _ in
        } _: { port in
            try await TestClient.withClient(
                host: "127.0.0.1", port: port, configuration: settings
            ) { client in
                // The client's own methods send no Host, which the server requires.
                func send(
                    _ method: HTTPRequest.Method, _ path: String, _ headers: HTTPFields = [:],
                    body: ByteBuffer? = nil
                ) async throws -> TestClient.Response {
                    try await client.execute(
                        TestClient.Request(
                            path, method: method, authority: "localhost", headers: headers,
                            body: body))
                }
                let first = try await send(.get, "/v1/accounts")
                #expect(first.status == .ok)
                let tag = try #require(first.headers[.eTag])
                let unchanged = try await send(.get, "/v1/accounts", [.ifNoneMatch: tag])
                #expect(unchanged.status == .notModified)
                #expect(unchanged.headers[.contentLength] == nil)
                let head = try await send(.head, "/v1/accounts")
                #expect(head.status == .ok)
                #expect(head.headers[.eTag] == tag)
                #expect(head.body == nil || head.body?.readableBytes == 0)
                let stored = try await send(
                    .put, "/v1/profiles", [.contentType: "application/json"],
                    body: ByteBuffer(string: "{}"))
                #expect(stored.status == .noContent)
            }
        }
    }
}
