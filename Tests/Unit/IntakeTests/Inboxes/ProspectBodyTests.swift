import Intake
import Primitives
import Testing

struct ProspectBodyTests {
    private static let row = """
        {"payment_external_id": 9007199254740993, "account_external_id": "SHS 1", "amount": 1.5,
         "note": ["\\"]},"], "paid_at": "2026-07-01 10:00:00.000Z", "days_active": "7",
         "reverted_at": null}
        """

    private func rows(_ text: String) throws -> [ProspectBody.Row] {
        var body = ProspectBody()
        let rows = try text.utf8.flatMap { try body.feed([$0]) }
        try body.finish()
        return rows
    }

    @Test func rowsAreReadAcrossChunks() throws {
        let reverted = Self.row.replacing("null", with: "\"2026-07-02\"").replacing(
            "\"7\"", with: "null")
        let payments = try rows("{\"a\": [1], \"data\" : [\(Self.row), \(reverted) ]}").map {
            try $0.get()
        }
        #expect(payments.map(\.days) == [7, nil] && payments.map(\.isReverted) == [false, true])
        #expect(payments[0].id == "9007199254740993" && payments[0].device.text == "SHS 1")
        #expect(payments[0].paid.description == "2026-07-01T10:00:00Z")
    }

    @Test(arguments: [
        ("9007199254740993", "null", ProspectPayment.Problem.id), ("SHS 1", "a/b", .device),
        ("07-01", "02-30", .time), ("\"7\"", "367", .days), ("\"7\"", "{}", .row),
    ])
    func aBadRowHasItsReason(old: String, new: String, problem: ProspectPayment.Problem) throws {
        #expect(
            try rows("{\"data\":[\(Self.row.replacing(old, with: new))]}") == [.failure(problem)])
    }

    @Test(arguments: [
        "", "[]", "{}", "<html>", "{\"data\":[\(row)", "{\"data\":{}}", "{\"data\":[]}x",
    ])
    func otherBodiesAreRefused(text: String) {
        #expect(throws: ProspectBody.Malformed.self) { try rows(text) }
    }
}
