import Foundation
import Ledger
import Localization
import Primitives
import Testing

@testable import Client

struct FailureTests {
    private func node(refusing number: Int64, _ detail: String, limit: Int64 = 0) -> ScriptedNode {
        let problem: CanonicalJSON = [
            "code": "name", "status": 422, "refusal": .integer(number), "title": "A title.",
            "detail": .string(detail), "limit": .integer(limit), "excess": 500,
            "errors": [["pointer": "#/reads/12/end", "detail": ""]],
        ]
        return ScriptedNode { _, _ in (422, problem) }
    }

    private func reason(from node: ScriptedNode) async throws -> FailureReason {
        try await #require(throws: ClientFailure.self) { try await node.client.submit(Data()) }
            .reason
    }

    @Test("A future date gives the cause, the remedy and then the number")
    func future() async throws {
        let reason = try await reason(from: node(refusing: 401, "The block's time is 1970."))
        #expect(reason.code == .windowInFuture && reason.field == "#/reads/12/end")
        #expect(
            reason.description == """
                The reading ends in the future. The time now is 1970-01-01T00:00:00Z (UTC). Check \
                the dates and the time zone. (read 13, end; refusal 401)
                """)
        #expect(
            try JSONDecoder().decode(FailureReason.self, from: JSONEncoder().encode(reason))
                == reason)
    }

    @Test("Refusals use the trade's words, name no option and end with their number")
    func wording() {
        for code in RefusalCode.allCases {
            let text = code.phrase.description
            #expect(text.hasSuffix(". (refusal \(code.rawValue))"))
            #expect(!text.contains(/window|block's|\bmint|\breads\b|vouch|--/), "\(text)")
        }
    }

    @Test("Other languages get the limit instead of the node's English detail")
    func detail() async throws {
        let phrase = try await reason(from: node(refusing: 412, "Far too much.", limit: 77_000))
            .phrase
        #expect(phrase.text(in: .english).contains("Far too much."))
        let other = phrase.text(in: .pseudo)
        #expect(!other.contains("Far") && other.contains("77"))
    }

    @Test("A refusal of a later version keeps the node's text and its number")
    func unknown() async throws {
        let reason = try await reason(from: node(refusing: 999, "A detail."))
        #expect(reason.code == nil && reason.localized == "A title. A detail. (refusal 999)")
    }

    @Test("A refused item and a used nonce are recognised by field and code")
    func recognised() async throws {
        let item = await #expect(throws: ItemRefused.self) {
            try await node(refusing: 403, "").client.submit(Data(), itemsOf: "reads")
        }
        #expect(item?.index == 12)
        await #expect(throws: NonceTaken.self) {
            try await node(refusing: 114, "").client.submit(Data())
        }
    }

    @Test("Only the terminal's message names options")
    func advice() async throws {
        let reason = try await reason(
            from: ScriptedNode { _, _ in throw POSIXError(.ECONNREFUSED) })
        #expect(reason.localized == "No node answers at http://member.")
        #expect(reason.description.hasSuffix("See --member (DREC_MEMBER)."))
    }

    @Test(
        "An error or a foreign response is not taken for a missing record",
        arguments: [200, 403, 502])
    func notMissing(status: UInt) async {
        let failure = await #expect(throws: ClientFailure.self) {
            try await ScriptedNode { _, _ in (status, [:]) }.client.find(.account(AccountID(1)))
        }
        #expect(failure?.isRefusal == (status == 403))
    }
}
