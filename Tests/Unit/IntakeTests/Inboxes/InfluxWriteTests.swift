import FileFormats
import Intake
import Primitives
import Testing

struct InfluxWriteTests {
    private func write(_ text: String, _ precision: String = "s") throws -> InfluxWrite {
        InfluxWrite(
            Array(text.utf8), precision: try #require(TimePrecision(precision)),
            now: Timestamp(1_800_000_000))
    }

    private func values(_ write: InfluxWrite) -> [String] {
        write.series.flatMap { name, hours in hours.values.map { "\(name)=\($0.value)" } }.sorted()
    }

    @Test(arguments: [
        (
            "m,b=2,a=1 x=12i,y=3u,z=-1.5e+3",
            ["m,a=1,b=2 x=12", "m,a=1,b=2 y=3", "m,a=1,b=2 z=-1500"]
        ),
        (#"a\ b\,c,t\==d\ e f\ g=.5"#, [#"a\ b\,c,t\==d\ e f\ g=0.5"#]),
        ("kWh s=\"a, \\\"b\nm x=9 \\\\\",on=True,value=1234.5999999999999", ["kWh value=1234.6"]),
        ("# note\r\n\r\n  m  x=1  1799999999 \r\n", ["m x=1"]),
        ("m x=9007199254740993i,y=3.4e38,z=1e-300", ["m x=9007199254740993", "m z=0"]),
        ("m x=2 1799999998\nm x=1 1799999997\nm x=0 1799999999", ["m x=2"]), ("\n", []),
    ])
    func numbersAreReadExactly(text: String, expected: [String]) throws {
        #expect(try values(write(text)) == expected)
        #expect(try write(text).problem == nil)
    }

    @Test(arguments: [
        "m", "m x", "m x=", ",a=1 x=1", "m,a x=1", "m,a= x=1", "m x=1,", "m x=1,5", "m x=NaN",
        "m x=1.5i",
        "m x=-1u", "m x=1e", "m x=\"open", "m x=1 soon", "m x=1 1800000000 2", "m x=1 1800000601",
        "m x=1 -5", "m x=1 9223372036854775807", String(repeating: "m", count: 499) + " x=1",
    ])
    func aBadLineIsNamedAndItsNeighboursAreKept(line: String) throws {
        let result = try write("a x=1\n\(line)\nb s=\"t\",x=2")
        #expect(values(result) == ["a x=1", "b x=2"])
        #expect(
            result.problem?.hasPrefix("partial write: line 2: ") == true && result.droppedLines == 1
        )
    }

    @Test(arguments: [
        ("", "1799996400999999999"), ("u", "1799996400000000"), ("ms", "1799996400000"),
        ("m", "29999940"), ("h", "499999"),
    ])
    func everyPrecisionGivesSeconds(precision: String, time: String) throws {
        #expect(
            try write("m x=1 \(time)", precision).series["m x"]?.values.first?.time
                == Timestamp(1_799_996_400))
    }

    @Test func gzipIsExpandedUpToTheLimit() throws {
        let packed = try #require(
            [UInt8](hex: "1f8b0800000000000203cb55a8b035e4ca1d254749aa920019df543358020000"))
        #expect(
            try GzipBody.expand(packed + packed, limit: 1_200)
                == Array(String(repeating: "m x=1\n", count: 200).utf8))
        #expect(throws: GzipBody.Problem.tooLarge) { try GzipBody.expand(packed, limit: 599) }
        for count in packed.indices {
            #expect(throws: GzipBody.Problem.damaged) {
                try GzipBody.expand(Array(packed[..<count]), limit: 600)
            }
        }
    }

    @Test func onlyQueriesOfALoggersStartAreAnswered() {
        let response = InfluxQuery.response(
            to: "create database \"a\"; ALTER RETENTION POLICY b;", database: "d")
        #expect(response == ["results": [["statement_id": 0], ["statement_id": 1]]])
        for query in ["", "SELECT * FROM m", "SHOW DATABASES; DROP DATABASE d"] {
            #expect(InfluxQuery.response(to: query, database: "d") == nil)
        }
    }
}
