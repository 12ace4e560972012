import Client
import Primitives
import Testing

struct SuspendedDevicesTests {
    @Test("A thousand devices are checked in two requests")
    func batches() async throws {
        let suspended: [String?: CanonicalJSON] = ["D1..500": ["D7"], "D501..1000": ["D900"]]
        let node = ScriptedNode { _, query in
            (200, ["devices": try #require(suspended[query["devices"]])])
        }
        let found = try await node.client.suspended(among: (1...1_000).map { DeviceID($0) })
        #expect(found == [DeviceID(7), DeviceID(900)])
        #expect(node.requests == 2)
    }

    @Test("A node without the route is asked for the records", arguments: ["active", "suspended"])
    func olderNode(status: String) async throws {
        let recorded = try RecordedResponses.current("answers")
        let device = try #require(recorded["/v1/devices/D1"])
        var owner = try #require(recorded["/v1/accounts/A2"]?.object)
        owner["status"] = .string(status)
        let records = ["/v1/devices": device, "/v1/accounts": .object(owner)]
        let node = ScriptedNode { path, _ in
            guard let record = records[path] else { return (404, ["title": "Not found"]) }
            return (200, ["items": [record], "next": .null])
        }
        let found = try await node.client.suspended(among: [DeviceID(1)])
        #expect(found == (status == "suspended" ? [DeviceID(1)] : []))
    }
}
