import Foundation
import Primitives

/// What people are told when a node does not do what it was asked for.
extension NodeClient {
    /// One line that says which port does not answer, why, and the option that names it.
    func unreachable(_ address: URL, _ error: any Error) async -> ClientFailure {
        let (base, option) = base(of: address.absoluteString)
        let proxy = EnvironmentProxy.own(for: address)
        let way = proxy.map { " through the proxy \($0.host):\($0.port) of https_proxy" } ?? ""
        if let reason = await CertificateFault.reason(of: error, at: address) {
            return .failed("no secure connection to \(base)\(way): \(reason). See \(option).")
        }
        if error is IdleLimit.Stopped {
            return .failed(
                "\(base) stopped in the middle of its answer\(way). Ask again; see \(option).")
        }
        return .failed(
            "no node answers at \(base)\(way): \(NodeClient.reason(of: error)). Is it running? "
                + "See \(option).")
    }

    /// A node that went away with a submission.
    func cutOff(_ address: URL) -> ClientFailure {
        .failed(
            "\(base(of: address.absoluteString).url) disconnected before it answered: it may have "
                + "accepted the request. See “drec transaction list” before you do it again")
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
            "\(base) redirects to \(target), and nothing was submitted: give that address to "
                + "\(option) if it is your node's")
    }

    /// The port that an address is of, and the option that names it.
    func base(of url: String) -> (url: String, option: String) {
        url.hasPrefix(publicURL + "/")
            ? (publicURL, "--public (DREC_PUBLIC)") : (memberURL, "--member (DREC_MEMBER)")
    }

    package func failure(_ answer: Answer, _ path: String) -> ClientFailure {
        let problem = answer.object
        let title = problem["title"] as? String ?? "the node answered \(answer.status)"
        let told = problem["detail"] as? String ?? title
        let detail = told == title ? "" : " " + told
        let isRefusal = (400..<500).contains(answer.status)
        guard namesCodes || !isRefusal else { return .refused(title + detail) }
        let fields = answer.pointers.map(NodeClient.words(ofPointer:)).filter { !$0.isEmpty }
            .joined(separator: "; ")
        let code = NodeClient.number(problem["refusal"]).map { "\($0) " } ?? ""
        let text = "\(code)\(title)\(detail)" + (fields.isEmpty ? "" : " (\(fields))")
        return isRefusal ? .refused(text) : .failed("\(path): \(text)")
    }

    /// A JSON pointer for people: `#/devices/12/details/capacityWatts` is
    /// `device 13, capacity watts`.
    static func words(ofPointer pointer: String) -> String {
        var parts: [String] = []
        for name in pointer.split(separator: "/") {
            if let index = UInt32(name), let list = parts.popLast() {
                let item = list.hasSuffix("s") ? String(list.dropLast()) : list
                parts.append("\(item) \(UInt64(index) + 1)")
            } else if !["#", "details", "first", "last"].contains(name) {
                // The ends of a range are one argument, and details are only a wrapper.
                parts.append(name.map { $0.isUppercase ? " " + $0.lowercased() : "\($0)" }.joined())
            }
        }
        return parts.joined(separator: ", ")
    }

    /// A number that is a number or, where it is large, a string of digits.
    static func number(_ value: Any?) -> UInt64? {
        if let text = value as? String { return UInt64(decimal: text) }
        return (value as? NSNumber)?.uint64Value
    }
}

extension NodeClient.Answer {
    /// The fields that a problem names: `#/devices/12/details/capacityWatts`.
    fileprivate var pointers: [String] {
        (object["errors"] as? [[String: Any]] ?? []).compactMap { $0["pointer"] as? String }
    }

    /// Which item of a list a problem names; nil where it names none.
    func index(of list: String) -> Int? {
        for pointer in pointers {
            for opening in ["\(list)[", "/\(list)/"] {
                guard let start = pointer.range(of: opening) else { continue }
                let digits = pointer[start.upperBound...].prefix { $0.isNumber }
                if let index = Int(digits) { return index }
            }
        }
        return nil
    }
}
