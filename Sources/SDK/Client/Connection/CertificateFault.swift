import AsyncHTTPClient
import Foundation
import NIOCore
import NIOSSL
import Primitives

/// Why a certificate was not believed, in words that say who has to do something.
///
/// The TLS library tells a wrong name, and everything else by one code. So the certificate is asked
/// for once more, on a connection on which nothing is sent.
enum CertificateFault {
    /// Ends the connection that was made to see a certificate, and brings what it says.
    private struct Seen: Error {
        let validFrom: Int
        let validUntil: Int
    }

    /// How long the second look may take.
    private static let timeout = TimeAmount.seconds(10)

    /// Nil where the error is not about a certificate.
    static func reason(of error: any Error, at address: URL) async -> String? {
        if let error = error as? NIOSSLExtraError, error == .failedToValidateHostname {
            return "its certificate is not valid for \(address.host ?? "")"
        }
        let isUnbelieved = "\(error)".contains("CERTIFICATE_VERIFY_FAILED")
        guard isUnbelieved || isAboutRoots(error) else { return nil }
        if let fault = TrustedRoots.fault { return fault }
        guard isUnbelieved else { return nil }
        let now = Int(SystemClock.now.rawValue)
        if let seen = await look(at: address) {
            if seen.validUntil < now {
                return "its certificate was valid until \(text(seen.validUntil))"
            }
            if seen.validFrom > now {
                return "its certificate is valid from \(text(seen.validFrom)) on; is this "
                    + "machine's clock right?"
            }
        }
        return "its certificate is not from an issuer this machine trusts; SSL_CERT_FILE may "
            + "name a file of others"
    }

    /// Whether the certificates of this machine could not be read.
    private static func isAboutRoots(_ error: any Error) -> Bool {
        switch error {
        case NIOSSLError.noSuchFilesystemObject, NIOSSLError.failedToLoadCertificate,
            BoringSSLError.unknownError:
            true
        default: false
        }
    }

    private static func look(at address: URL) async -> Seen? {
        var configuration = NodeConnections.configuration(proxy: .own(for: address))
        var tls = TLSConfiguration.makeClientConfiguration()
        tls.certificateVerification = .none
        configuration.tlsConfiguration = tls
        configuration.httpVersion = .http1Only
        configuration.http1_1ConnectionDebugInitializer = { channel in
            channel.nioSSL_peerCertificate().flatMapThrowing { certificate in
                guard let certificate else { throw NIOSSLError.noCertificateToValidate }
                throw Seen(
                    validFrom: certificate.notValidBefore, validUntil: certificate.notValidAfter)
            }
        }
        let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
        var seen: Seen?
        do {
            _ = try await client.execute(
                HTTPClientRequest(url: address.absoluteString), timeout: timeout)
        } catch {
            seen = error as? Seen
        }
        try? await client.shutdown()
        return seen
    }

    private static func text(_ seconds: Int) -> String {
        "\(Timestamp(UInt64(max(0, seconds))))"
    }
}
