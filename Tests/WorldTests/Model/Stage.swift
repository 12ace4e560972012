import Foundation

/// Creates a network with accounts and plants once, and plays each story on a copy of it.
final class Stage {
    private static let plants: [Plant] = [.roof, .annex, .field, .shed, .north]

    private let driver: any Driver
    private let root = NSTemporaryDirectory() + "drec-world-\(UUID().uuidString)"
    private let files = FileManager.default

    init(_ driver: any Driver) { self.driver = driver }

    deinit { try? files.removeItem(atPath: root) }

    /// - Parameter other: plays the story instead of the driver that created the network.
    func play(_ story: Story, by other: (any Driver)? = nil) throws -> Report {
        let driver = other ?? driver
        let folder = root + "/story"
        try? files.removeItem(atPath: folder)
        try files.copyItem(atPath: try template(rules: story.rules), toPath: folder)
        let vendor = try StandInVendor(in: folder)
        driver.setClock(to: story.start)
        return try driver.withMember(in: folder) { member in
            let world = try World(
                driver: driver, folder: folder, port: member.port, seed: story.seed)
            world.portal = member.portal.map { MemberPortal($0, vendor) }
            world.devices = Self.devices().filter { story.plants.contains($0.plant) }
            world.meters = world.devices.map { $0.meters[0].meter }
            world.seen = try world.observe()
            do {
                try story.play(in: world)
            } catch {
                world.require(false, .truth, "the node could not be observed", "\(error)")
            }
            return world.report
        }
    }

    /// Leaves out steps for as long as the same fault appears, in at most `attempts` replays.
    func shrink(_ story: Story, _ report: Report, to fault: String, attempts: Int) throws -> Report
    {
        var (story, best, attempts) = (story, report, attempts)
        var size = best.steps.count / 2
        while size > 0 {
            var end = best.steps.count
            while end > 0, attempts > 0 {
                let start = max(end - size, 0)
                story.steps = Array(best.steps[..<start] + best.steps.dropFirst(end))
                let shorter = try play(story)
                attempts -= 1
                if shorter.findings.contains(where: { $0.fault == fault }) { best = shorter }
                end = min(start, best.steps.count)
            }
            size /= 2
        }
        return best
    }

    func genesis(rules: Int) throws -> Data {
        try Data(contentsOf: URL(filePath: try template(rules: rules) + "/genesis.json"))
    }

    /// Copies what a node needs to serve the chain of the last story.
    func keepChain(in folder: String) throws {
        try? files.removeItem(atPath: folder)
        try files.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let paths: [String] = [
            "genesis.json", "node/chain.sqlite", "node/safety.sqlite", "net/keys/node-0/vote.key",
            "net/keys/node-0/log.key",
        ]
        for path in paths {
            let name: String = URL(filePath: path).lastPathComponent
            try files.copyItem(atPath: "\(root)/story/\(path)", toPath: "\(folder)/\(name)")
        }
    }

    private static func devices() -> [Device] {
        zip(1..., plants).map { number, plant in
            let meter = Meter("SN-\(number)", at: plant, from: plant.midnight(month: 10, day: 1))
            let device = Device(
                "D\(number)", name: plant.name, owner: Cast.owner, plant: plant, meter: meter)
            device.isAttested = plant.country == "USA"
            return device
        }
    }

    /// The folder of a network with its accounts and plants, before any story.
    func template(rules: Int) throws -> String {
        let folder = root + "/rules-\(rules)"
        guard !files.fileExists(atPath: folder) else { return folder }
        try files.createDirectory(atPath: folder, withIntermediateDirectories: true)
        driver.setClock(to: Story.winter - .day)
        defer { driver.setClock(to: Date()) }
        try createNetwork(in: folder, rules: rules)
        try driver.withNode(in: folder) { port in
            let world = try World(driver: driver, folder: folder, port: port, seed: 0)
            if rules < 10 { try leaveOldRules(world) }
            try populate(world)
        }
        return folder
    }

    private func createNetwork(in folder: String, rules: Int) throws {
        try demand(driver.run(["network", "new", folder + "/net", "--trial"]))
        // New networks get the newest rules, and pause between blocks.
        try String(contentsOfFile: folder + "/net/genesis.json", encoding: .utf8)
            .replacing(/"rules":\d+/, with: "\"rules\":\(rules)")
            .replacing(/IntervalMilliseconds":\d+/, with: "IntervalMilliseconds\":1")
            .write(toFile: folder + "/genesis.json", atomically: false, encoding: .utf8)
        try demand(
            driver.run([
                "node", "init", folder + "/node", "--genesis", folder + "/genesis.json",
                "--vote-key", folder + "/net/keys/node-0/vote.key", "--public-port", "0",
                "--member-port", "0",
            ]))
        try files.removeItem(atPath: folder + "/net/node-0")
        try files.copyItem(atPath: folder + "/net/keys/initiative.key", toPath: folder + "/A1.key")
    }

    private func leaveOldRules(_ world: World) throws {
        let early = try world.sign("account suspend \(Cast.owner)", as: Cast.initiative)
        guard early.text.contains("drec parameters set --rules 10") else {
            throw WorldError("work under old rules does not name the vote: \(early.text)")
        }
        try demand(world.sign("parameters set --rules 11", as: Cast.initiative))
        world.awaitParameters()
    }

    private func populate(_ world: World) throws {
        let kinds = [
            "aggregator", "buyer", "auditor", "metering-operator", "registry", "developer",
            "auditor", "metering-operator", "auditor",
        ]
        for (account, kind) in zip(Cast.all.dropFirst(), kinds) {
            let line = "account register --kind \(kind) --name \(account) --country USA"
            let sponsor = account == Cast.ownAuditor ? Cast.owner : Cast.initiative
            try demand(world.sign(line + " --new-key @\(account).key", as: sponsor))
        }
        try world.write("document", ["A letter from the registry"])
        try world.write(
            "programmes.csv",
            [
                "number,code,title,registry,country,region,max_watts,attested,price_mode,cadence,"
                    + "currency,low_micro_per_mwh,high_micro_per_mwh,source",
                "1,I-REC,I-REC,Evident,,,250000,false,spot,monthly,,,,test",
                "3,NJ,New Jersey,PJM-GATS,USA,US-NJ,,true,fixed,monthly,USD,85000000,85000000,test",
            ])
        let governance =
            [
                "account approve \(Cast.ownAuditor)",
                "programme set @programmes.csv --registrar \(Cast.registrar)",
                "units create \(Cast.supply / 1_000_000) --yes",
            ] + [Cast.buyer, Cast.newOwner].map { "units send 90000 --to \($0)" }
            + Cast.attestors.map { "attestor allow \($0)" }
        for line in governance { try demand(world.sign(line, as: Cast.initiative)) }
        let opening = "pool open --programme 3 --region US-NJ --facility NJ-4711"
        for line in Self.devices().map(\.registration) + [opening] {
            try demand(world.sign(line, as: Cast.owner))
        }
        let projects: [Project] = try world.list("/v1/projects?kind=attested")
        for project in projects {
            let line = "pool assign \(project.id) --devices D1..2 --from \(Plant.year)-01-01"
            try demand(world.sign(line, as: Cast.owner))
        }
    }

    private func demand(_ outcome: Outcome) throws {
        guard outcome.isAccepted else { throw WorldError("the setup failed: \(outcome.text)") }
    }
}
