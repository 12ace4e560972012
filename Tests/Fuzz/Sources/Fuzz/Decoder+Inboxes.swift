import FileFormats
import Intake
import Primitives

extension Decoder {
    /// InfluxDB's line protocol. Each accepted series, written again, keeps its name and value.
    static let lines = Decoder(name: "lines") { bytes in
        _ = InfluxQuery.response(to: String(decoding: bytes, as: UTF8.self), database: "drec")
        guard let precision = TimePrecision("s") else { return }
        let now = Timestamp(100_000)
        for (name, hours) in InfluxWrite(bytes, precision: precision, now: now).series {
            for (hour, sample) in hours {
                precondition(SampleValue(sample.value.description) == sample.value)
                let line = Array("\(name)=\(sample.value) \(sample.time.rawValue)".utf8)
                precondition(
                    InfluxWrite(line, precision: precision, now: now).series == [
                        name: [hour: sample]
                    ])
            }
        }
    } corpus: {
        [
            "solar,site=a\\ b,n=1 total=12i,power=-3.5e+2,on=t,note=\"a \\\"b\n\" 9000\r\n",
            "# c\nkWh value=7u",
            "SHOW DATABASES; create retention policy a",
        ].map { Array($0.utf8) }
    }

    static let gzip = Decoder(name: "gzip") { bytes in
        precondition((try? GzipBody.expand(bytes, limit: 50_000))?.count ?? 0 <= 50_000)
    } corpus: {
        [[UInt8](hex: "1f8b0800000000000203cb55a8b035e4ca1d254749aa920019df543358020000") ?? []]
    }

    /// Prospect's payments. The chunks must change nothing.
    static let prospect = Decoder(name: "prospect") { bytes in
        var (whole, split) = (ProspectBody(), ProspectBody())
        let rows = try? whole.feed(bytes)
        precondition(rows == (try? bytes.flatMap { try split.feed([$0]) }))
        try? whole.finish()
    } corpus: {
        let row = """
            {"payment_external_id": 1, "account_external_id": "A", "days_active": "7",
             "paid_at": "2026-07-01 10:00:00.000Z", "reverted_at": null}
            """
        return [Array("{\"data\": [\(row), \(row)]}".utf8)]
    }

    /// Two counters: each pair of bytes is the time to the next sample and its value.
    static let counters = Decoder(name: "counters") { bytes in
        var (time, samples): (UInt64, [[CounterSample]]) = (86_400, [[], []])
        for index in stride(from: 1, to: bytes.count, by: 2) {
            time += UInt64(bytes[index - 1]) * 900 + 1
            samples[Int(bytes[index - 1] % 2)].append(
                CounterSample(time: Timestamp(time), value: SampleValue("\(bytes[index])") ?? .zero)
            )
        }
        let other = Timestamp(300_000)..<Timestamp(320_000)
        let windows = CounterWindows(
            samples.map { CounterSeries(scale: .kilowattHour, baseline: nil, samples: $0) },
            capacity: Watts(5_000), zone: .utc,
            progress: .init(floor: Timestamp(0), end: Timestamp(0), nanojoules: 0),
            recorded: [other], now: .maximum
        ).windows
        precondition(windows.allSatisfy { !$0.period.isEmpty && !$0.period.overlaps(other) })
        precondition(
            zip(windows, windows.dropFirst()).allSatisfy {
                $0.period.upperBound <= $1.period.lowerBound
            })
    } corpus: {
        [(1...60).flatMap { [8 + $0 % 2, $0] }]
    }
}
