import Client
import Foundation
import HTTPTypes
import Hummingbird
import Ledger
import Markup
import NIOCore
import Primitives

/// Where files of readings are handed in, and what became of earlier ones.
struct ReadingsPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// A reading that somebody types in: it goes the way of a file with one row.
    func take(_ values: FormValues) async throws -> PortalAnswer {
        let one = OneReading(values)
        guard let table = one.table else { return try await page(one: one) }
        let id = try await routes.store.upload(
            "\(values["device"]), \(values["from"])", .reads, size: table.utf8.count,
            for: visitor.account, visitor.key.publicKey, ReadChoices(), at: Entrance.now)
        try KeyFile.writePrivately(Array(table.utf8), to: routes.jobs.file(id))
        return .redirect("/my/jobs/\(id)")
    }

    func page(
        problem: String? = nil, one: OneReading = OneReading(FormValues())
    ) async throws -> PortalAnswer {
        let jobs = try await routes.store.jobs(of: visitor.account).filter { $0.kind != .devices }
        let names = try await routes.store.suggestions(for: visitor.account)
        let form: HTML =
            visitor.roles.contains(.metering)
            ? """
            <section><h2>Send readings</h2>
            <p>Take the file as your portal, logger or spreadsheet saves it: CSV, .xlsx, .gz or \
            .zip. You see a preview first; nothing is recorded until you confirm.</p>
            \(HTML.form(
                "/my/upload", "Preview", files: true,
                HTML.hidden("kind", "reads")
                    + HTML.field(.init("file", "File", .input("file"), problem: problem))
                    + HTML.field(
                        .init(
                            "device", "Your name for the device",
                            hint: "Only where the file names none.", isRequired: false,
                            suggestions: names))))
            \(HTML.folded(
                "Type one in", isOpen: !one.problems.isEmpty,
                HTML.form("/my/readings", "Preview", one.fields(names))))</section>

            """
            : "<p>Your key may not send readings. An administrator can change that.</p>\n"
        return .page(
            PortalPage(
                title: "Readings", heading: "Readings",
                body: """
                    \(form)\
                    \(jobs.isEmpty ? .empty : HTML.section("Earlier files", JobPage.list(jobs)))
                    """,
                status: problem == nil && one.problems.isEmpty ? .ok : .unprocessableContent,
                place: "/my/readings"))
    }
}

/// A file on its way from a browser to the disk, a piece at a time.
struct Upload: VisitorPage {
    static let byteLimit = 100 * 1_024 * 1_024

    let routes: PortalRoutes
    let visitor: Visitor

    func take(_ request: Request) async throws -> PortalAnswer {
        do {
            return try await Upload.receive(request, in: routes.jobs.folder, keep)
        } catch is MultipartReader.Problem {
            return .problem(
                "The file did not arrive",
                "<p>It is larger than 100 MB, or was cut off. As a .zip it may fit.</p>",
                .contentTooLarge)
        }
    }

    private func keep(_ values: FormValues, _ file: File?) async throws -> PortalAnswer {
        try FormOwner.check(values, visitor, to: .file)
        let evidence = UInt64(decimal: values["evidence"]).map { LogIndex($0) }
        guard let file, file.size > 0 else {
            let problem = file == nil ? "Choose a file first." : "This file is empty."
            guard let evidence else {
                return try await ReadingsPage(routes, visitor).page(problem: problem)
            }
            return try await AttestationsPage(routes, visitor)
                .page(of: "\(evidence.rawValue)", problem: problem)
        }
        let kind: Job.Kind =
            evidence != nil ? .comparison : values["kind"] == "devices" ? .devices : .reads
        let id = try await routes.store.upload(
            String(file.name.prefix(200)), kind, size: file.size, for: visitor.account,
            visitor.key.publicKey, ReadChoices(device: values.filled("device")),
            evidence: evidence, at: Entrance.now)
        try FileManager.default.moveItem(atPath: file.path, toPath: routes.jobs.file(id))
        return .redirect("/my/jobs/\(id)")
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
        let path = folder + "/upload-" + Seal.random(16).hex
        defer { try? FileManager.default.removeItem(atPath: path) }
        var values = FormValues()
        guard var reader = MultipartReader(type: request.headers[.contentType] ?? "") else {
            throw MultipartReader.Problem.malformed
        }
        _ = FileManager.default.createFile(
            atPath: path, contents: nil, attributes: [.posixPermissions: 0o600])
        let handle = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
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
