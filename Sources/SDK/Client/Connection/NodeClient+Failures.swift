import Foundation
import Localization

/// Failures of connections, and error responses.
extension NodeClient {
    /// One line that says which port does not answer, why, and the option that names it.
    func unreachable(_ address: URL, _ error: any Error) async -> ClientFailure {
        let (base, option) = base(of: address.absoluteString)
        let proxy = EnvironmentProxy.own(for: address)
        let way =
            proxy.map { "Tried through the proxy \($0.host):\($0.port) of https_proxy. " } ?? ""
        if let reason = await CertificateFault.reason(of: error, at: address) {
            return .failed(
                Phrase("There is no secure connection to {url}.", ["url": base]),
                advice: "\(way)Cause: \(reason). See \(option).")
        }
        if error is IdleLimit.Stopped {
            return .failed(
                Phrase("{url} stopped in the middle of its response.", ["url": base]),
                advice: "\(way)Try again; see \(option).")
        }
        return .failed(
            Phrase("No node answers at {url}.", ["url": base]),
            advice: "\(way)Cause: \(NodeClient.reason(of: error)). Is it running? See \(option).")
    }

    /// The node closed the connection after it received a submission.
    func cutOff(_ address: URL) -> ClientFailure {
        .failed(
            Phrase(
                "{url} disconnected before it answered: it may have accepted the request.",
                ["url": base(of: address.absoluteString).url]),
            advice: "See “drec transaction list” before you do it again.")
    }

    /// Whether the other side ended the connection; a node that is killed resets it.
    static func isHangUp(_ error: any Error) -> Bool {
        ["remoteConnectionClosed", "reset by peer", "Broken pipe"].contains {
            "\(error)".contains($0)
        }
    }

    private static func reason(of error: any Error) -> String {
        let text = "\(error)"
        func says(_ word: String) -> Bool { text.localizedCaseInsensitiveContains(word) }
        return if says("refused") {
            "connection refused"
        } else if says("timeout") || says("deadline") {
            "no answer in time"
        } else if text.contains("DNS error") {
            "its host name cannot be resolved"
        } else if says("proxy") {
            "the proxy does not let it through"
        } else if text.contains("SSL") {
            "it does not speak TLS as https:// requires"
        } else if isHangUp(error) {
            "it closed the connection"
        } else if text.contains("redirect") {
            "it redirects endlessly"
        } else {
            text.split(whereSeparator: \.isNewline).joined(separator: " ")
        }
    }

    /// Where a submission would have to go instead, as the option wants it.
    func redirected(_ address: URL, to location: String) -> ClientFailure {
        let (base, option) = base(of: address.absoluteString)
        let path = address.absoluteString.dropFirst(base.count)
        var target = URL(string: location, relativeTo: address)?.absoluteString ?? location
        if target.hasSuffix(path) { target = String(target.dropLast(path.count)) }
        return .failed(
            Phrase(
                "{url} redirects to {target}, and nothing was submitted.",
                ["url": base, "target": target]),
            advice: "Give that address to \(option) if it is your node's.")
    }

    /// The port that an address is of, and the option that names it.
    func base(of url: String) -> (url: String, option: String) {
        url.hasPrefix(publicURL + "/")
            ? (publicURL, "--public (DREC_PUBLIC)") : (memberURL, "--member (DREC_MEMBER)")
    }

    /// The failure that an error response reports.
    package func failure(_ answer: Answer, _ path: String) -> ClientFailure {
        var reason =
            answer.problem?.reason
            ?? FailureReason(Phrase("The node answered {status}.", ["status": "\(answer.status)"]))
        reason.status = answer.status
        if (400..<500).contains(answer.status) { return .refused(reason) }
        reason.advice = "(\(path))"
        return .failed(reason)
    }
}
