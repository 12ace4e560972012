import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// Names the procedure of a ``ProcedureCommand``, since the parser identifies commands by type.
protocol ProcedureName: Sendable {
    static var usage: (procedure: Procedure, example: String) { get }
    /// The group of commands that it is in, if that is not the procedure's own.
    static var group: String? { get }
}

extension ProcedureName {
    static var group: String? { nil }
}

/// Runs a procedure, with an option for each of its fields.
struct ProcedureCommand<Name: ProcedureName>: DescribedCommand, OperationCommand {
    private static var procedure: Procedure { Name.usage.procedure }

    static var configuration: CommandConfiguration {
        let words: [Substring] = procedure.rawValue.split(separator: "-")
        let group: String = Name.group ?? String(words[0])
        return CommandConfiguration(
            commandName: String(words[1]), abstract: procedure.summary,
            discussion: "Example: drec \(group) \(words[1]) \(Name.usage.example)")
    }

    static var described: [DescribedOption] {
        let fields: [DescribedOption] = procedure.allFields.filter {
            ![.confirmed, .settled].contains($0)
        }.map {
            DescribedOption(
                name: $0.rawValue,
                help: help(for: $0),
                form: $0 == procedure.subject ? .positional : .optional)
        }
        guard procedure.fields.contains(.until) else { return fields }
        return fields + [DescribedOption(name: "timeZone", help: TimeZoneOption.help)]
    }

    private static var energyFields: [RequestField] { [.kilowattHours, .minimumOrder, .supported] }

    private static func help(for field: RequestField) -> String {
        let help: String = procedure.help(for: field)
        if energyFields.contains(field) { return help + " A unit may follow, as in 2MWh." }
        return switch field {
        case .document: help + " Several: 52,53."
        case .lastDay: PeriodEnd.throughHelp
        default: help
        }
    }

    @OptionGroup var signing: SigningOptions
    @OptionGroup var idempotency: IdempotencyOption
    @OptionGroup var given: DescribedOptions<Self>
    @Option(
        help: ArgumentHelp(
            "A file to attach, or a page's JPEG photo; may be repeated.",
            visibility: Self.procedure.takesFiles ? .default : .private))
    var file: [String] = []
    @OptionGroup var question: Question
    @Flag(
        help: ArgumentHelp(
            Procedure.replace.help(for: .settled),
            visibility: Self.procedure.fields.contains(.settled) ? .default : .private))
    var settled: Bool = false

    /// The options' values. As in other commands, a key file may stand for its public key.
    private func texts() throws -> [String: String] {
        var texts: [String: String] = given.texts
        let key: String = RequestField.takeoverKey.rawValue
        if question.yes { texts[RequestField.confirmed.rawValue] = "yes" }
        texts[key] = try texts[key].map {
            Array(try PublicKeyArgument(argument: $0).bytes("--takeover-key")).hex
        }
        if settled { texts[RequestField.settled.rawValue] = "yes" }
        for name in Self.energyFields.map(\.rawValue) {
            texts[name] = try texts[name].map(OptionValue.kilowattHours)
        }
        guard let zone = texts["timeZone"] else { return texts }
        for name in ["from", "until"] {
            texts[name] = try texts[name].map {
                try TimeZoneOption.timestamp($0, in: zone, "--\(name)").description
            }
        }
        return texts
    }

    func run() async throws {
        guard Self.procedure.takesFiles || file.isEmpty else {
            throw ValidationError("--file: this command takes no files")
        }
        let files: [DocumentFile] = try file.map { argument in
            let slot: FileSlot? = FileSlot.devicePapers.first { argument.hasPrefix("\($0)=") }
            let path: String = String(argument.dropFirst(slot.map { $0.rawValue.count + 1 } ?? 0))
            let bytes: [UInt8] = try KeyFile.readStart(of: path, count: PhotoEncoder.byteLimit + 1)
            return DocumentFile(name: path, bytes: bytes, slot: slot)
        }
        var texts: [String: String] = try texts()
        let hashes: [Digest] = files.map { .sha256($0.bytes) }
        let document: String = RequestField.document.rawValue
        // Papers name at most 10,000 devices, so a fleet has several.
        let numbers: [Substring] = texts[document]?.split(separator: ",") ?? []
        let isList: Bool = Self.procedure.subject == .document && numbers.count > 1
        for part in 0..<(isList ? numbers.count : 1) {
            if isList { texts[document] = String(numbers[part]) }
            try await perform(
                texts, files, as: operation(Self.procedure.roles, files: hashes, part: part))
        }
    }

    /// A procedure that no script may run unasked refuses a request without the field `confirmed`.
    ///
    /// - Parameter accepted: the text of that refusal, once the user has agreed to it.
    private func perform(
        _ texts: [String: String], _ files: [DocumentFile], as request: OperationRequest,
        accepted: String = ""
    ) async throws {
        do {
            try await signing.withBusiness { business in
                let outcome: Business.Outcome = try await business.perform(
                    Self.procedure, { texts[$0.rawValue] }, files: files, as: request,
                    confirm: { if !accepted.hasSuffix("\($0)") { try question.show($0) } })
                let result: StepResult = await business.sales.result(
                    of: Self.procedure, outcome.number)
                // A user needs only the sale's number, whichever document the step has made.
                let number: UInt64 = (result.sale ?? result.number).rawValue
                let suffix: String = number == 0 ? "" : "  (number \(number))"
                signing.node.answer(CanonicalJSON(result), or: "\(outcome.message)\(suffix)")
            }
        } catch let invalid as InvalidRequest {
            let confirmed: String = RequestField.confirmed.rawValue
            guard let effects = invalid.problems[.confirmed], texts[confirmed] == nil else {
                throw invalid.refusal(of: Self.procedure)
            }
            try question.require(effects)
            try await perform(
                texts.merging([confirmed: "yes"]) { $1 }, files, as: request,
                accepted: "\(effects)")
        }
    }
}

extension InvalidRequest {
    /// The problems with the names of their options.
    func refusal(of procedure: Procedure) -> ClientFailure {
        let lines: [String] = RequestField.allCases.compactMap { field in
            let option: String = "--\(DescribedOption.word(for: field.rawValue)): "
            let isOption: Bool = field == .files || procedure.fields.contains(field)
            return problems[field].map { "\(isOption ? option : "")\($0)" }
        }
        return .refused(lines.joined(separator: " "))
    }
}

extension SigningOptions {
    func withBusiness<Value>(_ work: (Business) async throws -> Value) async throws -> Value {
        do {
            return try await work(
                Business(try signer(), channel: .cli, preparePhoto: PhotoEncoder.prepare))
        } catch let error as UnreadableDocument {
            throw error.status == .unavailable && !error.isLost
                ? ClientFailure.failed(error.phrase) : .refused(error.phrase)
        }
    }
}
