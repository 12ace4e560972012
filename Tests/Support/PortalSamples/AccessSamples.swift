import Foundation
import Ledger
import Markup
import Primitives
import Synchronization
import Testing
import Wire

@testable import Client
@testable import FormData
@testable import PortalKit

/// Fixed records for the pages about accounts, access and oversight.
enum AccessSamples {
    static let (own, other) = (AccountID(4), AccountID(2))
    static let names = AccountNames([own: "Hill <School>", other: "شمس Solar"])
    static let digest = Digest.sha256([])

    /// A day of June 2026.
    static func june(_ day: UInt64) -> Timestamp { Timestamp(1_780_272_000 + (day - 1) * 86_400) }

    static func signingKey(_ byte: UInt8) throws -> SigningKey {
        try #require(SigningKey(seed: [UInt8](repeating: byte, count: 32)))
    }

    static func key(_ byte: UInt8) throws -> PublicKey { try signingKey(byte).publicKey }

    static let summary = V1.ReadSummary(
        entry: LogIndex(77), deviceCount: 1, end: june(31), firstDevice: DeviceID(5),
        start: june(1), wattHours: 12_000_500)

    static func page(_ answer: PortalAnswer) throws -> PortalPage {
        let page: PortalPage? = if case .page(let page, _, _) = answer { page } else { nil }
        return try #require(page)
    }
}

/// Checks that a page has these texts in English, and no English in another language.
///
/// - Parameter data: users' texts in the page's title.
func expectPage(
    has texts: [String], lacks absent: [String] = [], except data: [String] = [],
    sourceLocation: SourceLocation = #_sourceLocation, _ render: () throws -> PortalPage
) throws {
    let text = try render().text
    for part in texts { #expect(text.contains(part), sourceLocation: sourceLocation) }
    for part in absent { #expect(!text.contains(part), sourceLocation: sourceLocation) }
    try expectTranslated(except: data, sourceLocation: sourceLocation, render)
}

/// A node that responds with given JSON, and counts its requests.
final class CannedNode: NodeTransport {
    private let respond: @Sendable (_ path: String, _ query: FormValues) -> String
    private let requests = Mutex(0)

    init(_ respond: @escaping @Sendable (String, FormValues) -> String) { self.respond = respond }

    /// The number of requests since the last call.
    func takeCount() -> Int { requests.withLock { exchange(&$0, with: 0) } }

    func send(_ request: NodeRequest) -> NodeClient.Answer {
        requests.withLock { $0 += 1 }
        let text = respond(request.url.path(), FormValues(encoded: request.url.query() ?? ""))
        return NodeClient.Answer(status: 200, bytes: Array(text.utf8))
    }
}
