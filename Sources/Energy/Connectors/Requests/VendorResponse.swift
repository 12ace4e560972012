import Foundation
import NIOHTTP1

/// A complete response, not yet interpreted.
struct VendorResponse: Sendable {
    /// A monthly allowance is the longest that vendors have.
    private static let retrySecondsLimit: UInt64 = 31 * 86_400

    let status: Int
    let headers: HTTPHeaders
    let body: [UInt8]

    /// A header, or else the cookie of that name.
    func header(_ name: String) -> String? {
        headers.first(name: name)
            ?? headers["set-cookie"].last { $0.hasPrefix("\(name)=") }.map {
                String($0.dropFirst(name.count + 1).prefix { $0 != ";" })
            }
    }

    func retryAfterSeconds(at now: Date) -> UInt64? {
        guard let text: String = headers.first(name: "retry-after") else { return nil }
        let seconds: UInt64? =
            UInt64(text)
            ?? DateFormatter.http.date(from: text).flatMap {
                UInt64(exactly: max(0, $0.timeIntervalSince(now)).rounded(.up))
            }
        return seconds.map { min($0, Self.retrySecondsLimit) }
    }
}
