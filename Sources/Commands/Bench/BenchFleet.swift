import Client
import Foundation
import Primitives

/// One owner's rooftops on a ``BenchCluster``, and the jobs that are measured on them.
struct BenchFleet {
    /// Rows per second that the rates are compared with.
    struct Baselines {
        let ledger: Double
        let sqlite: Double
    }

    /// 1 January 2023.
    private static let firstDay: UInt64 = 1_672_531_200

    private let devices: Int
    private let cluster: BenchCluster
    private let baselines: Baselines
    private let owner: [String]
    private let attestors: [[String]]
    private var registered = 0
    /// The days that have readings.
    private var days = 0
    private var remark = ""

    private var file: String { cluster.folder + "/table.csv" }

    init(devices: Int, _ cluster: BenchCluster, _ baselines: Baselines) async throws {
        (self.devices, self.cluster, self.baselines) = (devices, cluster, baselines)
        owner = try await cluster.account("developer")
        attestors = [
            try await cluster.account("auditor"), try await cluster.account("grid-operator"),
        ]
    }

    /// Registers as many devices as the fleet has, and waits for their profiles on every node.
    mutating func register(_ prefix: String, over link: BenchCluster.Link) async throws {
        registered += devices
        let header =
            "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
            + "commissioningDate,projectName"
        try write(header, rows: devices) { number in
            let (north, west) = (390_000 + number % 997 * 20, 740_000 + number / 997 % 991 * 20)
            return "\(prefix)-\(number),\(north / 10_000).\(north % 10_000 + 10_000),"
                + "-\(west / 10_000).\(west % 10_000 + 10_000),USA,ES100,TC120,5,2020-01-01,"
                + "Roof \(number)"
        }
        let usage = try await cluster.measure {
            try await $0.run(["device", "import", file] + owner, over: link)
            while !cluster.everyNodeHas(profiles: registered) {
                // Counting reads the whole registry, which must not slow the nodes down.
                for _ in 0...registered / 10_000 { try await $0.pause() }
            }
        }
        report("registration, profiles on all nodes", rows: devices, usage, link)
    }

    mutating func submit(_ title: String, days count: Int, over link: BenchCluster.Link)
        async throws
    {
        try writeReadings(days: count)
        let rows = count * devices
        report(title, rows: rows, try await submit(expecting: "\(rows) accepted", link), link)
    }

    /// Submits the latest daily file once more.
    func submitAgain(over link: BenchCluster.Link) async throws {
        let usage = try await submit(expecting: "\(devices) already recorded", link)
        report("the same file again", rows: devices, usage, link)
    }

    mutating func addHistory(days count: Int) async throws {
        for start in stride(from: 0, to: count, by: 20) {
            try writeReadings(days: min(20, count - start))
            _ = try await submit(expecting: " 0 refused", cluster.link)
        }
        remark = ", \(count) days of history"
    }

    /// Moves the fleet into an attested project, and takes one day's evidence until it is issued.
    mutating func attest(over links: [BenchCluster.Link]) async throws {
        let opened = try await cluster.run(
            ["project", "open", "--programme", "1", "--facility", "Fleet"] + owner)
        let project = String(opened.prefix { $0 != " " })
        try await cluster.run(
            ["project", "assign", project, "--devices", "D1..\(devices)", "--from", day(days)]
                + owner)
        try writeReadings(days: 1)
        let held = try await submit(
            expecting: "\(devices) accepted", links[0], ["--group-evidence"])
        report("daily file as evidence", rows: devices, held, links[0])
        for (place, attestor) in attestors.enumerated() {
            try await cluster.run(["attestor", "allow", attestor[1]] + cluster.initiative)
            let link = links[place % links.count]
            let usage = try await cluster.measure {
                try await $0.run(["verification", "attest", "--from", file] + attestor, over: link)
            }
            report("attesting it", rows: devices, usage, link)
        }
        let usage = try await cluster.measure {
            try await $0.run(["verification", "issue", "--all"] + owner, expecting: " 0 refused\n")
        }
        report("issuing it", rows: devices, usage, links[0])
    }

    private func submit(expecting text: String, _ link: BenchCluster.Link, _ flags: [String] = [])
        async throws -> BenchUsage
    {
        try await cluster.measure {
            try await $0.run(
                ["reads", "submit", file] + flags + owner, over: link, expecting: text)
        }
    }

    /// Day after day, as a platform exports them, and with fractions of a watt-hour.
    private mutating func writeReadings(days count: Int) throws {
        let (first, dates) = (days, (days...days + count).map(day))
        try write("device,start,end,wh", rows: count * devices) { row in
            let (offset, number) = row.quotientAndRemainder(dividingBy: devices)
            let tenths = 60_000 + (number * 7_919 + (first + offset) * 104_729) % 40_000
            return "A-\(number),\(dates[offset]),\(dates[offset + 1]),\(tenths / 10).\(tenths % 10)"
        }
        days += count
    }

    private func day(_ number: Int) -> String {
        Timestamp(BenchFleet.firstDay + UInt64(number) * Timestamp.secondsPerDay).description
    }

    private func write(_ header: String, rows: Int, _ row: (Int) -> String) throws {
        try Data((header + "\n").utf8).write(to: URL(fileURLWithPath: file))
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: file))
        try handle.seekToEnd()
        for first in stride(from: 0, to: rows, by: 10_000) {
            let lines = (first..<min(rows, first + 10_000)).map { row($0) + "\n" }
            try handle.write(contentsOf: Data(lines.joined().utf8))
        }
        try handle.close()
    }

    private func report(_ title: String, rows: Int, _ usage: BenchUsage, _ link: BenchCluster.Link)
    {
        let rate = Double(rows) / usage.seconds
        let distance = link.delay > 0 ? ", at \(link.delay) ms" : ""
        let each = { (seconds: Double) in Int(seconds / Double(rows) * 1e6) }
        Output.line(
            "\(title)\(remark)\(distance)   \(Int(rate))/s  "
                + "\(BenchMachine.ratio(rate, baselines.ledger)) L  "
                + "1/\(Int((baselines.sqlite / rate).rounded())) of SQLite  "
                + "client \(each(usage.clientSeconds)) µs, \(usage.clientMegabytes) MB  "
                + "nodes \(each(usage.nodeSeconds)) µs, \(usage.nodeMegabytes) MB each")
    }
}
