import CP11Kit
import Client
import Foundation
import Primitives

/// A PKCS#11 URI (RFC 7512) that names a key on a hardware token.
///
/// No message repeats the URI, since somebody may have put a PIN into it.
final class TokenAddress {
    static let scheme: String = "pkcs11:"

    let modulePath: String
    let label: [UInt8]?
    let id: [UInt8]?
    /// The key's name in messages.
    var object: String {
        label.map { String(decoding: $0, as: UTF8.self) } ?? "with id \(id?.hex ?? "")"
    }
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
                [CKA_LABEL, CKA_ID].contains(where: { Self.attribute($0, of: parsed) != nil })
            else {
                throw ClientFailure.failed(
                    "name a token's key as 'pkcs11:token=NAME;object=NAME?module-path=FILE'")
            }
            guard p11_kit_uri_get_pin_value(parsed) == nil else {
                throw ClientFailure.failed(
                    "other users can see pin-value: put the PIN into a file, and give pin-source")
            }
            modulePath = String(cString: module)
            label = Self.attribute(CKA_LABEL, of: parsed)
            id = Self.attribute(CKA_ID, of: parsed)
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

    private static func attribute(_ type: CK_ATTRIBUTE_TYPE, of uri: OpaquePointer) -> [UInt8]? {
        guard let value = p11_kit_uri_get_attribute(uri, type)?.pointee, value.ulValueLen > 0 else {
            return nil
        }
        return Array(UnsafeRawBufferPointer(start: value.pValue, count: Int(value.ulValueLen)))
    }

    /// Whether a slot has an initialised token that fits every attribute of the URI.
    func matches(_ slot: CK_SLOT_ID, of module: CK_FUNCTION_LIST) -> Bool {
        var library: CK_INFO = .init()
        var reader: CK_SLOT_INFO = .init()
        var token: CK_TOKEN_INFO = .init()
        guard module.C_GetInfo(&library) == CKR_OK, module.C_GetSlotInfo(slot, &reader) == CKR_OK,
            module.C_GetTokenInfo(slot, &token) == CKR_OK, token.flags & CKF_TOKEN_INITIALIZED != 0,
            [slot, .max].contains(p11_kit_uri_get_slot_id(uri))
        else { return false }
        return p11_kit_uri_match_module_info(uri, &library) != 0
            && p11_kit_uri_match_slot_info(uri, &reader) != 0
            && p11_kit_uri_match_token_info(uri, &token) != 0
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
