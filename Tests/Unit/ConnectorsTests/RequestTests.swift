import Foundation
import Intake
import NIOHTTP1
import Testing

@testable import Connectors

@Suite struct RequestTests {
    private struct Paused: Error {}

    @Test("values are encoded for their position, and absent ones are left out")
    func encoding() throws {
        let connector = try Sample.connector()
        var values = Placeholders(
            sites: ["../a?b"], zone: try #require(Zone("+05:30")), days: Sample.june...Sample.june,
            isMonth: true)
        values.texts["key"] = #""é&{org}"#
        let request = try VendorRequest(connector.energy.request, of: connector, values: values)
        #expect(request.target == "/energy/..%2Fa%3Fb?key=%22%C3%A9%26%7Borg%7D")
        #expect(request.body == #"{"key":"\"é&{org}","to":"2026-06-01T23:59:59+05:30"}"#)
    }

    @Test(
        "invalid values are refused before they cost a request",
        arguments: [
            ("..", ["key": "a"], VendorFailure.site(code: "invalid id")),
            ("1", ["key": "a\r\nb"], .credentials(code: "invalid key")),
            ("1", ["key": ""], .credentials(code: "missing key")),
            ("1", ["key": "a", "org": "1,2"], .credentials(code: "invalid org")),
        ])
    func invalid(site: String, answers: [String: String], failure: VendorFailure) async throws {
        var session = try session(answers)
        await #expect(throws: failure) {
            try await session.energy(
                of: [site], in: .utc, on: Sample.june...Sample.june, at: Sample.june.end(in: .utc))
        }
    }

    @Test("the caller's error passes through, up to the last page")
    func pacing() async throws {
        var session = try session(["key": "a"])
        await #expect(throws: Paused.self) { try await session.sites(page: 1_000) }
        await #expect(throws: VendorFailure.invalidResponse(code: "too many pages")) {
            try await session.sites(page: 1_001)
        }
    }

    @Test("Retry-After is seconds or a date, and a cookie replaces a header")
    func headers() {
        let waits = ["7", "Thu, 01 Jan 1970 00:02:00 GMT", "99999999999", "-1"].map {
            VendorResponse(status: 429, headers: ["Retry-After": $0], body: []).retryAfterSeconds(
                at: Date(timeIntervalSince1970: 0))
        }
        #expect(waits == [7, 120, 2_678_400, nil])
        #expect(
            VendorResponse(status: 200, headers: ["Set-Cookie": "T=a; Path=/"], body: []).header(
                "T") == "a")
    }

    private func session(_ answers: [String: String]) throws -> VendorSession {
        let connector = try Sample.connector()
        return VendorSession(
            connector, region: connector.regions[0], answers: answers, captured: [:]
        ) { throw Paused() }
    }
}
