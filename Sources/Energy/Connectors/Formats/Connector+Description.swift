import Foundation

extension Connector {
    /// The vendor's quota.
    struct Limits {
        private static let callLimit: Int = 10_000_000
        private static let pauseLimit: Double = 3_600

        let secondsBetween: Double
        let callsPerDay: Int?
        let sitesPerExtraCall: Int?

        init(_ value: DescriptionValue) throws {
            try value.optional?.allow(["secondsBetween", "callsPerDay", "sitesPerExtraCall"])
            let pause: DescriptionValue = value["secondsBetween"]
            guard let seconds: Double = Double(try pause.optional?.scalar() ?? "1"),
                (0...Self.pauseLimit).contains(seconds)
            else {
                throw pause.expected("a number from 0 to \(Int(Self.pauseLimit))")
            }
            secondsBetween = seconds
            callsPerDay = try value["callsPerDay"].optional?.integer(1...Self.callLimit)
            sitesPerExtraCall = try value["sitesPerExtraCall"].optional?.integer(1...Self.callLimit)
        }
    }

    /// The bounds that only an operator may change.
    struct Network {
        private static let defaultTimeout: Int = 60
        private static let timeoutLimit: Int = 600

        let allowsHTTP: Bool
        let allowsPrivate: Bool
        let timeoutSeconds: Int

        init(_ value: DescriptionValue) throws {
            try value.optional?.allow(["allowHTTP", "allowPrivate", "timeoutSeconds"])
            allowsHTTP = try value["allowHTTP"].flag()
            allowsPrivate = try value["allowPrivate"].flag()
            timeoutSeconds =
                try value["timeoutSeconds"].optional?.integer(1...Self.timeoutLimit)
                ?? Self.defaultTimeout
        }
    }

    private static let members: [String] = [
        "name", "title", "tried", "help", "regions", "ask", "headers", "sign", "success", "errors",
        "login", "sites", "energy", "limits",
    ]
    private static let reservedHeaders: Set<String> = [
        "host", "content-length", "transfer-encoding", "connection", "accept-encoding", "upgrade",
    ]

    /// Reads an operator's description, which may extend a built-in one.
    init(operators description: VendorJSON, builtIn: [VendorJSON]) throws {
        let parent: String? = try DescriptionValue(layers: [description])["extends"].optional?
            .choice(builtIn.compactMap { $0["name"]?.text })
        try self.init(
            DescriptionValue(layers: builtIn.filter { $0["name"]?.text == parent } + [description]),
            isOperators: true)
    }

    init(_ value: DescriptionValue, isOperators: Bool) throws {
        try value.allow(Self.members + (isOperators ? ["extends", "network"] : []))
        name = try value["name"].name()
        title = try value["title"].optional?.text() ?? name
        isTried = try value["tried"].flag()
        help = try value["help"].optional?.text()
        limits = try Limits(value["limits"])
        let network: Network = try Network(value["network"])
        self.network = network
        // An override that names other hosts must not leave the vendor's own selectable.
        regions = try value["regions"].unmerged.members().map {
            try Region($0, $1, allowsHTTP: network.allowsHTTP)
        }
        guard !regions.isEmpty else { throw value["regions"].expected("at least one region") }
        fields = try value["ask"].elements().map(Field.init)
        let asked: Set<String> = Set(fields.map(\.name))
        guard asked.count == fields.count else {
            throw value["ask"].problem("a name appears twice")
        }
        hasSolisSignature = try value["sign"].optional?.choice(["solis"]) != nil
        guard !hasSolisSignature || asked.isSuperset(of: ["keyId", "keySecret"]) else {
            throw value["sign"].problem("needs the fields keyId and keySecret")
        }
        login = try value["login"].optional.map { try LoginFormat($0, names: asked) }
        let names: Set<String> = asked.union(login?.captures.map(\.name) ?? [])
        headers =
            try value["headers"].optional?.members().map { name, text in
                guard name.isName, !Self.reservedHeaders.contains(name.lowercased()) else {
                    throw text.problem("this header cannot be set")
                }
                return (name, try Template(text, names: names))
            } ?? []
        outcome = try OutcomeFormat(success: value["success"], errors: value["errors"])
        sites = try SitesFormat(value["sites"], names: names)
        energy = try EnergyFormat(
            value["energy"], names: names,
            choices: Set(fields.filter { !$0.choices.isEmpty }.map(\.name)))
    }
}

extension Connector.Region {
    fileprivate init(_ name: String, _ value: DescriptionValue, allowsHTTP: Bool) throws {
        guard !name.isEmpty, !name.hasControls else { throw value.expected("a region with a name") }
        self.name = name
        let parts: [String] = try value.text().lowercased().components(separatedBy: ":")
        let invalid: DescriptionProblem = value.expected(
            "https://HOST or https://HOST:PORT, without a path")
        guard (2...3).contains(parts.count), ["http", "https"].contains(parts[0]),
            parts[1].hasPrefix("//")
        else { throw invalid }
        isSecure = parts[0] == "https"
        hostName = String(parts[1].dropFirst(2))
        port = parts.count == 3 ? Int(UInt16(parts[2]) ?? 0) : isSecure ? 443 : 80
        guard port > 0, !hostName.components(separatedBy: ".").contains(""),
            hostName.allSatisfy({ $0 == "." || String($0).isName })
        else { throw invalid }
        guard isSecure || allowsHTTP else {
            throw value.problem("plain HTTP needs /network/allowHTTP")
        }
    }
}

extension Connector.Field {
    fileprivate init(_ value: DescriptionValue) throws {
        try value.allow(["name", "label", "secret", "optional", "choices"])
        name = try value["name"].name()
        guard !Template.reserved.contains(name) else {
            throw value["name"].problem("a placeholder has this name")
        }
        label = try value["label"].text()
        isSecret = try value["secret"].flag()
        isOptional = try value["optional"].flag()
        choices = try value["choices"].optional?.elements().map { try $0.text() } ?? []
    }
}
