import Foundation
import GRDB
package import Localization

/// Recognises errors that come from a full disk.
package enum FullDisk {
    package static let phrase = Phrase(
        "The disk of this portal is full. Tell its operator, and try again later.")

    package static func isCause(of error: any Error) -> Bool {
        if let error = error as? DatabaseError { return error.resultCode == .SQLITE_FULL }
        let codes = [ENOSPC, EDQUOT]
        if let error = error as? POSIXError { return codes.contains(error.code.rawValue) }
        guard let error = error as? CocoaError else { return false }
        return error.code == .fileWriteOutOfSpace
            || error.underlying.map { isCause(of: $0) } ?? false
    }
}
