import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf

/// A command with an option for each field of an action that the user fills in.
protocol ActionOptionsCommand: DescribedCommand {
    associatedtype Value: Message

    static var action: Action<Value> { get }
    /// The index of the field that is a positional argument; the first by default.
    static var subject: Int? { get }
    /// Replaces the catalogue's help for some fields.
    static var ownHelp: [String: String] { get }
    var given: DescribedOptions<Self> { get }
}

/// A command that signs the action which its options describe.
protocol ActionCommand: ActionOptionsCommand, OperationCommand {
    /// The work needs one of them.
    static var roles: KeyRoles { get }
    /// Describes the final transaction.
    func sentence(_ action: Value, _ receipt: FinalReceipt) -> String
}

extension ActionOptionsCommand {
    static var subject: Int? { 0 }
    static var ownHelp: [String: String] { [:] }

    static var described: [DescribedOption] {
        action.fields.inputs.enumerated().map { place, input in
            DescribedOption(
                name: input.field.name, help: ownHelp[input.field.name] ?? input.help,
                form: place == subject ? .positional : input.isRequired ? .required : .optional)
        }
    }

    /// The positional argument as the user typed it.
    var typedSubject: String { Self.subject.flatMap { given.texts[Self.described[$0].name] } ?? "" }

    /// - Parameter zone: applied to the option `effective`.
    /// - Parameter converted: values to use instead of those that were typed.
    func filledAction(in zone: TimeZoneOption? = nil, with converted: [String: String] = [:]) throws
        -> Value
    {
        var value = Value()
        for (input, option) in zip(Self.action.fields.inputs, Self.described) {
            var text = converted[option.name] ?? given.texts[option.name]
            if let zone, option.name == "effective", let moment = text.flatMap(LocalMoment.init) {
                text = try zone.timestamp(moment, "--effective").description
            }
            guard input.fill(&value, text) else {
                throw option.error(text ?? "", isNot: input.wanted)
            }
        }
        return value
    }
}

extension ActionCommand {
    func run() async throws { try await submit(filledAction()) { _ in "" } }

    /// - Parameter check: reads what the action needs, and returns a remark to follow the sentence.
    func submit(
        _ value: Value, confirm: (Phrase) throws -> Void = { _ in },
        check: (Plan) async throws -> String
    ) async throws {
        let done: FinishedOperation<String> = try await carryOut(Self.roles, confirm: confirm) {
            $0.add(Self.action.wrap(value))
            return try await check($0)
        }
        await signing.report(done, saying: { sentence(value, $0) + (done.value ?? "") })
    }
}
