package import Client
import Foundation
import Ledger
package import LedgerSchema
package import Localization
import Primitives
import SwiftProtobuf
import Wire

/// The powers of the initiative that need no case: what is asked for each, and its action.
package enum Power: String, CaseIterable, Sendable {
    case parameters, policy, programme, registrars, attestor, ban, rate, units, successor, seat
    case cancellation

    /// A value to fill in.
    package struct Field: Sendable {
        package let name: String
        package let label: Phrase
        /// The value in force.
        package var value: String = ""
        package var isRequired: Bool = true
    }

    /// An action, and what it changes.
    package struct Request: Sendable {
        package let action: AnyAction
        /// The same with the values in force.
        var before: AnyAction?

        package var values: [ProposedValue] { ProposedValue.all(of: action, replacing: before) }
    }

    /// A field that cannot be read.
    package struct Problem: Error, Sendable {
        package let field: String
        package let message: Phrase
    }

    package var title: Phrase {
        switch self {
        case .parameters: Phrase("Set parameters")
        case .policy: Phrase("Set quorum and fees")
        case .programme: Phrase("Set a programme’s terms")
        case .registrars: Phrase("Name a programme’s registrars")
        case .attestor: Phrase("List an attestor")
        case .ban: Phrase("Ban an attestor")
        case .rate: Phrase("Publish a rate for EDM")
        case .units: Phrase("Create the supply of EDM")
        case .successor: Phrase("Replace the initiative")
        case .seat: Phrase("Propose an authority change")
        case .cancellation: Phrase("Cancel scheduled parameters")
        }
    }

    package func fields(_ client: NodeClient) async throws -> [Field] {
        let account: Field = Field(name: "account", label: Phrase("Account"))
        switch self {
        case .parameters:
            let now: ProtoParameters = try await client.parametersInForce()
            return NetworkParameter.all.map {
                Field(name: $0.option, label: $0.label, value: String(now[keyPath: $0.value]))
            }
        case .policy:
            let now: ProtoRoutePolicy = try await client.policy(at: .maximum)
            let treasury: String = AccountID(now.treasury).description
            return PolicySetting.all.map {
                let value: String = now[keyPath: $0.value].decimal(places: $0.decimals)
                return Field(name: $0.name, label: $0.label, value: value)
            } + [Field(name: "treasury", label: Phrase("The rest goes to"), value: treasury)]
        case .programme: return Self.programmeFields
        case .registrars:
            let label: Phrase = Phrase("Registrars, such as A6, A9")
            return [
                Field(name: "programme", label: Phrase("The programme’s number")),
                Field(name: "registrars", label: label, isRequired: false),
            ]
        case .attestor:
            let year: Timestamp = Timestamp(client.clock.now.rawValue + 365 * 86_400)
            let day: String = String(year.description.prefix(10))
            return [account, Field(name: "until", label: Phrase("Listed until"), value: day)]
        case .ban: return [account]
        case .rate:
            return [
                Field(name: "currency", label: Phrase("Currency")),
                Field(name: "amount", label: Phrase("Value of 1 EDM")),
            ]
        case .units: return [Field(name: "amount", label: Phrase("All EDM that will ever exist"))]
        case .successor:
            return [
                Field(name: "key", label: Phrase("Next takeover key")),
                Field(name: "name", label: Phrase("Legal name"), isRequired: false),
            ]
        case .seat:
            return [
                Field(name: "leaves", label: Phrase("The node that leaves"), isRequired: false),
                Field(name: "joins", label: Phrase("The node that joins"), isRequired: false),
            ]
        case .cancellation:
            let next = try await client.all(.parameters).last { $0.status == .pending }
            let time: String = next?.effective.description ?? ""
            return [Field(name: "effective", label: Phrase("In force from"), value: time)]
        }
    }

    /// - Parameter text: nil for a field that is empty. Settings then keep their value.
    /// - Throws: ``Problem``.
    package func request(_ text: @escaping (String) -> String?, _ client: NodeClient) async throws
        -> Request
    {
        let input: Input = Input(text: text)
        switch self {
        case .parameters: return try await Self.parameters(input, client)
        case .policy: return try await Self.policy(input, client)
        case .programme: return try await Self.programme(input, client)
        case .registrars: return try await Self.registrars(input, client)
        case .seat: return try await Self.seat(input, client)
        case .attestor, .ban:
            var action: ProtoSetAttestor = ProtoSetAttestor()
            action.account = try input.account("account")
            action.banned = self == .ban
            if self == .attestor { action.until = try input.time("until") }
            return Request(action: .setAttestor(action))
        case .rate:
            var action: ProtoSetRate = ProtoSetRate()
            action.currency = text("currency")?.uppercased() ?? ""
            action.micro = try input.number("amount", decimals: 6)
            return Request(action: .setRate(action))
        case .units:
            var share: ProtoUnitShare = ProtoUnitShare()
            share.account = AccountID.initiative.rawValue
            share.micro = try input.number("amount", decimals: 6)
            var before: ProtoSetRoutePolicy = ProtoSetRoutePolicy()
            before.policy = try await client.policy(at: .maximum)
            var action: ProtoSetRoutePolicy = before
            action.units = [share]
            return Request(action: .setRoutePolicy(action), before: .setRoutePolicy(before))
        case .successor:
            var action: ProtoReplaceTakeoverKey = ProtoReplaceTakeoverKey()
            action.account = AccountID.initiative.rawValue
            action.key = try input.value("key", Phrase("Enter 64 hexadecimal digits.")) {
                PublicKey(hex: $0.lowercased()).map { Data($0.bytes) }
            }
            action.legalName = text("name") ?? ""
            return Request(action: .replaceTakeoverKey(action))
        case .cancellation:
            var action: ProtoCancelPending = ProtoCancelPending()
            action.effective = try input.time("effective")
            return Request(action: .cancelPending(action))
        }
    }

    private static func parameters(_ input: Input, _ client: NodeClient) async throws -> Request {
        var before: ProtoSetParameters = ProtoSetParameters()
        before.parameters = try await client.parametersInForce()
        var action: ProtoSetParameters = before
        for parameter in NetworkParameter.all where input.text(parameter.option) != nil {
            action.parameters[keyPath: parameter.value] = try input.number(parameter.option)
        }
        // The command first checks that the new rules would stop no authority.
        guard action.parameters.rules == before.parameters.rules else {
            throw Problem(field: "rules", message: Phrase("Change this with drec parameters set."))
        }
        return Request(action: .setParameters(action), before: .setParameters(before))
    }

    private static func policy(_ input: Input, _ client: NodeClient) async throws -> Request {
        var before: ProtoSetRoutePolicy = ProtoSetRoutePolicy()
        before.policy = try await client.policy(at: .maximum)
        var action: ProtoSetRoutePolicy = before
        for setting in PolicySetting.all where input.text(setting.name) != nil {
            action.policy[keyPath: setting.value] = try input.number(
                setting.name, decimals: setting.decimals)
        }
        if input.text("treasury") != nil { action.policy.treasury = try input.account("treasury") }
        return Request(action: .setRoutePolicy(action), before: .setRoutePolicy(before))
    }

    private static func registrars(_ input: Input, _ client: NodeClient) async throws -> Request {
        var before: ProtoSetProgramme = ProtoSetProgramme()
        before.number = try input.number("programme")
        guard let programme = try await client.programme(before.number) else {
            throw Problem(field: "programme", message: Phrase("There is no such programme."))
        }
        before.programme = ProtoProgramme(programme)
        var action: ProtoSetProgramme = before
        let names: [Substring] = (input.text("registrars") ?? "").split { $0 == "," || $0 == " " }
        action.programme.registrars = try names.map { name in
            try Input { _ in String(name) }.account("registrars")
        }
        return Request(action: .setProgramme(action), before: .setProgramme(before))
    }

    private static func seat(_ input: Input, _ client: NodeClient) async throws -> Request {
        var change: ProtoSeatChange = ProtoSeatChange()
        change.seat = input.text("leaves") ?? ""
        if let name = input.text("joins") { change.to = try await ShownSeats(client).seat(name) }
        var action: ProtoProposeAuthorityChange = ProtoProposeAuthorityChange()
        action.changes = [change]
        return Request(action: .proposeAuthorityChange(action))
    }

    /// Reads the fields of a form.
    struct Input {
        let text: (String) -> String?

        func value<Value>(_ name: String, _ problem: Phrase, _ read: (String) -> Value?) throws
            -> Value
        {
            guard let value = text(name).flatMap(read) else {
                throw Problem(field: name, message: problem)
            }
            return value
        }

        func account(_ name: String) throws -> UInt64 {
            try value(name, Phrase("Enter an account’s id, such as A17.")) {
                AccountID(argument: $0.uppercased())?.rawValue
            }
        }

        func time(_ name: String) throws -> UInt64 {
            try value(name, Phrase("Enter a day, such as 2027-01-31.")) {
                Moment(argument: $0)?.timestamp.rawValue
            }
        }

        func number(_ name: String, decimals: Int = 0) throws -> UInt64 {
            guard decimals > 0 else {
                return try value(name, Phrase("Enter a whole number.")) { UInt64($0) }
            }
            let step: UInt64 = (decimals..<6).reduce(1) { step, _ in step * 10 }
            return try value(name, Phrase("Enter a number, such as 85 or 0.25.")) { text in
                UInt64(millionth: text).flatMap { $0.isMultiple(of: step) ? $0 / step : nil }
            }
        }
    }
}
