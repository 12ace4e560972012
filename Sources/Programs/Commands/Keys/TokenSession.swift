import CP11Kit
import Client
import Foundation

/// A session with the hardware token that a URI names. It lasts until the program ends.
final class TokenSession {
    private typealias Attribute = (type: CK_ATTRIBUTE_TYPE, value: [UInt8])

    /// Ed25519 in DER: its object identifier (RFC 8410), and its name, which Yubico's modules need.
    private static let curves: [[UInt8]] = [
        [0x06, 0x03, 0x2B, 0x65, 0x70], [0x13, 0x0C] + "edwards25519".utf8,
    ]

    private let address: TokenAddress
    private let module: CK_FUNCTION_LIST
    private var handle: CK_SESSION_HANDLE = 0
    private var isLoggedIn: Bool = false

    init(_ address: TokenAddress, mayWrite: Bool) throws {
        self.address = address
        p11_kit_be_quiet()
        guard FileManager.default.fileExists(atPath: address.modulePath),
            let loaded = p11_kit_module_load(URL(filePath: address.modulePath).path, 0)
        else {
            throw ClientFailure.failed("\(address.modulePath) is missing, or no PKCS#11 module")
        }
        module = loaded.pointee
        try check(p11_kit_module_initialize(loaded), or: CKR_CRYPTOKI_ALREADY_INITIALIZED)
        let flags: CK_FLAGS = CKF_SERIAL_SESSION | (mayWrite ? CKF_RW_SESSION : 0)
        var opened: CK_SESSION_HANDLE = 0
        try check(module.C_OpenSession(try slot(), flags, nil, nil, &opened))
        handle = opened
    }

    /// The 32 bytes of the public key; nil if the token has no key of that label.
    func publicKey() throws -> [UInt8]? {
        // A YubiHSM shows no key before the login.
        if try find(CKO_PUBLIC_KEY, named) == nil { try logIn() }
        guard let object = try half(CKO_PUBLIC_KEY, pairedWith: CKO_PRIVATE_KEY) else { return nil }
        let point: [UInt8] = try value(CKA_EC_POINT, of: object)
        let length: Int = point.count
        // Tokens give the point either bare or as a DER octet string.
        guard length == 32 || length == 34 && point.starts(with: [0x04, 0x20]) else {
            throw ClientFailure.failed("the token's key \(address.object) is not an Ed25519 key")
        }
        return Array(point[length - 32..<length])
    }

    /// Makes a key whose private half never leaves the token.
    func generate() throws {
        try logIn()
        var shared: [Attribute] = named + [(CKA_TOKEN, [1])]
        if address.id == nil { shared.append((CKA_ID, try unusedID())) }
        var status: CK_RV = generate(shared, curve: Self.curves[0])
        if status != CKR_OK { status = generate(shared, curve: Self.curves[1]) }
        try check(status)
    }

    /// A YubiHSM's ids have two bytes.
    private func unusedID() throws -> [UInt8] {
        while true {
            let id: [UInt8] = [.random(in: 1...254), .random(in: 1...254)]
            if try find(CKO_PRIVATE_KEY, [(CKA_ID, id)]) == nil { return id }
        }
    }

    private func generate(_ shared: [Attribute], curve: [UInt8]) -> CK_RV {
        let open: [Attribute] = [
            (CKA_EC_PARAMS, curve), (CKA_VERIFY, [1]), (CKA_PRIVATE, [0]),
        ]
        let secret: [Attribute] = [
            (CKA_SIGN, [1]), (CKA_PRIVATE, [1]), (CKA_SENSITIVE, [1]), (CKA_EXTRACTABLE, [0]),
        ]
        var mechanism: CK_MECHANISM = CK_MECHANISM(
            mechanism: CKM_EC_EDWARDS_KEY_PAIR_GEN, pParameter: nil, ulParameterLen: 0)
        var publicHalf: CK_OBJECT_HANDLE = 0
        var privateHalf: CK_OBJECT_HANDLE = 0
        return Self.withTemplate(shared + open) { first, firstCount in
            Self.withTemplate(shared + secret) { second, secondCount in
                module.C_GenerateKeyPair(
                    handle, &mechanism, first, firstCount, second, secondCount, &publicHalf,
                    &privateHalf)
            }
        }
    }

    func sign(_ message: [UInt8]) throws -> [UInt8] {
        try logIn()
        guard let key = try half(CKO_PRIVATE_KEY, pairedWith: CKO_PUBLIC_KEY) else {
            throw ClientFailure.failed("the token has no private key \(address.object)")
        }
        var mechanism: CK_MECHANISM = CK_MECHANISM(
            mechanism: CKM_EDDSA, pParameter: nil, ulParameterLen: 0)
        try check(module.C_SignInit(handle, &mechanism, key))
        var message: [UInt8] = message
        var signature: [UInt8] = Array(repeating: 0, count: 64)
        var length: UInt = UInt(signature.count)
        try check(module.C_Sign(handle, &message, UInt(message.count), &signature, &length))
        return signature
    }

    private func slot() throws -> CK_SLOT_ID {
        var count: UInt = 0
        try check(module.C_GetSlotList(1, nil, &count))
        var slots: [CK_SLOT_ID] = Array(repeating: 0, count: Int(count))
        if count > 0 { try check(module.C_GetSlotList(1, &slots, &count)) }
        let found: [CK_SLOT_ID] = slots.prefix(Int(count)).filter {
            address.matches($0, of: module)
        }
        guard found.count == 1 else {
            throw ClientFailure.failed(
                found.isEmpty
                    ? "the token is not plugged in, or has another name"
                    : "several tokens match: add token=NAME or serial=NUMBER to the URI")
        }
        return found[0]
    }

    private func logIn() throws {
        guard !isLoggedIn else { return }
        var pin: [UInt8] = try address.pin()
        try check(
            module.C_Login(handle, CKU_USER, &pin, UInt(pin.count)), or: CKR_USER_ALREADY_LOGGED_IN)
        isLoggedIn = true
    }

    /// The attributes by which the URI names the key.
    private var named: [Attribute] {
        [(CKA_LABEL, address.label), (CKA_ID, address.id)].compactMap { type, value in
            value.map { (type, $0) }
        }
    }

    /// On a PIV card the two halves of a key have different labels, and share only their id.
    private func half(_ kind: CK_OBJECT_CLASS, pairedWith other: CK_OBJECT_CLASS) throws
        -> CK_OBJECT_HANDLE?
    {
        if let found = try find(kind, named) { return found }
        guard let partner = try find(other, named) else { return nil }
        return try find(kind, [(CKA_ID, value(CKA_ID, of: partner))])
    }

    private func value(_ type: CK_ATTRIBUTE_TYPE, of object: CK_OBJECT_HANDLE) throws -> [UInt8] {
        try [UInt8](unsafeUninitializedCapacity: 256) { buffer, count in
            var wanted: CK_ATTRIBUTE = .init(
                type: type, pValue: buffer.baseAddress, ulValueLen: 256)
            try check(module.C_GetAttributeValue(handle, object, &wanted, 1))
            count = Int(min(wanted.ulValueLen, 256))
        }
    }

    private func find(_ kind: CK_OBJECT_CLASS, _ attributes: [Attribute]) throws
        -> CK_OBJECT_HANDLE?
    {
        let template: [Attribute] =
            [(CKA_CLASS, withUnsafeBytes(of: kind) { Array($0) })] + attributes
        try check(Self.withTemplate(template) { module.C_FindObjectsInit(handle, $0, $1) })
        defer { _ = module.C_FindObjectsFinal(handle) }
        var objects: [CK_OBJECT_HANDLE] = [0, 0]
        var count: UInt = 0
        try check(module.C_FindObjects(handle, &objects, 2, &count))
        guard count < 2 else {
            throw ClientFailure.failed("the token has several keys named \(address.object)")
        }
        return count == 0 ? nil : objects[0]
    }

    private func check(_ status: CK_RV, or harmless: CK_RV = CKR_OK) throws {
        switch status {
        case CKR_OK, harmless: return
        case CKR_PIN_INCORRECT, CKR_PIN_LEN_RANGE, CKR_PIN_INVALID:
            throw ClientFailure.failed("the PIN is wrong; a token locks itself after a few tries")
        case CKR_DEVICE_REMOVED, CKR_TOKEN_NOT_PRESENT, CKR_SESSION_CLOSED,
            CKR_SESSION_HANDLE_INVALID:
            throw ClientFailure.failed("the token was removed")
        case CKR_MECHANISM_INVALID: throw ClientFailure.failed("the token does not support Ed25519")
        default:
            throw ClientFailure.failed(
                "the token reports: \(String(cString: p11_kit_strerror(status)))")
        }
    }

    /// Lends attributes in the layout of C.
    private static func withTemplate(
        _ attributes: [Attribute], _ body: (UnsafeMutablePointer<CK_ATTRIBUTE>?, UInt) -> CK_RV
    ) -> CK_RV {
        var template: [CK_ATTRIBUTE] = attributes.map { type, value in
            let copy: UnsafeMutableRawBufferPointer = .allocate(
                byteCount: value.count, alignment: 8)
            copy.copyBytes(from: value)
            return CK_ATTRIBUTE(type: type, pValue: copy.baseAddress, ulValueLen: UInt(value.count))
        }
        defer { for attribute in template { attribute.pValue?.deallocate() } }
        return template.withUnsafeMutableBufferPointer { body($0.baseAddress, UInt($0.count)) }
    }
}
