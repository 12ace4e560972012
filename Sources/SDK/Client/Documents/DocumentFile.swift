import Foundation
import Ledger
package import Localization
package import Primitives

/// A file that a user attaches to a document.
package struct DocumentFile: Sendable {
    private static let nameLength: Int = 120

    package let name: String
    package let bytes: [UInt8]
    package var slot: FileSlot?
    /// The one device that it is about. A document stores that in place of the slot.
    package var device: DeviceID?

    /// Keeps the end of a long name, which has the extension.
    package init(name: String, bytes: [UInt8], slot: FileSlot? = nil) {
        let base: Substring = name.split { $0 == "/" || $0 == "\\" }.last ?? "file"
        self.name = String(String.UnicodeScalarView(base.unicodeScalars.suffix(Self.nameLength)))
        self.bytes = bytes
        self.slot = slot
    }

    /// As a document holds it.
    package var attached: DocumentDraft.File {
        let hash: Digest = .sha256(bytes)
        return (.init(name: name, slot: storedSlot, size: bytes.count, hash: hash), bytes)
    }

    var storedSlot: String {
        if let device { return device.description }
        return slot?.rawValue ?? ""
    }

    /// The format by the first bytes. Nothing else of a private file is ever parsed.
    package static func format(of bytes: [UInt8]) -> String? {
        if bytes.starts(with: [0xFF, 0xD8, 0xFF]) { return "JPEG" }
        let marks: [(offset: Int, text: String, name: String)] = [
            (1, "PNG", "PNG"), (0, "GIF8", "GIF"), (8, "WEBP", "WebP"), (4, "ftypavif", "AVIF"),
            (4, "ftyphe", "HEIC"), (4, "ftypmif1", "HEIC"), (0, "II*", "TIFF"),
            (0, "MM\0*", "TIFF"),
        ]
        let start: String = String(decoding: bytes.prefix(1_024), as: UTF8.self)
        return marks.first { bytes.dropFirst($0.offset).starts(with: $0.text.utf8) }?.name
            ?? (start.contains("%PDF-") ? "PDF" : start.contains("<svg") ? "SVG" : nil)
    }

    /// A name that is safe in a header and in a directory. Its extension follows the contents,
    /// since another member's program may have named the file.
    package var safeName: String {
        let stem: Substring = name[..<(name.lastIndex(of: ".") ?? name.endIndex)]
        let plain: [Character] = stem.folding(options: .diacriticInsensitive, locale: nil).map {
            $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") ? $0 : "_"
        }
        let endings: [String?: String] = ["PDF": "pdf", "JPEG": "jpg", "PNG": "png"]
        return
            "\(plain.isEmpty ? "file" : String(plain)).\(endings[Self.format(of: bytes)] ?? "txt")"
    }

    package func refusal(_ problem: Phrase) -> ClientFailure {
        .refused(Phrase("{file}: {problem}", ["file": PhraseValue.user(name), "problem": problem]))
    }

    /// - Throws: a refusal unless these may be the private files of one document.
    package static func check(_ files: [DocumentFile]) throws {
        guard files.count <= Document.privateFiles.count else {
            throw ClientFailure.refused(Phrase("Attach at most 20 files."))
        }
        for file in files where file.slot != .enclosure {
            guard file.bytes.count <= Document.privateFiles.bytes else {
                throw file.refusal(Phrase("A file may have at most 10 MB."))
            }
            guard ["PDF", "JPEG", "PNG"].contains(format(of: file.bytes)) else {
                throw file.refusal(Phrase("Only PDF, JPEG and PNG files can be attached."))
            }
        }
    }
}

/// The purpose of a file. The raw values are stored in documents.
package enum FileSlot: String, CaseIterable, Sendable {
    case ownership, commissioning, metering, diagram, photos, registry
    /// The documents of a disputed sale.
    case enclosure

    package static let devicePapers: [FileSlot] = allCases.filter { $0 != .enclosure }

    package var phrase: Phrase {
        switch self {
        case .ownership: Phrase("Proof of ownership")
        case .commissioning: Phrase("Commissioning report")
        case .metering: Phrase("Metering evidence")
        case .diagram: Phrase("Single-line diagram")
        case .photos: Phrase("Photos")
        case .registry: Phrase("Forms for the I-REC registry")
        case .enclosure: Phrase("Enclosed documents")
        }
    }
}
