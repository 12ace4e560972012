package import Client
import HTTPTypes
package import Hummingbird
package import Localization
import NIOCore
import PortalCore
import Primitives

/// A form whose photos or papers are held in memory while it is handled.
package struct FileForm: Sendable {
    /// Twelve photos or twenty papers of the largest size.
    static let byteLimit: Int = 250_000_000
    private static let textLimit: Int = 256 * 1_024
    private static let partLimit: Int = 200

    package var values: FormValues = FormValues()
    /// A file beyond every limit is cut one byte after it, so that its check names the limit.
    package var files: [DocumentFile] = []
    /// The field of each file.
    private(set) var fileFields: [String] = []
    package var isMultipart: Bool = false
    private var part: (name: String, file: String?, bytes: [UInt8]) = ("", nil, [])
    private var partCount: Int = 0

    package init() {}

    /// Also reads a form without files.
    package static func receive<Value>(
        _ request: Request, limit: Int = byteLimit, _ handle: (FileForm) async throws -> Value
    ) async throws -> Value {
        var form: FileForm = FileForm()
        guard var reader = MultipartReader(type: request.headers[.contentType] ?? "") else {
            form.values = try await FormValues(request)
            return try await handle(form)
        }
        form.isMultipart = true
        var received: Int = 0
        do {
            for try await buffer in request.body {
                received += buffer.readableBytes
                guard received <= limit else { throw MultipartReader.Problem.tooLarge }
                for piece in try reader.take(buffer.readableBytesView) { try form.take(piece) }
            }
            try reader.finish()
        } catch is MultipartReader.Problem {
            throw Rejected(limit: limit)
        }
        return try await handle(form)
    }

    private mutating func take(_ piece: MultipartReader.Piece) throws {
        switch piece {
        case .part(let name, let file):
            part = (name, file, [])
            partCount += 1
        case .bytes(let bytes):
            part.bytes += bytes.prefix(PhotoEncoder.byteLimit + 1 - part.bytes.count)
        case .end:
            guard partCount <= Self.partLimit,
                part.file != nil || part.bytes.count <= Self.textLimit
            else {
                throw MultipartReader.Problem.tooLarge
            }
            guard let name = part.file else {
                return values.add(String(decoding: part.bytes, as: UTF8.self), as: part.name)
            }
            // Browsers send an empty part for a field without a file.
            guard !name.isEmpty || !part.bytes.isEmpty else { return }
            let slot: FileSlot? = FileSlot.devicePapers.first { $0.rawValue == part.name }
            fileFields.append(part.name)
            var file: DocumentFile = .init(name: name.singleLine, bytes: part.bytes, slot: slot)
            file.device = DeviceID(argument: part.name)
            files.append(file)
        }
    }

    /// The request was cut off, or is too large.
    package struct Rejected: Error {
        package let limit: Int

        package init(limit: Int) { self.limit = limit }

        package var phrase: Phrase {
            Phrase(
                "The form was incomplete, or larger than {limit} MB. Go back and send fewer files.",
                ["limit": limit / 1_000_000])
        }
    }
}
