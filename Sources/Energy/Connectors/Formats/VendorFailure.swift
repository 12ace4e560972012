/// The reason why a request to a vendor failed. A code is a few words that are safe to show, such
/// as `HTTP 503` or `code 20001`.
package enum VendorFailure: Error, Equatable, Sendable, CustomStringConvertible {
    case credentials(code: String)
    /// The login works, but may not make this request.
    case permission(code: String)
    case quota(retryAfterSeconds: UInt64?)
    /// A network error, a timeout or a server error.
    case unavailable(code: String, retryAfterSeconds: UInt64?)
    /// The site is unknown or forbidden.
    case site(code: String)
    case invalidResponse(code: String)
    case forbiddenAddress

    package var description: String {
        switch self {
        case .credentials(let code): "the credentials were refused (\(code))"
        case .permission(let code):
            "the login lacks a permission; check the account's and the plants' API access (\(code))"
        case .quota(let seconds): "the vendor's quota is used up" + Self.advice(seconds)
        case .unavailable(let code, let seconds):
            "the vendor is unavailable (\(code))" + Self.advice(seconds)
        case .site(let code): "the site is unknown or forbidden (\(code))"
        case .invalidResponse(let code): "the vendor's response is invalid (\(code))"
        case .forbiddenAddress: "the vendor's host is on this machine or in a private network"
        }
    }

    private static func advice(_ seconds: UInt64?) -> String {
        seconds.map { "; retry in \($0) s" } ?? ""
    }
}
