import Foundation
import Intake
import Mutations
import PortalCore
import Primitives
import Testing

/// An owner's new plants, files and papers. Each step is previewed and then taken.
private final class PreviewStory {
    private static let places = [
        ("KEN,-1,36.5", "+03:00"), ("IDN,-2.5,140.5", "+09:00"), ("HTI,19,-72", "-05:00"),
        ("FJI,-17.5,178", "+12:00"),
    ]

    private let member: TestMember
    private var dice = SmallRandom(seed: 0)
    private var seed: UInt64 = 0
    private var zones: [String: String] = [:]
    private var allowance = 1

    init(_ member: TestMember) { self.member = member }

    private func below(_ limit: Int) -> Int { Int(dice.below(UInt64(limit))) }

    func play(seed: UInt64) async throws {
        self.seed = seed
        dice = SmallRandom(seed: seed)
        allowance += below(150_000)
        try await member.drec(
            "parameters set --approvals-from 1 --account-allowance-wh \(allowance) "
                + "--sponsor-allowance-wh 100000000", as: .initiative)
        member.clock.advance(seconds: 2)
        let names = ["b-\(seed)", "a-\(seed)"]
        let rows = names.map { name in
            let place = Self.places[below(Self.places.count)]
            zones[name] = place.1
            return "\(name),\(place.0),5,2021-01-01\n"
        }
        try member.write("name,country,lat,lon,kW,since\n" + rows.joined(), to: "devices.csv")
        try await member.drec("device import @devices.csv --accept-doubts", as: .owner)
        try await upload(for: names, "")
        try await approve(names.prefix(1 + below(2)))
        try await upload(for: names, below(2) == 0 ? "--replace --yes" : "")
    }

    private func upload(for names: [String], _ options: String) async throws {
        var rows: [String] = []
        for name in names {
            let first = 30 + below(8)
            let usual = [15_000, 15_000, 36_000][below(3)]
            let zone = zones[name, default: "Z"]
            for ago in (first - below(usual > 20_000 ? 28 : 9))...first {
                let energy = below(12) == 0 ? [0, 900_000][below(2)] : usual + below(4_000)
                let row =
                    "\(name),\(member.ago(ago + 1))T00:00\(zone),\(member.ago(ago))T00:00\(zone)"
                rows += Array(repeating: "\(row),\(energy)\n", count: below(20) == 0 ? 2 : 1)
            }
        }
        try member.write("device,start,end,wh\n" + rows.joined(), to: "readings.csv")
        let options = options + (seed % 4 == 0 ? "" : " --declared")
        let preview = try await result(of: "--dry-run " + options)
        let actual = try await result(of: options)
        #expect(
            preview == actual,
            "Seed \(seed) \(options): \(preview.filter { actual[$0] != $1 }) \(rows)")
    }

    private func result(of options: String) async throws -> [String: Int] {
        let words = member.words(
            "readings submit @readings.csv --json --quiet " + options, as: .owner,
            port: member.running.port)
        let text = try await member.clock.attempt(words).text
        let line = try #require(
            text.split(separator: "\n").last { $0.contains("\"result\"") }, "\(text)")
        let summary = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
        return try #require(summary?["result"] as? [String: Any]).compactMapValues { $0 as? Int }
    }

    private func approve(_ names: ArraySlice<String>) async throws {
        let path = try await member.sendPapers(for: names.joined(separator: ","))
        let auditor = try member.user(.auditor)
        let before = try await member.issuedWattHours()
        let form = ["choice": "all", "note": "Seen", "from": "\(member.ago(26 + below(14)))"]
        let preview = try await auditor.post(path, form)
        let stated =
            preview.text.firstMatch(of: /([\d,.]+) kWh are issued/).map { Reply.wattHours($0.1) }
            ?? 0
        let reply = try await auditor.post(
            path, form.merging(["sure": "yes", "seen": preview.field("seen")]) { $1 })
        #expect(reply.status == 303, "Seed \(seed): \(reply.text)")
        #expect(
            try await member.issuedWattHours() - before == stated, "Seed \(seed): \(preview.text)")
    }
}

extension RoutineTests {
    @Test func `no preview differs from its result`() async throws {
        let seeds = Array(try WorldTests.seeds(usually: 20))
        for first in stride(from: 0, to: seeds.count, by: 10) {
            try await TestMember.run { member in
                let story = PreviewStory(member)
                for seed in seeds[first...].prefix(10) { try await story.play(seed: seed) }
            }
        }
    }
}
