import Client
import Foundation
import Primitives

/// One owner's rooftops on a ``BenchCluster``, and the jobs that are measured on them.
struct BenchFleet {
    /// Rows per second that the rates are compared with.
    struct Baselines {
        let ledger: Double
        let sqlite: Double
        var postgreSQL: Double?
    }

    static let serialFactor: Int = 618_033_989
    static let serialModulus: Int = 1_000_000_007
    /// 1 January 2023.
    private static let firstDay: UInt64 = 1_672_531_200
    private static let registration = "registration, profiles on all nodes"
    /// So each batch has a refused row.
    private static let rowsPerFault: Int = 4_000
    private static let devicesPerPaper: Int = 10_000
    private static let singleRows: Int = 50
    private static let devicesPerCorrection: Int = 100

    private let devices: Int
    private let cluster: BenchCluster
    private var baselines: Baselines
    private let owner: [String]
    private let attestors: [[String]]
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

    /// Has PostgreSQL import the next three daily files after the same history.
    mutating func compareWithPostgreSQL() throws {
        guard let database = BenchPostgreSQL() else {
            return Output.line("PostgreSQL is not installed, so nothing is compared with it.")
        }
        var writer: BenchFleet = self
        let rate: Double = try database.measure(devices: devices, history: days, days: 3) {
            try writer.writeReadings(days: 1, withFaults: true)
            return writer.file
        }
        baselines.postgreSQL = rate
        Output.line("PostgreSQL with four copies, daily file\(remark)   \(Int(rate))/s")
    }

    /// Registers the fleet. With a distant link its middle half goes over that, so that both links
    /// meet a state of the same mean size.
    func register(over links: [BenchCluster.Link]) async throws {
        let (near, quarter) = (links[0], devices / 4)
        let middle = quarter..<devices - quarter
        guard let distant = links.dropFirst().first, quarter > 0 else {
            return report(
                Self.registration, rows: devices, try await register(0..<devices, near), near)
        }
        var usage = try await register(0..<quarter, near)
        let far = try await register(middle, distant)
        usage.add(try await register(middle.upperBound..<devices, near))
        report(Self.registration, rows: 2 * quarter, usage, near)
        report(Self.registration, rows: middle.count, far, distant)
    }

    /// Includes the wait for their profiles on every node.
    private func register(_ numbers: Range<Int>, _ link: BenchCluster.Link) async throws
        -> BenchUsage
    {
        let registered = numbers.upperBound
        let header =
            "externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,"
            + "commissioningDate,projectName"
        try write(header, rows: numbers.count) { row in
            let number = numbers.lowerBound + row
            // Ten rooftops in each hundredth of a degree.
            let place = number / 10
            let (north, west) = (3_300 + place % 997, 7_900 + place / 997)
            return "\(Self.name(number)),\(BenchFleet.degrees(north)),-\(BenchFleet.degrees(west)),"
                + "USA,ES100,TC120,\(3 + number % 7),2020-01-01,Roof \(number)"
        }
        return try await cluster.measure {
            try await $0.run(["device", "import", file] + owner, over: link)
            while !cluster.everyNodeHas(profiles: registered) {
                // Counting reads the whole registry, which must not slow the nodes down.
                for _ in 0...registered / 10_000 { try await $0.pause() }
            }
        }
    }

    /// Has a reviewer approve every device, so that its energy is issued on arrival.
    func approve() async throws {
        let reviewer: [String] = attestors[0]
        let usage: BenchUsage = try await cluster.measure { meter in
            for first in stride(from: 1, through: devices, by: Self.devicesPerPaper) {
                let last: Int = min(devices, first + Self.devicesPerPaper - 1)
                let sent: String = try await meter.run(
                    ["document", "send", "--to", reviewer[1], "--subject", "Roofs"]
                        + ["--note", "Invoices", "--devices", "D\(first)..\(last)", "--json"]
                        + owner)
                let number: String = String(sent.firstMatch(of: /"number": ?(\d+)/)?.1 ?? "")
                try await meter.run(
                    ["review", "approve", number, "--from", "2022-01-01"] + reviewer)
            }
        }
        report("approval", rows: devices, usage, cluster.link)
    }

    /// Submits a daily file in which no device follows its neighbour.
    mutating func submitShuffled(over link: BenchCluster.Link) async throws {
        try writeReadings(days: 1, order: (0..<devices).shuffled())
        let usage: BenchUsage = try await submit(expecting: "\(devices) accepted", link)
        report("devices in random order", rows: devices, usage, link)
    }

    /// Submits a further day of the first devices, with a transaction for each row.
    mutating func submitSingleRows() async throws {
        let rows: Int = min(devices, Self.singleRows)
        var usage: BenchUsage = .init()
        for number in 0..<rows {
            try writeDay(of: [number], offset: 0, wattHours: 7_000)
            usage.add(try await submit(expecting: "1 accepted", cluster.link))
        }
        days += 1
        report("one row in each transaction", rows: rows, usage, cluster.link)
    }

    /// Lowers the latest day of a few devices, whose neighbours' readings stay.
    func submitCorrections() async throws {
        let numbers: [Int] = Array(stride(from: 1, to: devices, by: Self.devicesPerCorrection))
        guard !numbers.isEmpty else { return }
        try writeDay(of: numbers, offset: -1, wattHours: 5_000)
        let usage: BenchUsage = try await submit(
            expecting: "\(numbers.count) accepted", cluster.link, ["--replace", "--yes"])
        report("corrections", rows: numbers.count, usage, cluster.link)
    }

    /// Submits the first device's minutes before the fleet's first day.
    func submitOneDevice() async throws {
        let rows: Int = min(devices, 100_000)
        try write("device,start,end,wh", rows: rows) { row in
            let start: UInt64 = Self.firstDay - 60 * UInt64(rows - row)
            let isDaylight: Bool = (14..<21).contains(start / 3_600 % 24)
            return "\(Self.name(0)),\(Timestamp(start)),"
                + "\(Timestamp(start + 60)),\(isDaylight ? "20.3" : "0")"
        }
        let usage: BenchUsage = try await submit(expecting: "\(rows) accepted", cluster.link)
        report("all rows of one device", rows: rows, usage, cluster.link)
    }

    mutating func submit(_ title: String, days count: Int, over link: BenchCluster.Link)
        async throws
    {
        try writeReadings(days: count)
        let rows = count * devices
        report(title, rows: rows, try await submit(expecting: "\(rows) accepted", link), link)
    }

    mutating func submitDailyFile(over link: BenchCluster.Link) async throws {
        try writeReadings(days: 1, withFaults: true)
        let usage: BenchUsage = try await cluster.measure {
            try await $0.run(
                ["readings", "submit", file] + owner, over: link, expecting: "\(devices) accepted",
                code: 1)
        }
        report("daily file", rows: devices, usage, link)
    }

    /// One suspension anywhere makes the rules check each row's device.
    func suspendSpareDevice() async throws {
        _ = try await register(devices..<devices + 1, cluster.link)
        try await cluster.run(
            ["device", "suspend", "D\(devices + 1)", "--reason", "duplicate"] + cluster.initiative)
    }

    func measureSuspension() async throws {
        let usage: BenchUsage = try await cluster.measure {
            try await $0.run(
                ["device", "suspend", "D\(devices)", "--reason", "duplicate"] + cluster.initiative)
        }
        let milliseconds: Int = .init(usage.nodeSeconds * 1_000)
        Output.line("suspending a device\(remark)   all nodes \(milliseconds) ms")
        try await cluster.run(["device", "reinstate", "D\(devices)"] + cluster.initiative)
    }

    /// Submits the latest daily file once more.
    mutating func submitAgain(over link: BenchCluster.Link) async throws {
        days -= 1
        try writeReadings(days: 1)
        let usage = try await submit(expecting: "\(devices) already recorded", link)
        report("the same file again", rows: devices, usage, link)
    }

    /// Submits the latest day with other values. Each row needs a look-up to be explained.
    mutating func submitRefused(over link: BenchCluster.Link) async throws {
        days -= 1
        try writeReadings(days: 1, adding: 1_000)
        let usage = try await cluster.measure {
            try await $0.run(
                ["readings", "submit", file] + owner, over: link, expecting: "\(devices) refused",
                code: 1)
        }
        report("every row refused", rows: devices, usage, link)
    }

    /// Transfers up to 100 MWh to a buyer, who redeems them and verifies the proof.
    func redeem() async throws {
        let buyer = try await cluster.account("buyer")
        let (amount, proof) = ("\(min(100_000, devices))kWh", cluster.folder + "/proof.json")
        func step(_ title: String, _ arguments: [String]) async throws -> String {
            var meter = BenchMeter(cluster)
            let output = try await meter.run(arguments)
            let usage = meter.usage
            Output.line(
                "\(title)   \(Int(usage.seconds * 1_000)) ms  client \(usage.clientMegabytes) MB  "
                    + "nodes \(usage.nodeMegabytes) MB each")
            return output
        }
        _ = try await step("transfer of \(amount)", ["transfer", amount, "--to", buyer[1]] + owner)
        let redeemed = try await step(
            "redemption",
            ["redeem", amount, "--beneficiary", "Bench", "--location", "USA"]
                + ["--purpose", "Benchmark", "--year", "2023"] + buyer)
        let entry = redeemed.firstMatch(of: /\(entry #?(\d+)/)?.1 ?? ""
        _ = try await step("its proof", ["provenance", "#\(entry)", "--proof", proof])
        _ = try await step(
            "verifying its \(BenchFleet.size(of: proof) / 1_000) kB",
            ["verify", proof, "--genesis", cluster.folder + "/net/genesis.json"])
    }

    func reportDisk() {
        let sizes = ["chain.sqlite", "registry.sqlite"].map { name in
            "\(name) \(BenchFleet.size(of: "\(cluster.firstDirectory)/\(name)") / 1_000_000) MB"
        }
        Output.line(
            "one node's disk after \(days.counted("day"))   \(sizes.joined(separator: "  "))")
    }

    private static func size(of path: String) -> Int {
        (try? FileManager.default.attributesOfItem(atPath: path)[.size] as? Int) ?? 0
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
            ["pool", "open", "--programme", "1", "--facility", "Fleet"] + owner)
        let project = String(opened.prefix { $0 != " " })
        try await cluster.run(
            ["pool", "assign", project, "--devices", "D1..\(devices)", "--from", day(days)]
                + owner)
        try writeReadings(days: 1)
        let held = try await submit(
            expecting: "\(devices) accepted", links[0], ["--group-evidence"])
        report("daily file as evidence", rows: devices, held, links[0])
        for (place, attestor) in attestors.enumerated() {
            try await cluster.run(["attestor", "allow", attestor[1]] + cluster.initiative)
            let link = links[place % links.count]
            let usage = try await cluster.measure {
                try await $0.run(["attestation", "attest", "--file", file] + attestor, over: link)
            }
            report("attesting it", rows: devices, usage, link)
        }
        let usage = try await cluster.measure {
            try await $0.run(["attestation", "issue", "--all"] + owner, expecting: " 0 refused\n")
        }
        report("issuing it", rows: devices, usage, links[0])
    }

    private func submit(expecting text: String, _ link: BenchCluster.Link, _ flags: [String] = [])
        async throws -> BenchUsage
    {
        try await cluster.measure {
            try await $0.run(
                ["readings", "submit", file] + flags + owner, over: link, expecting: text)
        }
    }

    /// Day after day, as a platform exports them, and with fractions of a watt-hour.
    private mutating func writeReadings(
        days count: Int, adding more: Int = 0, order: [Int]? = nil, withFaults: Bool = false
    )
        throws
    {
        let (first, dates) = (days, (days...days + count).map(day))
        try write("device,start,end,wh", rows: count * devices) { row in
            let offset: Int = row / devices
            let number: Int = order?[row] ?? row % devices
            let step = 104_729 + number / 40_000
            let tenths = 60_000 + more + (number * 7_919 + (first + offset) * step) % 40_000
            let fault: String =
                withFaults && row % Self.rowsPerFault == 0
                ? "\(Self.name(number)),2022-06-01T00:00Z,2022-06-02T00:00Z,900000\n" : ""
            return fault + "\(Self.name(number)),\(dates[offset]),\(dates[offset + 1]),"
                + "\(tenths / 10).\(tenths % 10)"
        }
        days += count
    }

    /// - Parameter offset: in days, from the first day without readings.
    private func writeDay(of numbers: [Int], offset: Int, wattHours: Int) throws {
        let period: String = "\(day(days + offset)),\(day(days + offset + 1))"
        try write("device,start,end,wh", rows: numbers.count) {
            "\(Self.name(numbers[$0])),\(period),\(wattHours)"
        }
    }

    /// Like a serial number, it does not sort as the devices' numbers do.
    private static func name(_ number: Int) -> String {
        "SN\(1_000_000_000 + number * serialFactor % serialModulus)"
    }

    private static func degrees(_ hundredths: Int) -> String {
        "\(hundredths / 100).\(String(100 + hundredths % 100).dropFirst())"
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
        let share: String? = baselines.postgreSQL.map {
            "\(BenchMachine.ratio(rate, $0)) of PostgreSQL  "
        }
        let each = { (seconds: Double) in Int(seconds / Double(rows) * 1e6) }
        Output.line(
            "\(title)\(remark)\(distance)   \(Int(rate))/s  "
                + "\(BenchMachine.ratio(rate, baselines.ledger)) L  "
                + "1/\(Int((baselines.sqlite / rate).rounded())) of SQLite  \(share ?? "")"
                + "client \(each(usage.clientSeconds)) µs, \(usage.clientMegabytes) MB  "
                + "nodes \(each(usage.nodeSeconds)) µs, \(usage.nodeMegabytes) MB each")
    }
}
