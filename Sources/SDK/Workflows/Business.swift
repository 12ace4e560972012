package import Client
import Foundation
package import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Carries out procedures for an account: sales, project pages, cases and oversight.
package struct Business: Sendable {
    /// The result of a procedure.
    package struct Outcome: Sendable {
        /// The document or the entry that it made.
        package let number: LogIndex
        package let message: Phrase
    }

    /// The procedures whose plans can have consequences.
    private static let previewed: Set<Procedure> = [
        .confirmRecall, .approve, .publishInspection, .reject, .deliver, .replace, .issue,
        .changeSponsor, .withdrawReadings,
    ]

    package let signer: Signer
    package let documents: DocumentClient
    /// Returns the devices of a project page. A portal replaces it, to save a request.
    package var devicesOfPage: @Sendable (LogIndex) async throws -> DeviceRanges?
    let channel: ProtoChannel
    let preparePhoto: @Sendable (DocumentFile) async throws -> DocumentFile

    package init(
        _ signer: Signer, channel: ProtoChannel,
        preparePhoto: @escaping @Sendable (DocumentFile) async throws -> DocumentFile
    ) {
        (self.signer, self.channel, self.preparePhoto) = (signer, channel, preparePhoto)
        documents = DocumentClient(signer.client, key: signer.keys[0])
        devicesOfPage = { [client = signer.client] number in
            try await client.find(.page(number)).map { DeviceRanges(kept: $0.devices) }
        }
    }

    package var account: AccountID { signer.account }
    package var client: NodeClient { signer.client }
    var now: Timestamp { client.clock.now }

    /// - Parameters:
    ///   - text: nil for a field that was not sent; empty for one that was cleared.
    ///   - request: nil for work that nobody will repeat.
    /// - Throws: ``InvalidRequest`` before anything is signed, `UnreadableDocument`.
    package func perform(
        _ procedure: Procedure, _ text: @escaping RequestText, files: [DocumentFile] = [],
        as request: OperationRequest? = nil, confirm: (Phrase) async throws -> Void = { _ in }
    ) async throws -> Outcome {
        let text: RequestText = try await numberingDevices(in: text)
        let operation: OperationRequest =
            request ?? OperationRequest("\(procedure)", roles: procedure.roles)
        return try await outcome(
            of: signer.run(operation, channel: channel, confirm: confirm) {
                try await fill($0, for: procedure, text, files)
            })
    }

    /// A step that became a proposal is not reported as done.
    package func outcome(of finished: FinishedOperation<Summary>) async throws -> Outcome {
        let proposals: [Phrase] = finished.receipts.compactMap { $0.proposalState(at: now) }
        let message: Phrase =
            if proposals.isEmpty {
                try await finished.value?.phrase(finished.receipts) ?? Phrase("It was done before.")
            } else {
                Phrase(sentences: proposals)
            }
        return Outcome(number: finished.number ?? LogIndex(0), message: message)
    }

    /// Plans a procedure's next round.
    package func fill(
        _ plan: Plan, for procedure: Procedure, _ text: @escaping RequestText,
        _ files: [DocumentFile]
    ) async throws -> Summary {
        var input: RequestReader = RequestReader { text($0).flatMap { $0.isEmpty ? nil : $0 } }
        if procedure != .publish {
            _ = try await input.invalid.attempt(.files) { try DocumentFile.check(files) }
        }
        let sale: SaleSteps = .init(business: self, plan: plan, files: files)
        let review: ReviewSteps = .init(business: self, plan: plan)
        let oversight: OversightSteps = .init(business: self, plan: plan)
        let recall: RecallSteps = .init(business: self, plan: plan)
        let facility: FacilitySteps = .init(business: self, plan: plan)
        let fleet: FleetSteps = .init(business: self, plan: plan)
        let inspection: InspectionSteps = .init(business: self, plan: plan)
        switch procedure {
        case .request: return try await PurchaseSteps(business: self, plan: plan).request(&input)
        case .counter: return try await sale.counter(&input)
        case .agree: return try await sale.agree(&input)
        case .accept, .invoice, .credit, .receipt, .refund, .paid, .deliver, .cancel:
            return try await sale.change(procedure, &input)
        case .message: return try await sale.message(&input)
        case .dispute: return try await sale.dispute(&input)
        case .release: return try await sale.release(&input)
        case .share: return try await sale.share(&input)
        case .extend: return try await sale.extend(&input)
        case .publish:
            return try await DocumentSteps(business: self, plan: plan).publish(text, files)
        case .withdraw: return try await DocumentSteps(business: self, plan: plan).withdraw(&input)
        case .send: return try await PaperSteps(business: self, plan: plan).send(&input, files)
        case .approve: return try await review.approve(&input)
        case .reject: return try await review.reject(&input)
        case .suspend: return try await oversight.suspend(&input, lifts: false)
        case .reinstate: return try await oversight.suspend(&input, lifts: true)
        case .recover: return try await oversight.recover(&input, cancels: false)
        case .veto: return try await oversight.recover(&input, cancels: true)
        case .changeSponsor: return try await oversight.changeSponsor(&input)
        case .openRecall: return try await recall.open(&input, files)
        case .confirmRecall: return try await recall.confirm(&input)
        case .appeal: return try await recall.appeal(&input, files)
        case .uphold: return try await recall.decide(.uphold, &input)
        case .dismiss: return try await recall.decide(.dismiss, &input)
        case .replace: return try await recall.replace(&input)
        case .declare: return try await facility.declare(&input)
        case .openFacility: return try await facility.open(.init(), input.text)
        case .requestCertificates: return try await facility.requestCertificates(&input)
        case .finishStep: return try await facility.finishStep(&input, files)
        case .closeDevices: return try await fleet.closeDevices(&input)
        case .issue: return try await fleet.issueAll(&input)
        case .withdrawReadings: return try await fleet.withdrawReadings(&input)
        case .acceptReservation: return try await fleet.answerReservation(&input, declines: false)
        case .declineReservation: return try await fleet.answerReservation(&input, declines: true)
        case .drawSample: return try await inspection.drawSample(&input)
        case .recordVisit: return try await inspection.recordVisit(&input, files)
        case .publishInspection: return try await inspection.publish(&input)
        }
    }

    /// The consequences that a user should read before a procedure is signed; nil if it has none
    /// beyond its name.
    package func consequences(of procedure: Procedure, _ text: @escaping RequestText) async throws
        -> Phrase?
    {
        guard Self.previewed.contains(procedure) else { return nil }
        let text: RequestText = try await numberingDevices(in: text)
        return try await signer.preview { try await fill($0, for: procedure, text, []) }.plan
            .consequences
    }

    // MARK: Writing

    /// Starts a case, and returns its number.
    package func openCase(
        _ fields: [String: String], files: [DocumentFile] = [], to readers: [AccountID],
        as request: OperationRequest
    ) async throws -> LogIndex {
        let draft: DocumentDraft = .init(
            .case, fields, files: files.map(\.attached), readers: readers)
        return try await signer.run(request, channel: channel) { try $0.add(draft) }.number
            ?? LogIndex(0)
    }

    // MARK: Reading

    func header(_ number: LogIndex) async throws -> V1.DocumentHeader {
        guard let header = try await client.find(.document(number)) else {
            throw UnreadableDocument(.unknown)
        }
        return header
    }

    /// - Throws: `UnreadableDocument` unless it has its contents.
    package func document(_ number: LogIndex) async throws -> OpenedDocument {
        let opened: OpenedDocument = try await documents.open([header(number)])[0]
        guard opened.status == .found else { throw UnreadableDocument(opened) }
        return opened
    }

    package func file(_ hash: Digest?, of number: LogIndex) async throws -> DocumentFile {
        let opened: OpenedDocument = try await document(number)
        guard let file = opened.files.first(where: { $0.hash == hash }) else {
            throw UnreadableDocument(.unknown)
        }
        return DocumentFile(
            name: file.name, bytes: try await documents.file(file, of: opened.header))
    }

    /// The threads of up to 200 documents or sales, newest first.
    package func threads(_ numbers: [LogIndex]) async throws -> [DocumentThread] {
        guard !numbers.isEmpty else { return [] }
        let found: [V1.Thread] = try await client.all(.threads(numbers))
        return try await threads(found, documents.open(found.flatMap(\.documents)))
    }

    private func threads(_ found: [V1.Thread], _ documents: [OpenedDocument]) async throws
        -> [DocumentThread]
    {
        let opened: [LogIndex: [OpenedDocument]] = Dictionary(
            grouping: documents, by: \.header.thread)
        let threads: [DocumentThread] = found.compactMap { thread in
            thread.documents.first.flatMap {
                DocumentThread(opened[$0.thread] ?? [], sales: thread.sales)
            }
        }.sorted { $0.number > $1.number }
        return try await client.markingImposedDeliveries(in: threads)
    }

    package func thread(_ number: LogIndex) async throws -> DocumentThread {
        guard let thread = try await threads([number]).first else {
            throw UnreadableDocument(.unknown)
        }
        guard thread.first.status != .forbidden,
            thread.first.header.kind == .page || thread.parties.contains(account)
        else { throw UnreadableDocument(.forbidden) }
        return thread
    }

    /// Threads with only the documents that a list needs, newest first. Anybody can start a thread
    /// with this account and fill it.
    package func outlines(_ numbers: [LogIndex]) async throws -> [DocumentThread] {
        var found: [V1.Thread] = []
        for batch in numbers.batched(upTo: V1.pageLimit) {
            found += try await client.all(.threads(Array(batch)))
        }
        var opened: [OpenedDocument] = try await documents.open(
            found.flatMap { $0.essentials(for: account) })
        // A forward sale's accepted request is known only from the seller's message.
        let accepted: Set<LogIndex> = Set(
            opened.filter { $0.type == .accepted }.compactMap(\.refers)
        )
        .subtracting(opened.map(\.header.number))
        opened += try await documents.open(
            found.flatMap(\.documents).filter { accepted.contains($0.number) })
        return try await threads(found, opened.sorted { $0.header.number < $1.header.number })
    }

    /// One page of the account's threads of a kind as ``outlines(_:)``, newest first.
    package func threads(
        of kind: ProtoDocumentKind, after cursor: String?, limit: Int = V1.pageLimit
    ) async throws -> (threads: [DocumentThread], next: String?) {
        let page = try await client.page(
            .documents(party: account, starts: kind), after: cursor, limit: limit)
        return (try await readableOutlines(page.items.map(\.number)), page.next)
    }

    /// - Throws: `UnreadableDocument` if the key may not read one of the threads.
    package func readableOutlines(_ numbers: [LogIndex]) async throws -> [DocumentThread] {
        let found: [DocumentThread] = try await outlines(numbers)
        guard !found.contains(where: { $0.first.status == .forbidden }) else {
            throw UnreadableDocument(.forbidden)
        }
        return found
    }
}
