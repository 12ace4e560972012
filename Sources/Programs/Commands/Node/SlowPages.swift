import Explorer
import FairShares
import FormData
import HTTPTypes
import Hummingbird
import Localization
import NodeAPI
import PortalCore

/// Lets a slow public page continue as a long request while the browser shows its progress.
struct SlowPages: PageWaiting {
    let requests: LongRequests
    let audience: Audience

    func result<Value: Sendable>(
        of request: Request, _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        guard request.isForBrowserWindow else { return try await work() }
        let page: [String] = [
            "\(audience)", request.head.authority ?? "", request.uri.string, Language.current.code,
        ]
        return try await requests.poll(
            for: .reader(Consumer.current, page: page), waiting: request.preferredWait, work)
    }
}
