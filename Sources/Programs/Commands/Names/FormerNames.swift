/// The names that releases gave to commands and options, and that help no longer shows.
///
/// A command line is translated before it is parsed. ArgumentParser's own aliases would appear in
/// help, and cannot move a command to another group.
enum FormerNames {
    /// Applied in this order, so a later row sees the result of an earlier one.
    static let commands: [(former: [String], current: [String])] = [
        ("mint", "issue"),
        ("trade", "transfer"),
        ("retire", "write-off"),
        ("retirement", "written-off"),
        ("reads", "readings"),
        ("verification", "attestation"),
        ("market", "offer"),
        ("eac", "registry"),
        ("registry anchor", "registry record"),
        ("registry anchor-all", "registry record-all"),
        ("project show", "pool show"),
        ("project list", "pool list"),
        ("project open", "pool open"),
        ("project assign", "pool assign"),
        ("project enrol", "pool enrol"),
        ("page", "project"),
        ("device reads", "device readings"),
        ("device hand-over", "device replace-meter"),
        ("document approve", "review approve"),
        ("reservation give", "reservation accept"),
        ("reservation request", "reservation request-certificates"),
        ("units found", "units create"),
    ].map { (words($0), words($1)) }

    /// For each command, the current name of each former option.
    static let options: [String: [String: String]] = [
        "transfer": origin,
        "redeem": origin,
        "write-off": origin,
        "attestation attest": ["from": "file"],
        "device list": ["kind": "device-type"],
        "device register": ["kind": "device-type", "type": "technology"],
        "device update": ["kind": "device-type", "type": "technology", "grid": "grid-connection"],
        "lot list": ["device-kind": "device-type"],
        "node source add": ["since": "from"],
        "node source ask": ["since": "from"],
        "offer buy": ["units": "quantity"],
        "offer reduce": ["units": "quantity"],
        "offer sell": ["least": "minimum-units"],
        "parameters set": ["although": "force"],
        "project publish": [
            "page": "project", "forward": "future-energy", "spot": "issued-energy",
        ],
        "project search": [
            "device-kind": "device-type", "goal": "goals", "forward": "future-energy",
            "grid": "on-grid", "since": "commissioned-from",
        ],
        "readings review": ["free": "reject"],
        "redemption list": ["year": "redeemed-in"],
        "reservation ask": [
            "kind": "device-type", "kwh": "quantity", "since": "commissioned-from",
        ],
        "reservation change": ["end": "until"],
        "sale counter": ["kilowatt-hours": "quantity"],
        "sale receipt": ["day": "on"],
        "sale request": [
            "page": "project", "kilowatt-hours": "quantity", "device-kind": "device-type",
            "first-day": "from", "last-day": "through",
        ],
        "written-off list": ["year": "written-off-in"],
    ]

    private static let origin: [String: String] = [
        "made-in": "country", "made-for": "off-taker", "made-by": "device-type",
        "device-kind": "device-type",
    ]

    /// The arguments with current names in place of former ones.
    static func translate(_ arguments: [String]) -> [String] {
        let help: ArraySlice<String> = arguments.prefix { $0 == "help" }
        var line: [String] = Array(arguments.dropFirst(help.count))
        for (former, current) in commands where line.starts(with: former) {
            line.replaceSubrange(..<former.count, with: current)
        }
        let renamed: [String: String] =
            options.first { line.starts(with: words($0.key)) }?.value ?? [:]
        for (index, name) in line.longOptions {
            guard let current = renamed[name] else { continue }
            line[index] = "--\(current)\(line[index].drop { $0 != "=" })"
        }
        return Array(help) + line
    }

    static func words(_ command: String) -> [String] {
        command.split(separator: " ").map(String.init)
    }
}

extension [String] {
    /// The options of a command line. Anything after `--` belongs to another program.
    var longOptions: [(index: Int, name: String)] {
        prefix { $0 != "--" }.enumerated().filter { $1.hasPrefix("--") }.map { index, word in
            (index, String(word.dropFirst(2).prefix { $0 != "=" }))
        }
    }
}
