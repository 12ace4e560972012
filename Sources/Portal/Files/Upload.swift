import Client
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import Ledger
import Localization
import Markup
import NIOCore
import Primitives
import Wire

/// A file on its way from a browser to the disk, a piece at a time.
struct Upload: VisitorPage {
    static let byteLimit = 100 * 1_024 * 1_024
    /// The form's `kind` of a file that is compared with all waiting readings.
    static let comparisonKind = "comparison"

    static var forbidden: PortalAnswer {
        .page(
            .problem(
                Phrase("Your role does not allow this file"),
                tr("Ask an administrator of your account."), .forbidden))
    }

    let routes: PortalRoutes
    let visitor: Visitor

    func take(_ request: Request) async throws -> PortalAnswer {
        do {
            return try await Upload.receive(request, in: routes.context.folder, keep)
        } catch is MultipartReader.Problem {
            return .page(
                .problem(
                    Phrase("The file did not arrive"),
                    tr("It is larger than 100 MB, or was cut off. As a .zip it may fit."),
                    .contentTooLarge))
        }
    }

    private func keep(_ values: FormValues, _ file: File?) async throws -> PortalAnswer {
        try FormOwner.check(values, visitor, to: .file)
        let evidence = UInt64(decimal: values["evidence"]).map { LogIndex($0) }
        guard let file, file.size > 0 else {
            let problem =
                (file == nil ? Phrase("Choose a file first.") : Phrase("This file is empty."))
                .localized
            if values["kind"] == Upload.comparisonKind {
                return try await AttestationsPage(routes, visitor).list(values, problem: problem)
            }
            guard let evidence else {
                return try await ReadingsPage(routes, visitor).page(problems: ["file": problem])
            }
            return try await AttestationsPage(routes, visitor)
                .page(of: "\(evidence.rawValue)", problem: problem)
        }
        let kind: Job.Kind =
            evidence != nil || values["kind"] == Upload.comparisonKind
            ? .comparison : values["kind"] == "devices" ? .devices : .reads
        guard !visitor.roles.isDisjoint(with: kind.roles) else { return Upload.forbidden }
        var choices = kind == .reads ? try await rememberedChoices(for: file) : ReadChoices()
        choices.device = values.filled("device")
        choices.servesClients = visitor.uploadsForClients && kind != .comparison ? true : nil
        let id = try await routes.jobs.add(
            file.path, named: String(file.name.prefix(200)), kind, for: visitor.account,
            visitor.key.publicKey, choices, evidence: evidence)
        return .redirect(
            PageURL.make("/my/jobs/\(id)", [(OwnerFilter.name, values.filled(OwnerFilter.name))]))
    }

    private func rememberedChoices(for file: File) async throws -> ReadChoices {
        let mappings = try await routes.store.columnMappings(of: visitor.account)
        guard !mappings.isEmpty else { return ReadChoices() }
        let outline = try await routes.jobs.reader.outline(at: file.path, for: visitor.account)
        return outline?.signature.flatMap { mappings[$0] } ?? ReadChoices()
    }

    /// A file of a form, where it lies until the form is answered.
    struct File {
        let path: String
        let name: String
        var size = 0
    }

    /// Takes a form with one file; `answer` gets nil where none was chosen.
    ///
    /// - Throws: ``MultipartReader/Problem`` where it did not arrive whole.
    static func receive(
        _ request: Request, in folder: String,
        _ answer: (FormValues, File?) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        let path = UploadFiles(folder: folder).temporary()
        defer { try? FileManager.default.removeItem(atPath: path) }
        var values = FormValues()
        guard var reader = MultipartReader(type: request.headers[.contentType] ?? "") else {
            throw MultipartReader.Problem.malformed
        }
        let handle = try UploadFiles.create(path)
        defer { try? handle.close() }
        var field: (name: String, file: String?, text: [UInt8]) = ("", nil, [])
        var file: File?
        // Of all parts together, counted as in a form without a file.
        var textBytes = 0
        for try await buffer in request.body {
            for piece in try reader.take(buffer.readableBytesView) {
                switch piece {
                case .part(let name, let chosen):
                    field = (name, chosen, [])
                    textBytes += name.utf8.count + 1
                    guard let chosen, !chosen.isEmpty else { break }
                    guard file == nil else { throw MultipartReader.Problem.malformed }
                    file = File(path: path, name: chosen)
                case .bytes(let bytes) where field.file != nil:
                    // Where no file was chosen, a browser sends no name and no bytes.
                    guard field.file != "" else { throw MultipartReader.Problem.malformed }
                    file?.size += bytes.count
                    try handle.write(contentsOf: bytes)
                case .bytes(let bytes):
                    field.text += bytes
                    textBytes += bytes.count
                case .end:
                    if field.file == nil {
                        values.add(String(decoding: field.text, as: UTF8.self), as: field.name)
                    }
                }
                guard file?.size ?? 0 <= Upload.byteLimit, textBytes <= FormValues.byteLimit else {
                    throw MultipartReader.Problem.tooLarge
                }
            }
        }
        try reader.finish()
        return try await answer(values, file)
    }
}

extension Visitor {
    /// Whether the user's files serve the account's clients unless the user says otherwise.
    var uploadsForClients: Bool { !isClient && ownKind == .aggregator }
}
