import API
import Catalogue
import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import NIOCore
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
        let router = makeRouter(
            for: .members, gateway: SampleGateway(), metrics: { "" }, report: { _ in })
        try await Application(router: router).test(.live) { client in
            let tag = try await client.execute(uri: "/v1/accounts", method: .get) { response in
                #expect(response.status == .ok)
                return try #require(response.headers[.eTag])
            }
            let conditions: HTTPFields = [.ifNoneMatch: tag]
            try await client.execute(
                uri: "/v1/accounts", method: .get, headers: conditions
            ) { response in
                #expect(response.status == .notModified)
                #expect(response.headers[.contentLength] == nil)
            }
            try await client.execute(uri: "/v1/accounts", method: .head) { response in
                #expect(response.status == .ok)
                #expect(response.headers[.eTag] == tag)
                #expect(response.body.readableBytes == 0)
            }
            try await client.execute(
                uri: "/v1/profiles", method: .put, headers: [.contentType: "application/json"],
                body: ByteBuffer(string: "{}")
            ) { response in
                #expect(response.status == .noContent)
            }
        }
    }
}
