import Foundation
import Primitives
import Testing

@testable import Intake

@Suite("Clocks of places")
struct ZoneTests {
    /// Hours of clocks that go forward, back, never, the other way round, and by half an hour.
    @Test(
        "The system's tables agree with Foundation's where those are not too old",
        arguments: [
            "Africa/Nairobi", "Europe/Berlin", "America/New_York", "America/Sao_Paulo",
            "Asia/Kolkata", "Australia/Lord_Howe", "Pacific/Auckland", "Africa/Cairo",
            "America/St_Johns",
        ])
    func tables(name: String) throws {
        let file = try #require(ZoneFile.named(name))
        let zone = try #require(TimeZone(identifier: name))
        for hour in stride(from: 0, to: 60 * 8_766, by: 5) {
            let seconds = hour * 3_600
            let expected = zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds)))
            #expect(file.offset(at: seconds) == expected, "\(Timestamp(UInt64(seconds)))")
        }
    }

    @Test(
        "A rule goes on for ever",
        arguments: [
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2090-03-26T00:59:59Z", 3_600),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2090-03-26T01:00:00Z", 7_200),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2090-10-29T01:00:00Z", 3_600),
            ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2090-01-01T00:00:00Z", 39_600),
            ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2090-06-01T00:00:00Z", 37_800),
            ("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "2090-07-01T00:00:00Z", -3_600),
            ("EAT-3", "2090-07-01T00:00:00Z", 10_800),
            ("IST-1GMT0,J300,J85/1", "2090-12-01T00:00:00Z", 0),
        ])
    func rules(text: String, moment: String, offset: Int) throws {
        let rule = try #require(ZoneRule(text))
        let time = try WrittenTime(moment).moment(in: .utc)
        #expect(rule.offset(at: Int(time.rawValue)) == offset)
    }

    @Test(
        "What is no rule and no file is none",
        arguments: ["", "E", "EST", "EST5EDT,M3", "X1,Y,Z"])
    func broken(text: String) {
        #expect(ZoneRule(text) == nil)
        #expect(ZoneFile(Array(text.utf8)) == nil)
        #expect(ZoneFile(Array("TZif2".utf8) + [UInt8](repeating: 255, count: 100)) == nil)
        #expect(ZoneFile.named("../../etc/passwd") == nil)
    }

    @Test("The hour that clocks show twice is told apart by the rows around it")
    func repeatedHour() throws {
        var options = ReadOptions()
        options.timeZone = try ReadOptions.timeZone(named: "Europe/Berlin")
        let times = ["01:00", "02:00", "02:00", "03:00"]
        let text =
            "id,timestamp,value,unit\n"
            + times.map { "d,2025-10-26 \($0),1,Wh\n" }.joined()
        let reads = try TestFiles.reads(text, options).compactMap(\.value)
        #expect(
            reads.compactMap { $0.start?.description.dropFirst(11).prefix(2) }
                == ["23", "00", "01", "02"])
    }
}
