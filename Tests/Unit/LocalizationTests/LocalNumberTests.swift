import Localization
import Mutations
import Primitives
import Testing

@Suite("Typed numbers")
struct LocalNumberTests {
    @Test(
        "A number with one meaning is read in every language", arguments: Language.all,
        [
            ("1,234.5", 1_234_500), ("1.234,5", 1_234_500), ("1 234,5", 1_234_500),
            ("1\u{202F}234.5", 1_234_500), ("1'234.5", 1_234_500), ("1234,567", 1_234_567),
            ("0,125", 125), (".5", 500), ("1.234.567", 1_234_567_000), (" +12 ", 12_000),
            ("12,34,567", 1_234_567_000), ("1,2340", 1_234), ("1 234", 1_234_000),
        ] as [(String, UInt64)])
    func clear(language: Language, number: (text: String, thousandths: UInt64)) throws {
        #expect(try LocalNumber.parse(number.text, places: 3, in: language) == number.thousandths)
    }

    @Test(
        "A number with two meanings is read only as the page's language writes it",
        arguments: [
            ("en", "1,500", 0, 1_500), ("en", "1.500", 0, nil), ("en", "1.500", 1, 15),
            ("en", "1,500", 1, nil), ("fr", "1,500", 1, 15), ("fr", "1.500", 1, nil),
            ("fr", "1,500", 0, nil), ("es", "1.500", 0, nil), ("es", "1.500", 1, nil),
            ("es", "1,500", 1, nil),
        ] as [(String, String, Int, UInt64?)])
    func ambiguous(code: String, text: String, places: Int, value: UInt64?) throws {
        let language = try #require(Language(code: code))
        do {
            let parsed = try LocalNumber.parse(text, places: places, in: language)
            #expect(parsed == value)
        } catch {
            #expect(value == nil)
            #expect("\(error.phrase)" == "This can be read in two ways. Enter 1500 or 1.5.")
        }
    }

    @Test(
        "Other text is refused with its reason",
        arguments: [
            (" ", .missing), ("-", .notANumber), ("1,2,3", .notANumber), ("12 5", .notANumber),
            ("1e3", .notANumber), ("1,234.567,8", .notANumber), ("5 kWh", .notANumber),
            ("−2", .negative), ("0.25", .tooFine(places: 1)), ("18446744073709551615", .tooLarge),
        ] as [(String, LocalNumber.Problem)])
    func refused(text: String, problem: LocalNumber.Problem) {
        #expect(throws: problem) { try LocalNumber.parse(text, places: 1) }
    }

    @Test("A form's value survives a switch of language", arguments: Language.all, Language.all)
    func roundTrip(writer: Language, reader: Language) throws {
        var dice = SmallRandom(seed: 1)
        for _ in 0..<300 {
            let (value, places) = (dice.next() >> dice.below(64), Int(dice.below(7)))
            let text = LocalNumber.text(value, places: places, in: writer)
            #expect(try LocalNumber.parse(text, places: places, in: reader) == value)
            #expect(try LocalNumber.parse(writer.number(value), in: writer) == value)
        }
    }

    @Test("Random text is refused or keeps its digits", arguments: Language.all)
    func random(language: Language) {
        var dice = SmallRandom(seed: 2)
        let alphabet = Array("00123456789.,., '-+e٣\u{301}")
        func digits(_ text: String) -> Substring { text.filter(\.isNumber).drop { $0 == "0" } }
        for _ in 0..<3_000 {
            let text = String(
                (0..<dice.below(9)).map { _ in alphabet[Int(dice.below(UInt64(alphabet.count)))] })
            guard let number = try? LocalNumber.canonical(text, in: language) else { continue }
            #expect(Double(number) != nil && digits(number) == digits(text), "\(text)")
        }
    }
}
