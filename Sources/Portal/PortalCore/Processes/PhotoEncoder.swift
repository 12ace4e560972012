import CPhotos
package import Client
import FairShares
import Foundation
import Ledger
import Localization
import Primitives
import Subprocess
import SystemPackage

/// Re-encodes photos in a child process, which removes their metadata and contains a decoder's
/// faults.
package enum PhotoEncoder {
    /// The child's first argument; the second is the longest side in pixels.
    package static let argument: String = "--encode-photo"
    package static let memoryBytes: UInt64 = 512 * 1_024 * 1_024
    package static let processorSeconds: UInt64 = 10
    package static let byteLimit: Int = 20_000_000

    private static let oneChild: AsyncLock = AsyncLock()
    /// Each consumer has one photo in the queue for the child, so all take turns.
    private static let oneEach: TurnQueue<Consumer?> = TurnQueue(width: 1)

    /// The photo as a page stores it. Its name is dropped, as it may be personal too.
    ///
    /// - Throws: a refusal that names the file and its format or the limit.
    package static func prepare(_ file: DocumentFile) async throws -> DocumentFile {
        do {
            return DocumentFile(name: "photo.jpg", bytes: try await encode(file.bytes))
        } catch ClientFailure.refused(let reason) {
            throw file.refusal(reason.phrase)
        }
    }

    package static func encode(_ photo: [UInt8], isSmall: Bool = false) async throws -> [UInt8] {
        guard photo.count <= byteLimit else {
            throw ClientFailure.refused(Phrase("A photo may have at most 20 MB."))
        }
        let format: String? = DocumentFile.format(of: photo)
        guard format == "JPEG" else {
            throw ClientFailure.refused(
                format.map { Phrase("Its format is {format}. Save it as JPEG.", ["format": $0]) }
                    ?? Phrase("This is not a JPEG photo."))
        }
        let result = try await oneEach.run(Consumer.current) {
            try await oneChild.run {
                try await Subprocess.run(
                    .path("/proc/self/exe"), arguments: [argument, isSmall ? "720" : "1600"],
                    environment: .inherit.updating(["SWIFT_BACKTRACE": "enable=no"]),
                    input: ChildInput(bytes: photo),
                    output: .bytes(limit: Document.photos.bytes + 1),
                    error: .discarded)
            }
        }
        switch result.terminationStatus {
        case .exited(0): return result.standardOutput
        case .exited(Int32(DREC_PHOTO_TOO_MANY_PIXELS)):
            throw ClientFailure.refused(Phrase("A photo may have at most 65 megapixels."))
        case .signaled(SIGTERM), .signaled(SIGINT), .signaled(SIGKILL):
            throw ClientFailure.failed("the photo's encoder was stopped")
        default:
            throw ClientFailure.refused(
                Phrase("The photo is damaged, incomplete or in CMYK colours. Save it again."))
        }
    }

    /// The child's work, from standard input to standard output.
    ///
    /// - Returns: its exit status.
    package static func runChild(side: Int32) throws -> Int32 {
        let photo: [UInt8] = Array(try FileHandle.standardInput.readToEnd() ?? Data())
        var size: Int = Document.photos.bytes
        var output: [UInt8] = Array(repeating: 0, count: size)
        let status: Int32 = drec_photo_reencode(photo, photo.count, side, &output, &size)
        if status == 0 { try FileHandle.standardOutput.write(contentsOf: output.prefix(size)) }
        return status
    }
}
