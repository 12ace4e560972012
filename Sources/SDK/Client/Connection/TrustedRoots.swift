import Foundation

/// The certificates by which this machine knows who may sign others.
enum TrustedRoots {
    /// A file of them in place of the system's: environment SSL_CERT_FILE, as OpenSSL has it.
    static let chosen = ProcessInfo.processInfo.environment["SSL_CERT_FILE"].flatMap {
        $0.isEmpty ? nil : $0
    }

    /// What is wrong with them; nil where there are some.
    static var fault: String? {
        if let chosen {
            do {
                return try hasCertificate(chosen)
                    ? nil : "SSL_CERT_FILE names \(chosen), which has no certificate in it"
            } catch {
                return "SSL_CERT_FILE names \(chosen): \(SystemReason.of(error))"
            }
        }
        #if os(Linux)
            // Where the TLS library looks.
            let files = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"]
            let folder = (try? FileManager.default.contentsOfDirectory(atPath: "/etc/ssl/certs"))
            let isFound =
                files.contains { (try? hasCertificate($0)) ?? false }
                // By their hashes.
                || folder?.contains { $0.hasSuffix(".0") } ?? false
            return isFound
                ? nil
                : "this machine has no certificates to verify the server with; install "
                    + "ca-certificates"
        #else
            return nil
        #endif
    }

    private static func hasCertificate(_ path: String) throws -> Bool {
        try Data(contentsOf: URL(fileURLWithPath: path))
            .range(of: Data("-----BEGIN CERTIFICATE-----".utf8)) != nil
    }
}
