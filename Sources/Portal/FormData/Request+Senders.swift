package import FairShares
import HTTPTypes
package import Hummingbird

extension Request {
    package func cookie(named name: String) -> String? {
        let prefix: String = name + "="
        return headers[values: .cookie].flatMap { $0.split(separator: ";") }
            .map { $0.drop { $0 == " " } }.first { $0.hasPrefix(prefix) }
            .map { String($0.dropFirst(prefix.count)) }
    }
}

extension Response {
    /// Says when to try again, if the cause of a refusal is a share.
    package func telling(_ exceeded: ShareExceeded?) -> Response {
        guard let seconds = exceeded?.retrySeconds else { return self }
        var response: Response = self
        response.headers[.retryAfter] = String(seconds)
        return response
    }
}
