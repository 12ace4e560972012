import Foundation
import Gateway
import Ledger
import NodeAPI
import Primitives
import SwiftProtobuf
import Testing
import Wire

@Suite("Several transactions in one request")
struct SubmissionsTests {
    private static let path = "/v1/submissions"

    private static func envelope(_ number: UInt8) -> ProtoSignedTransaction {
        ProtoSignedTransaction.with { $0.body = Data([8, number]) }
    }

    private static func id(_ number: UInt8) -> Digest { .tagged(.transaction, [8, number]) }

    private static func batch(_ numbers: some Sequence<Int>) throws -> [UInt8] {
        let batch = ProtoTransactions.with { batch in
            batch.transactions = numbers.map { envelope(UInt8($0 % 100 + 1)).canonicalBytes }
        }
        return try batch.serializedBytes()
    }

    private static func results(_ seen: Seen) throws -> [(status: Int64?, body: CanonicalJSON?)] {
        let results = try #require(try seen.members()["results"]?.array)
        return results.map { ($0.object?["status"]?.integer, $0.object?["body"]) }
    }

    @Test("Each has the answer that it would have had alone, in either media type")
    func answers() async throws {
        let json = #"{"transactions": [{"body": "CAI="}, {"body": "CAE="}]}"#
        for (body, type) in [
            (try Self.batch([1, 0]), "application/protobuf"),
            (Array(json.utf8), "application/json"),
        ] {
            var gateway = SampleGateway()
            let early = try await post(Self.path, body, type: type, gateway: gateway)
            #expect(early.status == 200)
            for (result, number) in zip(try Self.results(early), [UInt8(2), 1]) {
                #expect(result.status == 202)
                #expect(
                    result.body == ["id": .string(Self.id(number).hex), "status": "received"])
            }
            gateway.becomesFinal = true
            let late = try await post(
                Self.path, body, type: type, prefer: "wait=5", gateway: gateway)
            #expect(try late.header("Preference-Applied") == "wait=5")
            let alone = try await post(
                "/v1/transactions", Array(Self.envelope(2).canonicalBytes),
                type: "application/protobuf", prefer: "wait=5", gateway: gateway)
            #expect(try Self.results(late).first?.status == 200)
            #expect(try Self.results(late).first?.body == .object(alone.members()))
        }
    }

    @Test("Whoever wants little is told where they became final")
    func minimal() async throws {
        var gateway = SampleGateway()
        gateway.becomesFinal = true
        let place: CanonicalJSON = [
            "id": .string(Self.id(1).hex), "status": "final", "entry": 2, "block": 2,
        ]
        let alone = try await post(
            "/v1/transactions", Array(Self.envelope(1).canonicalBytes),
            type: "application/protobuf", prefer: "return=minimal, wait=3", gateway: gateway)
        #expect(alone.status == 200)
        #expect(try alone.header("Preference-Applied") == "wait=3, return=minimal")
        #expect(try .object(alone.members()) == place)
        let several = try await post(
            Self.path, try Self.batch([0]), type: "application/protobuf",
            prefer: "return=minimal; wait=3", gateway: gateway)
        #expect(try Self.results(several).first?.body == place)
        let contradicted = try await post(
            Self.path, try Self.batch([0]), type: "application/protobuf",
            prefer: "return=representation, return=minimal, wait=3", gateway: gateway)
        #expect(try contradicted.header("Preference-Applied") == "wait=3")
    }

    @Test("One that is refused is told with its own status")
    func refused() async throws {
        var gateway = SampleGateway()
        gateway.outcome = .refused(Refusal(.spent, "ranges[0]"))
        let seen = try await post(
            Self.path, try Self.batch([0]), type: "application/protobuf", gateway: gateway)
        #expect(seen.status == 200)
        let result = try #require(try Self.results(seen).first)
        #expect(result.status == 422)
        #expect(result.body?.object?["refusal"] == 505)
    }

    @Test("One that cannot be read keeps no other one back, in JSON too")
    func partly() async throws {
        let body = #"{"transactions": [{"boody": ""}, {"body": "CAE="}, 7]}"#
        let seen = try await post(Self.path, Array(body.utf8))
        #expect(seen.status == 200)
        let results = try Self.results(seen)
        #expect(results.map(\.status) == [400, 202, 400])
        #expect(results[0].body?.object?["code"] == "badBody")
        #expect(results[1].body?.object?["id"] == .string(Self.id(1).hex))
    }

    @Test("As many as a key can have on the way, and no more")
    func limits() async throws {
        let most = try await post(
            Self.path, try Self.batch(0..<1_024), type: "application/protobuf")
        #expect(try Self.results(most).count == 1_024)
        let more = try await post(
            Self.path, try Self.batch(0..<1_025), type: "application/protobuf")
        #expect(more.status == 400)
        #expect(more.text.contains("At most 1024 at once."))
        let none = try await post(Self.path, [], type: "application/protobuf")
        #expect(try Self.results(none).isEmpty)
        let large = [UInt8](repeating: 0x20, count: 1_024 * 1_024 + 1)
        #expect(try await post(Self.path, large, type: "application/protobuf").status == 413)
    }

    @Test(
        "What cannot be read is pointed at",
        arguments: [
            (#"{"transactions": {"body": "CAE="}}"#, "#/transactions"),
            (#"{"transaction": []}"#, "#/transaction"), ("{}", "#/transactions"),
            (#"{"transactions": [], "transactions": []}"#, "#"),
        ])
    func unreadable(body: String, pointer: String) async throws {
        let seen = try await post(Self.path, Array(body.utf8))
        #expect(seen.status == 400)
        let place = try seen.members()["errors"]?.array?.first?.object?["pointer"]
        #expect(place == .string(pointer))
        let bytes = try await post(Self.path, [9, 9], type: "application/protobuf")
        #expect(bytes.status == 400)
        #expect(try await post(Self.path, [], type: "text/csv").status == 415)
    }
}
