import CPageFiles
import Gateway
import HTTPTypes
import Hummingbird
import Localization
import Markup
import NIOCore
import Primitives

/// How a page becomes a response: its headers, and whether the browser has it already.
enum PageResponse {
    static func make(
        _ page: Page, network: String, site: PublicSite, for request: Request
    ) -> Response {
        let document = page.document(
            network: network, site: site, own: site.address(askedAt: request.head.authority))
        let bytes: [UInt8] =
            page.hasProof ? SavedStatement.addingChecksum(to: document.bytes) : document.bytes
        var response = make(
            Tagged(bytes), type: "text/html; charset=utf-8",
            lifetime: page.lifetime.rawValue, status: page.status, for: request)
        if page.status == .methodNotAllowed { response.headers[.allow] = methods }
        if page.status == .accepted, let refresh = HTTPField.Name("Refresh") {
            response.headers[.cacheControl] = "no-store"
            response.headers[refresh] = "1"
        }
        if page.status == .serviceUnavailable {
            response.headers[.cacheControl] = "no-store"
            response.headers[.retryAfter] = "5"
        }
        return response
    }

    /// Responds in the request's language, and tells caches that the response depends on it.
    static func localized(for request: Request, _ respond: () async throws -> Response)
        async rethrows -> Response
    {
        let choice = LanguageChoice(
            query: request.uri.query, cookies: request.headers[values: .cookie],
            acceptLanguage: request.headers[.acceptLanguage])
        var response = try await choice.apply(respond)
        response.headers[.vary] = LanguageChoice.vary
        response.headers[.contentLanguage] = choice.language.code
        if let cookie = choice.cookie {
            response.headers[.setCookie] = cookie
            // A cached copy would not set the cookie again.
            response.headers[.cacheControl] = "no-store"
        }
        return response
    }

    static func stylesheet(for request: Request) -> Response {
        make(
            style, type: "text/css; charset=utf-8", lifetime: "public, max-age=3600", for: request)
    }

    /// What messengers show beside a link.
    static func sharedPicture(for request: Request) -> Response {
        make(picture, type: "image/png", lifetime: "public, max-age=86400", for: request)
    }

    /// A page or file of the manual, which may change with the node's next version.
    static func manual(
        _ bytes: [UInt8], type: String = "text/html; charset=utf-8",
        status: HTTPResponse.Status = .ok, for request: Request
    ) -> Response {
        var response: Response = make(
            Tagged(bytes), type: type, lifetime: "public, no-cache", status: status, for: request)
        if type == "image/svg+xml" {
            // Drawings have their styles inside.
            response.headers[.contentSecurityPolicy] =
                "default-src 'none'; style-src 'unsafe-inline'; "
                + "base-uri 'none'; frame-ancestors 'none'"
        }
        return response
    }

    /// The page that runs a script, under a policy of its own.
    static func verifier(for request: Request) -> Response {
        let page = verifierPages[Language.current.code] ?? Tagged(VerifierPage.bytes(in: .current))
        var response = make(
            page, type: "text/html; charset=utf-8",
            lifetime: Page.Lifetime.numbered.rawValue, for: request)
        response.headers[.contentSecurityPolicy] = VerifierPage.contentSecurityPolicy
        return response
    }

    /// Bytes with their entity tag.
    private struct Tagged {
        let tag: String
        let buffer: ByteBuffer

        init(_ bytes: [UInt8]) {
            tag = "\"" + Digest.sha256(bytes).hex.prefix(32) + "\""
            buffer = ByteBuffer(bytes: bytes)
        }
    }

    // The same as long as the process runs.
    private static let picture: Tagged = Tagged(
        Array(UnsafeBufferPointer(start: drec_share_picture(), count: drec_share_picture_size())))
    private static let style = Tagged(Stylesheet.bytes)
    private static let verifierPages = Dictionary(
        uniqueKeysWithValues: Language.all.map { ($0.code, Tagged(VerifierPage.bytes(in: $0))) })

    /// 303: the answer to the search is at another address.
    static func redirect(to path: String) -> Response {
        var headers = securityHeaders
        headers[.location] = path
        headers[.cacheControl] = Page.Lifetime.live.rawValue
        return Response(status: .seeOther, headers: headers)
    }

    /// What every address of a page takes.
    static let methods = "GET, HEAD, OPTIONS"

    /// 204: which methods there are.
    static var options: Response {
        var headers = securityHeaders
        headers[.allow] = methods
        var response = Response(status: .noContent, headers: headers)
        response.headers[.contentLength] = nil
        return response
    }

    private static let securityHeaders: HTTPFields = {
        var headers = HTTPFields()
        headers[.contentSecurityPolicy] = PageScript.contentSecurityPolicy
        headers[.xContentTypeOptions] = "nosniff"
        if let name = HTTPField.Name("Referrer-Policy") { headers[name] = "no-referrer" }
        return headers
    }()

    private static func make(
        _ content: Tagged, type: String, lifetime: String, status: HTTPResponse.Status = .ok,
        for request: Request
    ) -> Response {
        var headers = securityHeaders
        headers[.contentType] = type
        headers[.cacheControl] = lifetime
        if status == .ok {
            headers[.eTag] = content.tag
            if EntityTag.matches(request.headers[.ifNoneMatch], content.tag) {
                headers[.contentType] = nil
                return Response(status: .notModified, headers: headers)
            }
        }
        return Response(status: status, headers: headers, body: .init(byteBuffer: content.buffer))
    }
}
