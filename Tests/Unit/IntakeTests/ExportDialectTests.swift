import Intake
import Primitives
import Testing

@Suite("Dialects of consumption exports")
struct ExportDialectTests {
    /// Each row as its start in UTC and its Wh, or the refusal.
    private func result(_ bytes: some Sequence<UInt8>, zone: String = "UTC") -> String {
        do {
            let options = ReadOptions(timeZone: try ReadOptions.timeZone(named: zone))
            let file = try ConsumptionFile(
                TableFile(bytes: Array(bytes) + [0x0A]), options, country: CountryCode("KEN"))
            return file.sites.flatMap(\.rows).map {
                "\($0.start.description.dropFirst(11).prefix(5))=\($0.wattHours)"
            }.joined(separator: " ")
        } catch {
            return "refused: \(error)"
        }
    }

    @Test(
        "A column's spelling of times is recognised",
        arguments: [
            "Time,Wh\n2026年1月13日 8時,5\n2026年1月13日 9時,4",
            "Time,Wh\n8:00AM 13th January 2026,5\n9:00 AM 13th January 2026,4",
            "Time,Wh\n2026-01-13 kl. 09:00 CET,5\n2026-01-13 kl. 10:00 CET,4",
            "Time,Wh\n2026-01-13 08,5\n2026-01-13 09,4",
            "Date,Time,Wh\n20260113,0800,5\n20260113,0900,4",
            "Date,Time,Wh\n2026/01/13(火),08.00,5\n2026/01/13(火),09.00,4",
            "Date,Interval,Wh\n1/13/2026,8:0 AM,5\n1/13/2026,9:0 AM,4",
            "Date,Hour,Wh\n2026-01-13,08-09,5\n2026-01-13,09-10,4",
        ])
    func spellings(text: String) { #expect(result(text.utf8) == "08:00=5 09:00=4") }

    @Test("CST is Chicago's time only in America")
    func ambiguousZone() {
        let text: String = "Time,Wh\n2026-01-13 02:00 CST,5\n2026-01-13 03:00 CST,4"
        #expect(result(text.utf8, zone: "America/Chicago") == "08:00=5 09:00=4")
        #expect(result(text.utf8, zone: "Asia/Shanghai").hasPrefix("refused"))
    }

    @Test("Starts that run from 00:30 to midnight are a question")
    func doubtfulStarts() {
        let rows: String = (1..<48).map { "\n2026-01-13 \($0 / 2):\($0 % 2 * 3)0,5" }.joined()
        #expect(result("Start,Wh\(rows)".utf8).hasPrefix("00:30=5"))
        #expect(result("Start,Wh\(rows)\n2026-01-14 00:00,5".utf8).contains("ends its period"))
    }

    @Test("A Green Button feed may have tariffs, temperatures, and one time for two hours")
    func feedSeries() {
        func series(tariff: Int, unit: Int = 72, seconds: Int = 86_400, hours: [Int] = [0])
            -> String
        {
            let readings: [String] = hours.enumerated().map {
                """
                <IntervalReading><duration>\(seconds)</duration><value>\(9 - $0)</value>
                <start>\(1_767_225_600 + $1 * 3_600)</start></IntervalReading>
                """
            }
            return """
                <entry><link rel="self" href="t\(tariff)"/><ReadingType><uom>\(unit)</uom>
                <tou>\(tariff)</tou></ReadingType></entry>
                <entry><link rel="related" href="t\(tariff)"/>
                <IntervalBlock>\(readings.joined())</IntervalBlock></entry>
                """
        }
        func feed(_ entries: String...) -> String {
            result("<feed xmlns=\"http://naesb.org/espi\">\(entries.joined())</feed>".utf8)
        }
        let tariffs: String = series(tariff: 1) + series(tariff: 2)
        #expect(feed(tariffs, series(tariff: 0, unit: 6)) == "00:00=9 00:00=9")
        #expect(feed(tariffs, series(tariff: 0)).hasPrefix("refused"))
        let autumn: String = series(tariff: 0, seconds: 3_600, hours: [4, 6, 6])
        #expect(feed(autumn) == "04:00=9 05:00=8 06:00=7")
    }

    @Test("Hours may be stamped with their last minute")
    func lastMinutes() {
        let text: String = "Time,Wh" + (0..<24).map { "\n2026-01-13 \($0):59,5" }.joined()
        #expect(result(text.utf8).hasPrefix("00:00=5 01:00=5"))
    }

    @Test(
        "The word for consumption is found in Czech, Russian, Japanese and Korean code pages",
        arguments: [
            [0x4F, 0x64, 0x62, 0xEC, 0x72],
            [0xD0, 0xE0, 0xF1, 0xF5, 0xEE, 0xE4],
            [0x8E, 0x67, 0x97, 0x70, 0x97, 0xCA],
            [0xBB, 0xE7, 0xBF, 0xEB, 0xB7, 0xAE],
        ] as [[UInt8]])
    func codePages(word: [UInt8]) {
        let bytes: [UInt8] = Array("Date,Xy Wh,".utf8) + word + Array(" Wh\n2026-01-13,9,5".utf8)
        #expect(result(bytes) == "00:00=5")
    }

    @Test("Columns that may be import and export in an unknown language are not added up as sites")
    func unknownFlows() {
        #expect(result("Tarehe,Ndani Wh,Nje Wh\n2026-01-13,5,2".utf8).contains("which column"))
        #expect(result("Date,E1 Wh,B1 Wh\n2026-01-13,5,2".utf8).contains("which column"))
        let rows: String = (0..<24).map { "\n2026-01-13 \($0):00,5,\($0 / 8 % 2)" }.joined()
        #expect(result("Time,Ndani Wh,Nje Wh\(rows)".utf8).contains("which column"))
        #expect(result("Time,Site Lamu Wh,Site Voi Wh\(rows)".utf8).hasPrefix("00:00=5"))
    }

    @Test("Rows that repeat or add up others are left out, and rows that contradict them are not")
    func overlaps() {
        let rows: String = (0..<12).map { "\n2026-01-13,\($0):00,\($0 + 1):00,5,Profile" }.joined()
        func adding(_ more: String) -> String { result("Date,From,To,Wh,Type\(rows)\(more)".utf8) }
        #expect(adding("").hasSuffix("11:00=5"))
        #expect(adding("\n2026-01-13,3:00,4:00,5,Profile") == adding(""))
        #expect(adding("\n2026-01-13,3:00,6:00,15,Profile") == adding(""))
        #expect(adding("\n2026-01-13,3:00,4:00,6,Profile").contains("overlaps"))
        #expect(adding("\n2026-01-13,3:00,6:00,16,Bill").contains("Choose the rows"))
        #expect(adding(rows).contains("overlaps"))
    }

    @Test(
        "Market XML is refused unless it is measured consumption of electricity at known times",
        arguments: [
            ("E17", "E18"), ("E17", "E20"), (">23<", ">27<"), ("A16", "A01"), ("KWH", "K3"),
            ("PT1H", "P1M"), ("08:00Z", "08:00"), (">3<", ">4<"), (">1<", ">0<"), ("A01", "A03"),
            ("</Data>", ""),
        ])
    func marketDocument(valid: String, invalid: String) {
        let text: String = """
            <Data><businessSector.type>23</businessSector.type>
            <process.processType>A16</process.processType><Series><curveType>A01</curveType>
            <marketEvaluationPoint.type>E17</marketEvaluationPoint.type><UnitType>KWH</UnitType>
            <resolution>PT1H</resolution><start>2026-01-13T08:00Z</start>
            <end>2026-01-13T11:00Z</end><Point><position>1</position><quantity>5</quantity></Point>
            <Point><position>3</position><quantity>2</quantity></Point></Series></Data>
            """
        #expect(result(text.utf8) == "08:00=5000 10:00=2000")
        #expect(result(text.replacing(valid, with: invalid).utf8).hasPrefix("refused"))
    }
}
