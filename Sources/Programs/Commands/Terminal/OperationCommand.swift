import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

/// The key by which a repeated command is recognised.
struct IdempotencyOption: ParsableArguments {
    private static let byteLimit: Int = 255

    @Option(
        help: ArgumentHelp(
            "Your name for this request; repeating it within 35 days records nothing new.",
            valueName: "text"))
    var idempotencyKey: String?

    func validate() throws {
        guard let idempotencyKey, !(1...Self.byteLimit).contains(idempotencyKey.utf8.count) else {
            return
        }
        throw ValidationError("--idempotency-key takes 1 to \(Self.byteLimit) bytes")
    }

    /// For the form of a command that only reads.
    func refuse(_ form: String) throws {
        guard idempotencyKey != nil else { return }
        throw ValidationError("--idempotency-key: \(form), this command records nothing")
    }
}

/// A command whose work happens once, however often it is run with the same idempotency key.
///
/// A repetition runs no plan. So all reading and checking belongs inside the plan, and the result
/// is printed from the arguments and the receipts.
protocol OperationCommand: AsyncParsableCommand {
    var signing: SigningOptions { get }
    var idempotency: IdempotencyOption { get }
}

extension OperationCommand {
    /// - Parameters:
    ///   - roles: the work needs one of them.
    ///   - files: the hashes of the files that the command reads.
    ///   - part: tells apart the operations of a command that has several.
    func operation(_ roles: KeyRoles, files: [Digest] = [], part: Int = 0) async throws
        -> OperationRequest
    {
        let given: String? = idempotency.idempotencyKey
        // Without a key, a command that reads a table skips the rows that the ledger has.
        let readsPipe: Bool = files.contains(.ofPipe)
        if given != nil, readsPipe {
            throw ValidationError(
                "--idempotency-key: a pipe cannot be compared with an earlier request. "
                    + "Give a file, or leave the option out.")
        }
        if given != nil, part == 0 { try await requireOperations() }
        let invocation: Invocation = Invocation.current ?? Invocation([Self._commandName])
        let input: CanonicalJSON = [
            .object(ArgumentValues.of(self)), .array(files.map { .string($0.hex) }),
        ]
        var request: OperationRequest = .init(
            invocation.command.joined(separator: "-") + (part == 0 ? "" : "/\(part)"),
            key: given ?? invocation.randomKey, input: input.canonicalBytes, roles: roles)
        request.willSend = { invocation.noteSending(addingKey: given == nil && !readsPipe) }
        return request
    }

    /// - Parameters:
    ///   - signer: replaces the one that the options name.
    ///   - confirm: gets the plan's consequences. By default they are only printed.
    func carryOut<Value>(
        _ roles: KeyRoles, files: [Digest] = [], by signer: Signer? = nil,
        confirm: (Phrase) throws -> Void = { Output.note("\($0)") },
        _ procedure: (Plan) async throws -> Value
    ) async throws -> FinishedOperation<Value> {
        let signer: Signer = try signer ?? signing.signer()
        return try await signer.run(
            operation(roles, files: files), channel: .cli, confirm: confirm, procedure)
    }

    /// Records one action that depends on no reading, and reports it.
    func record(
        _ action: AnyAction, _ roles: KeyRoles, files: [Digest] = [], by signer: Signer? = nil,
        saying sentence: String
    ) async throws {
        let done: FinishedOperation<Plan.Step> = try await carryOut(roles, files: files, by: signer)
        {
            $0.add(action)
        }
        await signing.report(done) { _ in sentence }
    }

    /// Asks about a doubt that the checks before signing raise, and then runs the work again.
    func confirmingDoubts<Value>(_ question: Question, _ work: (Signer) async throws -> Value)
        async throws -> Value
    {
        var signer: Signer = try signing.signer()
        do {
            return try await work(signer)
        } catch let doubt as Unconfirmed {
            if question.yes { Output.note("\(doubt)") }
            try question.require(doubt.phrase)
            signer.isConfirmed = true
            return try await work(signer)
        }
    }

    private func requireOperations() async throws {
        let parameters: ProtoParameters = try await signing.client.parametersInForce()
        guard !Rules(parameters).hasOperations else { return }
        throw ClientFailure.refused(
            """
            --idempotency-key: this network still runs rules \(parameters.rules), which cannot \
            recognise a repetition. Nothing was signed. Leave the option out until the members \
            have voted in rules 11.
            """)
    }
}

extension SigningOptions {
    /// Prints the transaction that is an operation's result, and the ballot if it is a proposal.
    ///
    /// - Parameter sentence: is not used for an operation without steps.
    func report(_ done: FinishedOperation<some Any>, saying sentence: (FinalReceipt) -> String)
        async
    {
        guard let receipt = done.receipts.first(where: { $0.index == done.number }) else { return }
        report(receipt, sentence(receipt))
        if receipt.proposal != nil { await showBallot(receipt.index) }
    }

    /// The same for an operation that ``Client/Signer/propose(_:reason:in:)`` has planned.
    func report(
        proposed done: FinishedOperation<some Any>, saying sentence: (FinalReceipt) -> String
    )
        async throws
    {
        guard let receipt = try await client.proposingReceipt(of: done) else { return }
        report(receipt, sentence(receipt))
        await showBallot(receipt.index)
    }

    /// The same, with a sentence about one of the transaction's events.
    func report<Event: V1.Event>(
        _ done: FinishedOperation<some Any>, event sentence: (Event) -> String
    ) async {
        await report(done, saying: { $0.sentence(sentence) })
    }
}
