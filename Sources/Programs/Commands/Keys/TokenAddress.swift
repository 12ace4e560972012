import CP11Kit
import Client
import Foundation

/// A PKCS#11 URI (RFC 7512) that names a key on a hardware token.
///
/// No message repeats the URI, since somebody may have put a PIN into it.
final class TokenAddress {
    static let scheme: String = "pkcs11:"

    let modulePath: String
    /// The key's label.
    let object: String
    /// A file with the PIN.
    let pinSource: String?
    private let uri: OpaquePointer

    static func isOne(_ text: String) -> Bool { text.lowercased().hasPrefix(scheme) }

    init(_ text: String) throws {
        guard let parsed = p11_kit_uri_new() else { throw ClientFailure.failed("out of memory") }
        do {
            guard p11_kit_uri_parse(text, P11_KIT_URI_FOR_ANY, parsed) == P11_KIT_URI_OK.rawValue,
                p11_kit_uri_any_unrecognized(parsed) == 0,
                let module = p11_kit_uri_get_module_path(parsed),
                let label = p11_kit_uri_get_attribute(parsed, CKA_LABEL)?.pointee,
                label.ulValueLen > 0
            else {
                throw ClientFailure.failed(
                    "name a token's key as 'pkcs11:token=NAME;object=NAME?module-path=FILE'")
            }
            guard p11_kit_uri_get_pin_value(parsed) == nil else {
                throw ClientFailure.failed(
                    "other users can see pin-value: put the PIN into a file, and give pin-source")
            }
            modulePath = String(cString: module)
            object = String(
                decoding: UnsafeRawBufferPointer(start: label.pValue, count: Int(label.ulValueLen)),
                as: UTF8.self)
            pinSource = p11_kit_uri_get_pin_source(parsed).map {
                String(String(cString: $0).trimmingPrefix("file:"))
            }
            uri = parsed
        } catch {
            p11_kit_uri_free(parsed)
            throw error
        }
    }

    deinit { p11_kit_uri_free(uri) }

    func matches(_ token: CK_TOKEN_INFO) -> Bool {
        var token: CK_TOKEN_INFO = token
        return p11_kit_uri_match_token_info(uri, &token) != 0
    }

    /// From `pin-source`, or else from the terminal without an echo.
    func pin() throws -> [UInt8] {
        if let pinSource {
            // The path stays out of the message, in case it is the PIN itself.
            guard let bytes = try? KeyFile.readFile(pinSource, limit: 1_024) else {
                throw ClientFailure.failed("the file that pin-source names cannot be read")
            }
            return Array(bytes.prefix { $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\r") })
        }
        guard isatty(STDIN_FILENO) == 1, let typed = getpass("PIN for the key \(object): ") else {
            throw ClientFailure.failed(
                "the token needs its PIN: use a terminal, or add &pin-source=FILE to the URI")
        }
        defer { explicit_bzero(typed, strlen(typed)) }
        return Array(String(cString: typed).utf8)
    }
}
