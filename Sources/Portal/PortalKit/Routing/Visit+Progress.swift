import FormData
import HTTPTypes
package import Hummingbird
import Markup
import PortalCore
import Primitives

/// Leads a browser to the progress of a slow page or form, and from there to its result.
extension Visit {
    private struct Finished: Sendable {
        let answer: PortalAnswer
        /// The URL that was requested; nil for a form.
        let url: PortalURL?
    }

    /// The parameter with which a page's own URL shows a finished result. It does so once, since a
    /// reload must show the current state.
    private static let resultName: String = "result"

    private var requests: LongRequests { pages.context.longRequests }

    private var sender: LongRequest.Sender {
        .user(
            key: visitor.key.publicKey, own: visitor.own, actingFor: visitor.account,
            roles: visitor.roles)
    }

    /// The request's body must have been read.
    func answerInTime(_ request: Request, _ make: @escaping PageRouter.Handler) async throws
        -> PortalAnswer
    {
        if request.method == .get, let id = values.filled(Self.resultName),
            let earlier = requests.find(id, of: sender),
            let finished: Finished = try await earlier.result(within: .zero)
        {
            requests.forget(earlier)
            return finished.answer
        }
        guard request.isFromBrowser || request.prefersAsync else { return try await make(self) }
        let url: PortalURL? = request.method == .get ? Self.urlWithoutResult(request) : nil
        let outcome: LongRequests.Outcome<Finished> = try await requests.perform(
            for: sender, waiting: request.preferredWait
        ) {
            try await HTML.$everyForm.withValue(FormOwner.field(visitor)) {
                Finished(answer: try await make(self), url: url)
            }
        }
        return switch outcome {
        case .finished(let finished): finished.answer
        case .continuing(let running): .page(ProgressView(request: running).page(refresh: 0))
        }
    }

    /// The progress of the request that the path names, or its result.
    package func progress(_ request: Request) async throws -> PortalAnswer {
        guard let running = requests.find(id, of: sender) else {
            return .page(ProgressView.unknown)
        }
        guard let finished: Finished = try await running.result(within: request.preferredWait)
        else {
            return .page(ProgressView(request: running).page(refresh: 1))
        }
        guard let url = finished.url else { return finished.answer }
        let separator: String = url.text.contains("?") ? "&" : "?"
        let result: PortalURL = PortalURL(known: "\(url)\(separator)\(Self.resultName)=\(id)")
        guard case .download = finished.answer else { return .redirect(result) }
        return .page(ProgressView.download(at: result))
    }

    private static func urlWithoutResult(_ request: Request) -> PortalURL? {
        let pairs: [Substring] = (request.uri.query ?? "").split(separator: "&")
            .filter { !$0.hasPrefix(resultName + "=") }
        let query: String = pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
        return PortalURL(untrusted: request.uri.path + query)
    }
}
