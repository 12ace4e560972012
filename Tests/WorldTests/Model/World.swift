import Foundation
import Mutations

/// The accounts of every world.
enum Cast {
    static let initiative = "A1"
    static let owner = "A2"
    static let buyer = "A3"
    static let registrar = "A6"
    /// Buys plants, or registers them again.
    static let newOwner = "A7"
    /// The last auditor and the last operator are never banned, so that every story can end well.
    static let auditors = ["A4", "A8"]
    static let operators = ["A5", "A9"]
    /// An auditor whom the owner sponsored.
    static let ownAuditor = "A10"

    static let attestors = auditors + operators
    static let all = (1...10).map { "A\($0)" }
    /// In millionths of an EDM.
    static let supply = 500_000_000_000_000
}

/// A registry's serials, or a redemption without any: energy that somebody outside relies on.
struct Claim {
    struct Serial {
        let programme: Int
        let number: Int
    }

    let span: Span
    /// The Wh of each reading, as presented when the claim was made.
    let shares: [Reading.ID: Int]
    var serial: Serial?
}

/// Plants, meters, people and a registry around one network. The world knows what really happened,
/// and nothing of how the ledger decides.
final class World {
    let driver: any Driver
    let folder: String
    var port: Int
    var connection: Connection
    let decoder = JSONDecoder()
    /// Decides the weather.
    let seed: UInt64
    /// Seeded again for each step, so that a step does the same when others are left out.
    var dice = SmallRandom(seed: 0)
    /// Nil if the driver has no clock of its own.
    var portal: MemberPortal?
    /// Whether the plants still generate the energy of the story.
    var isLive = false
    /// Time does not pass beyond this.
    var lastDay = Date.distantPast

    var devices: [Device] = []
    var meters: [Meter] = []
    var suspended: [String] = []
    /// Suspended accounts that are not who they claimed to be.
    var impostors: [String] = []
    var suspendedDevices: [String] = []
    var banned: [String] = []
    var delegations: [(from: String, to: String)] = []
    /// The requests that the registry has received and not answered.
    var exports: [Span: [Reading.ID: Int]] = [:]
    var claims: [Claim] = []
    /// The reports that the auditor has received, oldest first.
    var packs: [AuditorsPack] = []
    var pages: [ProjectPage] = []
    var sales: [Sale] = []
    /// The accountant's copy of each seller's earnings before a month.
    var closedBooks: [String: (month: String, rows: Set<[String: String]>)] = [:]
    var nextSerial = 501
    /// The Wh by which attested readings were corrected downwards.
    var correctedAway = 0
    var burnt = 0
    /// The last day of each offer and each reservation, by entry.
    var offerEnds: [Int: Date] = [:]
    var reservationEnds: [Int: Date] = [:]
    var redeemedByOrders: [Span] = []
    /// The days paid for at each payment.
    var payments: [Date: Int] = [:]
    var bondStart = Date.distantFuture

    var seen = Observation()
    /// Every place that a current reading has had.
    var remembered: Set<Observation.Place> = []
    /// The energy of every reading that was ever recorded.
    var measured: [Reading.ID: Int] = [:]
    /// The first entry whose energy needs an approval.
    var approvalsEntry: Int?
    /// The entries for which their owner asked to spend allowance.
    var askedAsDeclared: Set<Int> = []
    /// The accounts that the owner has opened in order to get more allowance.
    var shells: [String] = []
    /// The recalls that a fit second reviewer has set out to confirm.
    var secondedRecalls: Set<Int> = []
    /// The inspection of a story with fraud, as its inspector first saw it.
    var inspection: (entry: Int, sample: [DrawnDevice])?
    /// The kW that each reviewer has approved, by year and device.
    var approvedKilowatts: [String: [String: Int]] = [:]
    var everRecorded: Set<Row> = []
    var lastOutcome = Outcome()
    var report = Report()

    init(driver: any Driver, folder: String, port: Int, seed: UInt64) throws {
        self.driver = driver
        self.folder = folder
        self.port = port
        self.seed = seed
        connection = try Connection(port: port)
        decoder.dateDecodingStrategy = .iso8601
    }

    // MARK: Chance

    func below(_ limit: Int) -> Int { Int(dice.below(UInt64(limit))) }

    func oneIn(_ count: Int) -> Bool { below(count) == 0 }

    func pick<Element>(_ elements: some Collection<Element>) -> Element? {
        elements.isEmpty ? nil : elements.dropFirst(below(elements.count)).first
    }

    /// A part of a range that is not empty; often all of it.
    func part(of range: Range<Int>) -> Range<Int> {
        let first = oneIn(2) ? range.lowerBound : range.lowerBound + below(range.count)
        return first..<(oneIn(2) ? range.upperBound : first + 1 + below(range.upperBound - first))
    }

    // MARK: Commands

    /// Writes a file that commands name as `@name`.
    func write(_ name: String, _ lines: [String]) throws {
        try Data((lines.joined(separator: "\n") + "\n").utf8)
            .write(to: URL(filePath: "\(folder)/\(name)"))
        report.transcript.append("printf '%s\\n' \(lines.joined(separator: " ")) >\(name)")
    }

    /// Runs a command without checking its effects.
    func execute(_ line: String, _ addresses: [String] = []) throws -> Outcome {
        let words = line.split(separator: " ").map {
            $0.hasPrefix("@") ? "\(folder)/\($0.dropFirst())" : String($0)
        }
        let outcome = try driver.run(words + addresses)
        lastOutcome = outcome
        let last = outcome.text.split(separator: "\n").suffix(outcome.isAccepted ? 1 : 3)
        report.transcript.append(
            "drec \(line.replacing("@", with: ""))  # \(outcome.code): "
                + last.joined(separator: " | ").prefix(outcome.isAccepted ? 100 : 500))
        return outcome
    }

    /// Runs a command that an account signs, without checking its effects.
    func sign(
        _ line: String, as account: String, key: String? = nil, port: Int? = nil
    ) throws -> Outcome {
        let address = "http://127.0.0.1:\(port ?? self.port)"
        return try execute(
            "\(line) --key @\(key ?? account).key --account \(account)",
            ["--public", address, "--member", address])
    }

    /// Runs a command that is accepted or refused as a whole, and checks the invariants.
    ///
    /// - Parameter effect: changes the world if the command was accepted, before the checks.
    @discardableResult
    func run(
        _ line: String, as account: String, key: String? = nil, effect: () throws -> Void = {}
    ) throws -> Bool {
        let outcome = try sign(line, as: account, key: key)
        if outcome.isAccepted { try effect() }
        let before = try check(after: outcome)
        require(
            outcome.isAccepted || seen.logSize == before.logSize, .noHarm,
            "a refused command changed the ledger")
        return outcome.isAccepted
    }

    /// Runs a command over a line that breaks after one or two transactions.
    func interrupt(_ line: String, as account: String) throws {
        let relay = Relay(transactions: oneIn(3) ? 2 : 1, losesResponse: oneIn(2))
        report.transcript.append("# The next command runs through \(relay).")
        _ = try relay.run(to: port) { try sign(line, as: account, port: $0) }
        try check(after: Outcome())
    }

    func require(
        _ condition: Bool, _ invariant: Invariant, _ fault: String,
        _ detail: @autoclosure () -> String = ""
    ) {
        guard !condition, !report.findings.contains(where: { $0.fault == fault }) else { return }
        report.findings.append(Finding(invariant: invariant, fault: fault, detail: detail()))
        report.transcript.append("# BROKEN, \(invariant): \(fault) \(detail())")
    }

    func device(_ id: String) -> Device? { devices.first { $0.id == id } }

    func readings(of device: Device) -> [Reading] {
        seen.readings.filter { $0.device == device.id }
    }
}
