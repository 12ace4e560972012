import CLibcrypto
package import Primitives

/// The self-signed X.509 certificate around a TLS key, written and read by libcrypto.
package struct PeerCertificate {
    package var commonName: String
    /// Left out if empty.
    package var organization: String = ""
    /// Seconds since 1970: from 2000-01-01 to 9999-12-31T23:59:59Z, which means no end (RFC 5280
    /// §4.1.2.5).
    package var validity: ClosedRange<Int> = 946_684_800...253_402_300_799

    package init(commonName: String) { self.commonName = commonName }

    /// Returns the DER encoding, which is always the same for the same fields and key.
    package func signed(by key: SigningKey) throws(PeeringError) -> [UInt8] {
        Libcrypto.start()
        let secret: OpaquePointer? = EVP_PKEY_new_raw_private_key(
            EVP_PKEY_ED25519, nil, key.seed, key.seed.count)
        defer { EVP_PKEY_free(secret) }
        let certificate: OpaquePointer? = X509_new()
        defer { X509_free(certificate) }
        guard let secret, let certificate, writeFields(to: certificate),
            X509_set_pubkey(certificate, secret) == 1, X509_sign(certificate, secret, nil) > 0
        else { throw .identity("libcrypto could not sign the certificate") }
        var encoded: UnsafeMutablePointer<UInt8>?
        let count: Int32 = i2d_X509(certificate, &encoded)
        defer { CRYPTO_free(encoded, nil, 0) }
        guard count > 0 else { throw .identity("libcrypto could not encode the certificate") }
        return Array(UnsafeBufferPointer(start: encoded, count: Int(count)))
    }

    /// Returns the subject's organization, or nil if there is none or the DER encoding is invalid.
    package static func organization(in encoded: [UInt8]) -> String? {
        Libcrypto.start()
        let certificate: OpaquePointer? = encoded.withUnsafeBufferPointer { bytes in
            var cursor: UnsafePointer<UInt8>? = bytes.baseAddress
            return d2i_X509(nil, &cursor, bytes.count)
        }
        guard let certificate else { return nil }
        defer { X509_free(certificate) }
        let subject: OpaquePointer? = X509_get_subject_name(certificate)
        let index: Int32 = X509_NAME_get_index_by_NID(subject, NID_organizationName, -1)
        guard index >= 0, let value = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, index))
        else { return nil }
        let text: UnsafeBufferPointer<UInt8> = UnsafeBufferPointer(
            start: ASN1_STRING_get0_data(value), count: Int(ASN1_STRING_length(value)))
        return String(validating: text, as: UTF8.self)
    }

    /// Returns false if libcrypto refuses a field.
    private func writeFields(to certificate: OpaquePointer) -> Bool {
        let name: OpaquePointer? = X509_NAME_new()
        defer { X509_NAME_free(name) }
        let constraints: OpaquePointer? = X509V3_EXT_nconf_nid(
            nil, nil, NID_basic_constraints, "critical,CA:FALSE")
        defer { X509_EXTENSION_free(constraints) }
        guard let name, let constraints, add(commonName, as: NID_commonName, to: name),
            organization.isEmpty || add(organization, as: NID_organizationName, to: name),
            X509_set_version(certificate, Int(X509_VERSION_3)) == 1,
            ASN1_INTEGER_set(X509_get_serialNumber(certificate), 1) == 1,
            X509_set_issuer_name(certificate, name) == 1,
            X509_set_subject_name(certificate, name) == 1,
            ASN1_TIME_set(X509_getm_notBefore(certificate), validity.lowerBound) != nil,
            ASN1_TIME_set(X509_getm_notAfter(certificate), validity.upperBound) != nil
        else { return false }
        return X509_add_ext(certificate, constraints, -1) == 1
    }

    private func add(_ text: String, as attribute: Int32, to name: OpaquePointer) -> Bool {
        X509_NAME_add_entry_by_NID(name, attribute, V_ASN1_UTF8STRING, text, -1, -1, 0) == 1
    }
}
