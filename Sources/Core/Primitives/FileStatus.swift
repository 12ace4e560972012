import Foundation

/// What stands at a path, behind links.
package struct FileStatus: Sendable {
    /// What a path leads to.
    package enum Kind: Sendable {
        case file, directory, pipe, other
    }

    package let kind: Kind
    /// Whether somebody besides the owner may do anything with it.
    package let isOpenToOthers: Bool

    /// Nil where there is nothing.
    package init?(path: String) {
        var status = stat()
        guard stat(path, &status) == 0 else { return nil }
        switch status.st_mode & S_IFMT {
        case S_IFREG: kind = .file
        case S_IFDIR: kind = .directory
        case S_IFIFO: kind = .pipe
        default: kind = .other
        }
        isOpenToOthers = status.st_mode & 0o077 != 0
    }
}
