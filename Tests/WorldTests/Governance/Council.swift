import Foundation

/// Four members of a production network, their clients, and what everybody can see of the rules.
final class Council {
    static let members = ["A1", "A2", "A3", "A4"]
    static let sponsor = "A5"
    static let reviewer = "A6"
    static let registrar = "A7"
    /// The sponsor's client, who owns D1 and holds its D-RECs.
    static let developer = "A8"
    static let buyer = "A9"
    static let applicant = "A10"
    /// Nobody suspends it, so it can always have a block made.
    static let bystander = "A11"
    /// The public key of the first test vector of RFC 8032.
    static let thiefsKey = "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"

    struct Proposal: Decodable {
        let entry: Int
        let status: String
        let proposer: String
        let expires: Date
    }

    let world: World
    private var allowsRecovery = false

    init(_ world: World) { self.world = world }

    /// For work that must succeed.
    @discardableResult
    func demand(_ line: String, as account: String, key: String? = nil) throws -> String {
        let outcome = try world.sign(line, as: account, key: key)
        guard outcome.isAccepted else { throw WorldError("\(account): \(line): \(outcome.text)") }
        return outcome.text
    }

    func propose(_ line: String, as member: String) throws -> Int {
        let text = try demand(line, as: member)
        guard let number = text.firstMatch(of: /(?:Proposal|change) #(\d+)/).flatMap({ Int($0.1) })
        else { throw WorldError("\(line) made no proposal: \(text)") }
        return number
    }

    func approve(_ number: Int, by members: some Sequence<String>) throws {
        for member in members { try demand("pending approve \(number) --yes", as: member) }
    }

    func openProposals() throws -> [Proposal] { try world.list("/v1/proposals?status=open") }

    /// Moves the clock on, and has a block made at the new time.
    func jump(to time: Date) throws {
        world.report.transcript.append("# Time passes until \(time.ISO8601Format()).")
        world.driver.setClock(to: time)
        allowsRecovery.toggle()
        let answer = allowsRecovery ? "yes" : "no"
        try demand("account recover --allow-recovery \(answer)", as: Self.bystander)
    }

    func status(of account: String) throws -> String {
        struct Account: Decodable { let status: String }
        return (try world.get("/v1/accounts/\(account)") as Account).status
    }

    func isSuspended(_ subject: String) throws -> Bool {
        struct Device: Decodable { let suspension: [String: String]? }
        guard subject.hasPrefix("D") else { return try status(of: subject) == "suspended" }
        return (try world.get("/v1/devices/\(subject)") as Device).suspension != nil
    }

    /// Everything that only a quorum may change, by route.
    func rules() throws -> [String: Data] {
        var found: [String: Data] = [:]
        for list in ["parameters", "policies", "yields", "programmes", "attestors", "authorities"] {
            found[list] = try world.bytes("/v1/\(list)?limit=200")
        }
        found["applicant"] = Data(try status(of: Self.applicant).utf8)
        found["balance"] = try world.bytes("/v1/accounts/A1/balance")
        return found
    }

    /// Creates the accounts of a new network.
    func populate() throws {
        let accounts = [Self.sponsor, Self.reviewer, Self.registrar]
        for (account, kind) in zip(accounts, ["aggregator", "auditor", "registry"]) {
            try register(account, kind, by: "A2")
        }
        let admissions = try accounts.map { try propose("account approve \($0)", as: "A1") }
        for number in admissions { try approve(number, by: ["A2", "A3"]) }
        try register(Self.developer, "developer", by: Self.sponsor)
        try register(Self.buyer, "buyer", by: "A3")
        try register(Self.applicant, "auditor", by: "A1")
        try register(Self.bystander, "buyer", by: "A4")
        try generate(as: Self.developer, plant: "roof", days: 3)
    }

    @discardableResult
    func register(_ name: String, _ kind: String, by sponsor: String) throws -> String {
        let line = "account register --kind \(kind) --name \(name) --country KEN"
        let text = try demand(line + " --new-key @\(name).key", as: sponsor)
        return String(text.prefix { $0 != " " })
    }

    /// Registers a plant of 100 kW, and reports about 300 kWh for each of the last days.
    func generate(as account: String, key: String? = nil, plant: String, days: Int) throws {
        let place = "--country KEN --latitude 0.\(world.below(99)) --longitude 37"
        try demand(
            "device register --external-id \(plant) --capacity-kw 100 --commissioned 2020-01-01 "
                + "\(place) --accept-doubts", as: account, key: key)
        let rows = (1...days).map { day in
            let period = "\(world.day(Double(day - 9))),\(world.day(Double(day - 8)))"
            return "\(plant),\(period),\(300_000 + world.below(20_000))"
        }
        try world.write("days.csv", ["device,start,end,wh"] + rows)
        try demand("readings submit @days.csv --declared", as: account, key: key)
    }
}
