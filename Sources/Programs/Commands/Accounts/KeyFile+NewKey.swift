import ArgumentParser
import Client
import Foundation
import Primitives

extension KeyFile {
    /// A public key in place of a new key's path would silently create a file of that name, and
    /// give the account a key that its owner does not have.
    static func refusePublicKey(_ path: String, option: String) throws {
        if [UInt8](hex: path)?.count == 32, !FileManager.default.fileExists(atPath: path) {
            throw ValidationError(
                "\(option): this is a public key. Give a key file, since the new key signs too. "
                    + "For a key on another machine, see “drec account request”")
        }
    }
}
