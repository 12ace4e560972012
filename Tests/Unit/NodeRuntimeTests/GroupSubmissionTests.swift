import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import LedgerSchema
import NIOCore
import NodeAPI
import NodeRuntime
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

extension NodeSuites {
    @Suite("Groups and operations at a node")
    struct GroupSubmissionTests {
        private typealias Reply = (status: Int, json: CanonicalJSON)

        /// The member port of a running node.
        private struct Port {
            let gateway: NodeGateway
            let client: any TestClientProtocol

            func get(_ path: String) async throws -> CanonicalJSON {
                try await reply(client.execute(uri: path, method: .get)).json
            }

            func post(
                _ bytes: Data, to path: String = "/v1/transactions",
                type: String = "application/protobuf", prefer: String = "wait=30"
            ) async throws -> Reply {
                let headers: HTTPFields = [
                    .contentType: type, try #require(HTTPField.Name("Prefer")): prefer,
                ]
                return try await reply(
                    client.execute(
                        uri: path, method: .post, headers: headers, body: ByteBuffer(bytes: bytes)))
            }

            func dryRun(_ steps: String...) async throws -> Reply {
                let json = #"{"steps":[\#(steps.joined(separator: ","))]}"#
                return try await post(Data(json.utf8), to: "/v1/dry-run", type: "application/json")
            }

            private func reply(_ response: TestResponse) throws -> Reply {
                let bytes = Array(buffer: response.body)
                return (response.status.code, try CanonicalJSON(parsing: bytes, limit: .max))
            }
        }

        private static let letter = SampleNetwork.commit(.case, to: [SampleNetwork.initiative])

        /// Registers A2, whose new key then opens a case and adds to it.
        private static let admission = [
            SampleStep(
                SampleNetwork.registration("buyer", .buyer), as: 1, by: ["initiative", "buyer"]),
            SampleStep(letter, as: 2, by: ["buyer"]),
            SampleStep(letter, as: 2, by: ["buyer"], refersBack: 1),
        ]

        private func serving(
            _ body: @escaping @Sendable (inout SampleNetwork, Port) async throws -> Void
        )
            async throws
        {
            let directory = try Directory()
            let node = try RunningNode(SampleNetwork { $0.rules = 11 }, in: directory)
            try await node.running { gateway in
                let router = makeRouter(
                    for: .members, gateway: gateway, metrics: { "" }, report: { _ in })
                try await Application(router: router).test(.router) { client in
                    var sample = SampleNetwork { $0.rules = 11 }
                    try await body(&sample, Port(gateway: gateway, client: client))
                }
            }
            try node.close()
        }

        @Test("A group gets the same response however often and in whichever form it is sent")
        func forms() async throws {
            try await serving { sample, port in
                let bytes = try sample.signed(Self.admission)
                let first = try await port.post(bytes)
                #expect(first.status == 200 && first.json.at("entry") == 0)
                let last = try await port.get("/v1/entries/2")
                #expect(first.json.at("laterSteps", "1") == last)
                #expect(last.at("action", "thread") == 1 && last.at("group", "firstEntry") == 0)
                let json = try ProtoSignedTransaction(serializedBytes: bytes).jsonUTF8Data()
                #expect(try await port.post(json, type: "application/json").json == first.json)
                let batch = ProtoTransactions.with { $0.transactions = [bytes] }.canonicalBytes
                let results = try await port.post(batch, to: "/v1/submissions").json
                #expect(results.at("results", "0", "body") == first.json)
                let minimal = try await port.post(bytes, prefer: "wait=30, return=minimal").json
                for name in ["id", "entry", "block", "status"] {
                    #expect(minimal.at("laterSteps", "1", name) == last.at(name))
                }
            }
        }

        @Test("A refusal names its step, and nothing is recorded")
        func refusals() async throws {
            try await serving { sample, port in
                let wrong = SampleStep(SampleNetwork.withdraw(.case, 99), as: 2, by: ["buyer"])
                let refused = try await port.post(sample.signed(Self.admission + [wrong]))
                #expect(refused.json.at("errors", "0", "pointer") == "#/steps/3/document")
                let stranger = try await port.post(sample.signed([wrong, wrong]))
                #expect(
                    stranger.json.at("errors", "0", "pointer") == "#/steps/0/signers/0/publicKey")
                let far = Data(#"{"steps":[{},{"reads":{"kind":[9007199254740991]}}]}"#.utf8)
                let unreadable = try await port.post(far, type: "application/json")
                #expect(unreadable.json.at("errors", "0", "pointer") == "#/steps/1/reads/kind")
                #expect(try await port.gateway.transaction(at: LogIndex(0)) == nil)
            }
        }

        @Test("A final group does not vouch for a wrong signature of a later step")
        func spoiled() async throws {
            try await serving { sample, port in
                let bytes = try sample.signed(Self.admission)
                var group = try ProtoSignedTransaction(serializedBytes: bytes)
                group.steps[2].signatures[0][3] ^= 1
                #expect(try await port.post(bytes).status == 200)
                #expect(
                    try await port.post(group.canonicalBytes).json.at("code") == "signatureInvalid")
            }
        }

        @Test("Every document of a group counts against its sender's share")
        func shares() async throws {
            try await serving { sample, port in
                let step = SampleStep(SampleNetwork.commit(.page), as: 1, by: ["initiative"])
                let tooMany = try await port.post(sample.signed(Array(repeating: step, count: 201)))
                #expect(tooMany.status == 429 && tooMany.json.at("share") == "documents")
            }
        }

        @Test("Attempts at one round share their charge, and the next round has its own")
        func attempts() async throws {
            try await serving { sample, port in
                // The ledger refuses a page with readers.
                let page = SampleNetwork.commit(.page, to: [1])
                let step = SampleStep(page, as: 1, by: ["initiative"])
                for (count, round, status) in [
                    (101, 0, 422), (101, 0, 422), (100, 1, 429), (99, 1, 422),
                ] {
                    let bytes = try sample.signed(
                        Array(repeating: step, count: count),
                        round: SampleNetwork.round(UInt32(round)))
                    #expect(try await port.post(bytes).status == status)
                }
            }
        }

        @Test("An operation lists its rounds, but neither it nor the history lists empty ones")
        func rounds() async throws {
            try await serving { sample, port in
                let id = Array(SampleNetwork.round(0).operation).hex
                let path = "/v1/keys/\(key("buyer").publicKey.hex)/operations/\(id)"
                #expect(
                    try await port.get(path) == [
                        "account": .null, "entries": 0, "highestNonce": 0, "operations": [],
                        "roles": [], "rules": 11,
                    ])
                _ = try await port.post(sample.signed(Self.admission))
                let empty = SampleStep(.endRound(.init()), as: 2, by: ["buyer"])
                let rounds = [Array(Self.admission[1...]), [empty], [Self.admission[1]]]
                for (number, steps) in zip(UInt32(0)..., rounds) {
                    _ = try await port.post(
                        sample.signed(steps, round: SampleNetwork.round(number)))
                }
                let state = try await port.get(path)
                #expect(state.at("entries") == 7 && state.at("highestNonce") == 7)
                #expect(
                    state.at("operations") == [
                        [
                            "role": ["trading"], "nextRound": 3, "finished": false, "userData": "",
                            "rounds": [["entry": 3, "steps": 2], ["entry": 6, "steps": 1]],
                        ]
                    ])
                let history = try await port.get("/v1/accounts/A2/transactions").at("items")?.array
                #expect(history?.map { $0.at("entry") } == [6, 4, 3, 2, 1, 0])
            }
        }

        @Test("A dry run has the events of the submission, or its refusal")
        func dryRun() async throws {
            try await serving { sample, port in
                let bytes = try sample.signed(Self.admission)
                let steps = try sample.decoded(bytes).steps.map {
                    #"{"body":\#(try $0.body.jsonString())}"#
                }
                let tried = try await port.dryRun(steps[0], steps[1], steps[2]).json
                let refused = try await port.dryRun(steps[0], steps[0]).json
                #expect(
                    refused.at("errors", "0", "pointer")?.string?.hasPrefix("#/steps/1") == true)
                let far = #"{"body":{"commitDocument":{"kind":9007199254740991}}}"#
                let unreadable = try await port.dryRun(steps[0], far).json
                #expect(unreadable.at("errors", "0", "pointer") == "#/steps/1/body")
                #expect(try await port.dryRun().json.at("code") == "groupInvalid")
                let final = try await port.post(bytes).json
                #expect(final.at("entry") == 0)
                #expect(tried.at("steps", "0", "events") == final.at("events"))
                #expect(tried.at("steps", "2", "events") == final.at("laterSteps", "1", "events"))
            }
        }
    }
}

extension CanonicalJSON {
    /// The value at a path of members and positions.
    fileprivate func at(_ path: String...) -> CanonicalJSON? {
        path.reduce(self as CanonicalJSON?) { json, name in
            Int(name).flatMap { json?.array?.dropFirst($0).first } ?? json?.object?[name]
        }
    }
}
