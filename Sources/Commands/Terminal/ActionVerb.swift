import ArgumentParser
import Catalogue
import Client
import SwiftProtobuf

/// A verb that signs one action, with an option for each field that people fill in.
protocol ActionVerb: DescribedVerb {
    associatedtype Value: Message

    static var action: Action<Value> { get }
    /// Which of those fields comes without a name; the first one unless the verb says otherwise.
    static var subject: Int? { get }
    var signing: SigningOptions { get }
    var given: DescribedOptions<Self> { get }
    /// What became final, for people.
    func sentence(_ action: Value, _ receipt: FinalReceipt) -> String
}

extension ActionVerb {
    static var subject: Int? { 0 }

    static var described: [DescribedOption] {
        action.fields.inputs.enumerated().map { place, input in
            DescribedOption(
                name: input.field.name, help: input.help,
                form: place == subject ? .positional : input.isRequired ? .required : .optional)
        }
    }

    func run() async throws {
        var value = Value()
        for (input, option) in zip(Self.action.fields.inputs, Self.described) {
            let text = given.texts[option.name]
            guard input.fill(&value, text) else {
                throw option.error(text ?? "", isNot: input.wanted)
            }
        }
        let receipt = try await signing.submit(Self.action.wrap(value))
        signing.report(receipt, sentence(value, receipt))
    }
}
