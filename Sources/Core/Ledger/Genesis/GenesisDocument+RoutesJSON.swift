import Primitives
import SwiftProtobuf
import Wire

/// Routes as a JSON value: accounts are numbers, money is in µEDM, and what there is none of is
/// empty or 0.
extension GenesisDocument.Routes {
    private typealias Programme = ProtoProgramme
    private typealias MemberReader = GenesisDocument.MemberReader

    private nonisolated static var shares:
        [(name: String, path: WritableKeyPath<ProtoRoutePolicy, UInt64>)]
    {
        [
            ("buyerFeePpm", \.buyerFeePpm), ("sellerFeePpm", \.sellerFeePpm),
            ("burnPpm", \.burnPpm), ("floor", \.floor), ("treasury", \.treasury),
        ]
    }

    private nonisolated static var quorum:
        [(name: String, path: WritableKeyPath<ProtoRoutePolicy, UInt32>)]
    {
        [("auditors", \.auditors), ("operators", \.operators)]
    }

    private nonisolated static var texts: [(name: String, path: WritableKeyPath<Programme, String>)]
    {
        [
            ("code", \.code), ("title", \.title), ("registry", \.registry), ("country", \.country),
            ("region", \.region), ("currency", \.currency), ("source", \.source),
        ]
    }

    private nonisolated static var numbers:
        [(name: String, path: WritableKeyPath<Programme, UInt64>)]
    {
        [
            ("maximumWatts", \.maxWatts), ("lowMicroPerMegawattHour", \.lowMicroPerMwh),
            ("highMicroPerMegawattHour", \.highMicroPerMwh),
        ]
    }

    init(_ value: CanonicalJSON) throws(GenesisError) {
        let root = try MemberReader(
            value, path: "routes", known: ["policy", "programmes", "units"])
        self.init(policy: try Self.policy(try root.value("policy")))
        for (index, item) in try root.array("programmes").enumerated() {
            programmes.append(try Self.programme(item, "routes.programmes[\(index)]"))
        }
        for (index, item) in try root.array("units").enumerated() {
            let reader = try MemberReader(
                item, path: "routes.units[\(index)]", known: ["account", "micro"])
            var share = ProtoUnitShare()
            share.account = try reader.number("account")
            share.micro = try reader.number("micro")
            units.append(share)
        }
    }

    var json: CanonicalJSON {
        [
            "policy": .object(
                Dictionary(
                    uniqueKeysWithValues: Self.shares.map {
                        ($0.name, .unsigned(policy[keyPath: $0.path]))
                    }
                        + Self.quorum.map {
                            ($0.name, .unsigned(UInt64(policy[keyPath: $0.path])))
                        })),
            "programmes": .array(programmes.map { Self.json($0) }),
            "units": .array(
                units.map { ["account": .unsigned($0.account), "micro": .unsigned($0.micro)] }),
        ]
    }

    private static func policy(_ value: CanonicalJSON) throws(GenesisError) -> ProtoRoutePolicy {
        let reader = try MemberReader(
            value, path: "routes.policy", known: Set(shares.map(\.name) + quorum.map(\.name)))
        var policy = ProtoRoutePolicy()
        for field in shares { policy[keyPath: field.path] = try reader.number(field.name) }
        for field in quorum {
            policy[keyPath: field.path] = UInt32(clamping: try reader.number(field.name))
        }
        return policy
    }

    private static func programme(
        _ value: CanonicalJSON, _ path: String
    ) throws(GenesisError) -> ProtoSetProgramme {
        let reader = try MemberReader(
            value, path: path,
            known: Set(
                ["number", "attested", "priceMode", "cadence", "registrars"] + texts.map(\.name)
                    + numbers.map(\.name)))
        var action = ProtoSetProgramme()
        action.number = try reader.number("number")
        for field in texts {
            action.programme[keyPath: field.path] = try reader.string(field.name)
        }
        for field in numbers {
            action.programme[keyPath: field.path] = try reader.number(field.name)
        }
        action.programme.attested = try reader.boolean("attested")
        action.programme.priceMode = try choice(reader, "priceMode", path)
        action.programme.cadence = try choice(reader, "cadence", path)
        for item in try reader.array("registrars") {
            guard let account = item.unsigned else {
                throw GenesisError("\(path).registrars", "must be whole numbers")
            }
            action.programme.registrars.append(account)
        }
        return action
    }

    private static func json(_ action: ProtoSetProgramme) -> CanonicalJSON {
        let programme = action.programme
        var members: [String: CanonicalJSON] = [
            "number": .unsigned(action.number), "attested": .boolean(programme.attested),
            "priceMode": .string("\(programme.priceMode)"),
            "cadence": .string("\(programme.cadence)"),
            "registrars": .array(programme.registrars.map { .unsigned($0) }),
        ]
        for field in texts { members[field.name] = .string(programme[keyPath: field.path]) }
        for field in numbers { members[field.name] = .unsigned(programme[keyPath: field.path]) }
        return .object(members)
    }

    private static func choice<Value: SwiftProtobuf.Enum & CaseIterable>(
        _ reader: MemberReader, _ name: String, _ path: String
    ) throws(GenesisError) -> Value {
        let word = try reader.string(name)
        let choices = Value.allCases.filter { $0.rawValue != 0 }
        guard let value = choices.first(where: { "\($0)" == word }) else {
            throw GenesisError(
                "\(path).\(name)",
                "must be one of \(choices.map { "\($0)" }.joined(separator: ", "))")
        }
        return value
    }
}
