import FormData
import Foundation
import Hummingbird
import PortalCore
import PortalImports
import Primitives

/// The body of a request: JSON, a form, or a multipart form with files.
struct PlatformBody: Sendable {
    /// Enough for the most readings of a request, however they are indented.
    static let byteLimit: Int = 2 * 1_024 * 1_024
    private static let partLimit: Int = 200
    /// The parts of a multipart form that hold the JSON.
    private static let jsonParts: [String] = ["deviceToRegister", "deviceToUpdate"]

    private(set) var json: PlatformJSON = [:]
    /// The names of attached files that were discarded.
    private(set) var ignoredFiles: [String] = []
    private(set) var upload: (path: String, name: String)?

    /// - Parameter path: the destination of the part `file`; nil to discard all files.
    init(_ request: Request, limit: Int = byteLimit, uploadTo path: String? = nil) async throws {
        let type: String = request.headers[.contentType] ?? ""
        if let reader = MultipartReader(type: type) {
            try await read(request, reader, limit: limit, uploadTo: path)
        } else {
            let text: String = String(buffer: try await request.body.collect(upTo: limit))
            // curl labels JSON as a form unless told otherwise.
            if type.lowercased().contains("urlencoded"), !text.hasPrefix("{") {
                json = .object(
                    FormValues(encoded: text).filled.reduce(into: [:]) {
                        $0[$1.name] = .string($1.value)
                    })
            } else if !text.isEmpty {
                json = try Self.object(text)
            }
        }
        for part in Self.jsonParts.compactMap({ json.members[$0] }) {
            json = json.adding(
                part.members.isEmpty ? try Self.object(part.cell).members : part.members)
        }
    }

    private static func object(_ text: String) throws -> PlatformJSON {
        guard let json = try? JSONDecoder().decode(PlatformJSON.self, from: Data(text.utf8)),
            case .object = json
        else { throw PlatformError(.badRequest, "The body is not a JSON object.") }
        return json
    }

    private mutating func read(
        _ request: Request, _ reader: MultipartReader, limit: Int, uploadTo path: String?
    )
        async throws
    {
        var reader: MultipartReader = reader
        var texts: [String: [UInt8]] = [:]
        var field: String?
        var file: FileHandle?
        var parts: Int = 0
        var received: Int = 0
        var fileBytes: Int = 0
        for try await buffer in request.body {
            received += buffer.readableBytes
            for piece in try reader.take(buffer.readableBytesView) {
                switch piece {
                case .part(let name, let fileName):
                    parts += 1
                    if name == "file", let path {
                        guard upload == nil else {
                            throw PlatformError(.badRequest, "Send one file.")
                        }
                        file = try UploadFiles.create(path)
                        upload = (path, fileName?.singleLine ?? "API")
                    } else if let fileName, !Self.jsonParts.contains(name) {
                        ignoredFiles.append(fileName)
                    } else {
                        field = name
                        texts[name] = []
                    }
                case .bytes(let bytes):
                    try file?.write(contentsOf: bytes)
                    if let field { texts[field]? += bytes } else { fileBytes += bytes.count }
                case .end:
                    field = nil
                    file = nil
                }
            }
            guard parts <= Self.partLimit, received - fileBytes <= limit,
                fileBytes <= UploadFiles.byteLimit
            else {
                throw PlatformError(
                    .contentTooLarge,
                    "A form takes \(Self.partLimit) parts, \(limit) bytes of text "
                        + "and 100 MB of files."
                )
            }
        }
        try reader.finish()
        json = .object(texts.mapValues { .string(String(decoding: $0, as: UTF8.self)) })
    }
}
