import Testing

@testable import Intake

@Suite("Workbooks")
struct WorkbookTests {
    @Test(
        "A cell says its column, or is the next one",
        arguments: [
            ("A1", 0), ("Z9", 25), ("AB12", 27), ("12", nil), ("", nil),
            ("ZZZZZZZZZZ1", (1 << 20) - 1),
        ] as [(String, Int?)])
    func columns(name: String, expected: Int?) {
        #expect(WorkbookCell(["r": name]).column == expected)
    }
}
