import Foundation
import HTTPTypes
package import Hummingbird
import NIOCore
import PortalImports

/// A form with one large file, which goes to the disk a chunk at a time.
package enum UploadForm {
    /// A file of a form, where it lies until the form is answered.
    package struct File {
        package let path: String
        package let name: String
        package var size = 0
    }

    /// Takes a form with one file; `answer` gets nil where none was chosen.
    ///
    /// - Throws: ``MultipartReader/Problem`` where it did not arrive whole.
    package static func receive<Value>(
        _ request: Request, in folder: String,
        _ answer: (FormValues, File?) async throws -> Value
    ) async throws -> Value {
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
                guard file?.size ?? 0 <= UploadFiles.byteLimit, textBytes <= FormValues.byteLimit
                else {
                    throw MultipartReader.Problem.tooLarge
                }
            }
        }
        try reader.finish()
        return try await answer(values, file)
    }
}
