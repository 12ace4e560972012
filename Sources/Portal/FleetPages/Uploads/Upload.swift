import Client
import FormData
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// A file on its way from a browser to the disk, a piece at a time.
struct Upload: VisitorPage {
    /// The form's `kind` of a file that is compared with all waiting readings.
    static let comparisonKind = "comparison"

    static var forbidden: PortalAnswer {
        .page(
            .problem(
                Phrase("Your role does not allow this file"),
                tr("Ask an administrator of your account."), .forbidden))
    }

    let visit: Visit
    let jobs: JobService
    let summaries: ReadSummaries

    func take(_ request: Request) async throws -> PortalAnswer {
        do {
            return try await UploadForm.receive(request, in: context.folder, keep)
        } catch is MultipartReader.Problem {
            return .page(
                .problem(
                    Phrase("The file did not arrive"),
                    tr("It is larger than 100 MB, or was cut off. As a .zip it may fit."),
                    .contentTooLarge))
        }
    }

    private func keep(_ values: FormValues, _ file: UploadForm.File?) async throws -> PortalAnswer {
        try FormOwner.check(values, visitor, to: .file)
        let evidence = UInt64(decimal: values["evidence"]).map { LogIndex($0) }
        guard let file, file.size > 0 else {
            let problem =
                (file == nil ? Phrase("Choose a file first.") : Phrase("This file is empty."))
                .localized
            if values["kind"] == Upload.comparisonKind {
                return try await AttestationsPage(visit: visit, summaries: summaries).list(
                    values, problem: problem)
            }
            guard let evidence else {
                return try await ReadingsPage(visit: visit, jobs: jobs).page(problems: [
                    "file": problem
                ])
            }
            return try await AttestationsPage(visit: visit, summaries: summaries)
                .page(of: "\(evidence.rawValue)", problem: problem)
        }
        let kind: Job.Kind =
            evidence != nil || values["kind"] == Upload.comparisonKind
            ? .comparison : values["kind"] == "devices" ? .devices : .reads
        guard !visitor.roles.isDisjoint(with: kind.roles) else { return Upload.forbidden }
        if kind == .comparison, try await !mayCompare(with: evidence) { return Upload.forbidden }
        var choices = kind == .reads ? try await rememberedChoices(for: file) : ReadChoices()
        choices.device = values.filled("device")
        choices.servesClients = visitor.uploadsForClients && kind != .comparison ? true : nil
        let id = try await jobs.add(
            file.path, named: file.name.limited(to: 200), kind, for: visitor.account,
            visitor.key.publicKey, choices, evidence: evidence)
        return .redirect(
            .job(id).with([(OwnerFilter.name, values.filled(OwnerFilter.name))]))
    }

    /// A comparison shows whether a guess of a device's name is right, so strangers get none.
    private func mayCompare(with evidence: LogIndex?) async throws -> Bool {
        if visitor.isAttestor { return true }
        guard let evidence else { return false }
        return try await client.find(.verification(evidence))?.account == visitor.account
    }

    private func rememberedChoices(for file: UploadForm.File) async throws -> ReadChoices {
        let mappings = try await store.columnMappings(of: visitor.account)
        guard !mappings.isEmpty else { return ReadChoices() }
        let outline = try await jobs.reader.outline(at: file.path, for: visitor.account)
        return outline?.signature.flatMap { mappings[$0] } ?? ReadChoices()
    }
}

extension Visitor {
    /// Whether the user's files serve the account's clients unless the user says otherwise.
    var uploadsForClients: Bool { !isClient && ownKind == .aggregator }
}
