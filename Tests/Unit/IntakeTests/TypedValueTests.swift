import Intake
import Testing

@Suite("Typed numbers and truth values")
struct TypedValueTests {
    @Test(
        "A number has one reading",
        arguments: [
            ("1,234.5", 1_234_500), ("1.234,5", 1_234_500), (" 1 234,5", 1_234_500), ("0,085", 85),
            ("1.234", 1_234), ("12,5", 12_500), ("1e3", 1_000_000),
        ] as [(String, UInt64)])
    func numbers(text: String, thousandths: UInt64) throws {
        #expect(try TypedValue.number(text, places: 3) == thousandths)
    }

    @Test(
        "Anything else names its problem",
        arguments: [
            ("1,000", 3, .ambiguous), ("1.000", 0, .ambiguous), ("-1", 0, .negative),
            ("2.5", 0, .tooFine(places: 0)), ("1e30", 0, .tooLarge), ("", 0, .notANumber),
            ("1.2.3", 3, .notANumber),
        ] as [(String, Int, TypedValue.Problem)])
    func problems(text: String, places: Int, problem: TypedValue.Problem) {
        #expect(throws: problem) { try TypedValue.number(text, places: places) }
    }

    @Test("Truth values are read as spreadsheets write them")
    func flags() throws {
        #expect(
            try ["TRUE", "WAHR", "1", "FAUX", ""].map(TypedValue.flag) == [
                true, true, true, false, false,
            ])
        #expect(throws: TypedValue.Problem.notTrueOrFalse) { try TypedValue.flag("maybe") }
    }
}
