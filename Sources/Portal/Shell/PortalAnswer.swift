import Client
import HTTPTypes
import Hummingbird
import Ledger
import Localization
import Markup
import NIOCore
import Primitives

/// A response of the portal before it is written out.
enum PortalAnswer: Sendable {
    /// With a new cookie where there is one, as below.
    case page(PortalPage, cookie: String? = nil, seen: String? = nil)
    /// 303, and a new cookie where there is one; an empty one ends the session.
    ///
    /// - Parameter seen: tells later that the browser got in once.
    case redirect(String, cookie: String? = nil, seen: String? = nil)
    /// A file to save.
    case file([UInt8], name: String)
}

extension PortalAnswer {
    /// - Parameters:
    ///   - heading: where it is not the title.
    ///   - problems: what is wrong with which field of its form.
    static func page(
        title: String, heading: HTML? = nil, place: String = "", problems: [String: String] = [:],
        body: HTML
    ) -> PortalAnswer {
        .page(
            PortalPage(
                title: title, heading: heading ?? HTML(title), body: body,
                status: problems.isEmpty ? .ok : .unprocessableContent, place: place))
    }

    static func problem(_ title: String, _ body: HTML, _ status: HTTPResponse.Status) -> Self {
        .page(.problem(title, body, status))
    }

    static func problem(_ title: Phrase, _ body: HTML, _ status: HTTPResponse.Status) -> Self {
        .page(.problem(title, body, status))
    }

    /// Explains a failure that any page may meet; nil for other errors.
    init?(_ error: any Error) {
        switch error {
        case ClientFailure.refused(let reason):
            self = .problem(Phrase("Refused by the ledger"), HTML(reason.phrase), .conflict)
        case ClientFailure.unsettled(let transaction, _):
            self = .redirect("/my/sent/\(transaction)")
        case ClientFailure.failed(let reason):
            self = .problem(
                Phrase("That did not work"),
                .paragraph(HTML(reason.phrase)) + .paragraph(tr("Try again in a minute.")),
                .serviceUnavailable)
        case let full as UploadQuota.Exceeded:
            self = .problem(Phrase("Too many uploads"), HTML(full.phrase), .tooManyRequests)
        case _ where FullDisk.isCause(of: error):
            self = .problem(Phrase("The disk is full"), HTML(FullDisk.phrase), .serviceUnavailable)
        default: return nil
        }
    }

    /// - Parameters:
    ///   - isSecure: whether browsers reach the portal by https.
    func response(for visitor: Visitor?, isSecure: Bool) -> Response {
        var headers = HTTPFields()
        headers[.contentSecurityPolicy] = PageScript.contentSecurityPolicy
        headers[.xContentTypeOptions] = "nosniff"
        headers[.cacheControl] = "no-store"
        headers[.setCookie] = LanguageChoice.current.cookie
        if isSecure { headers[.strictTransportSecurity] = "max-age=31536000" }
        // With `no-referrer` browsers would say `Origin: null` of a form.
        if let name = HTTPField.Name("Referrer-Policy") { headers[name] = "same-origin" }
        func keep(_ name: String, _ value: String, seconds: UInt64) {
            headers[values: .setCookie].append(
                "\(name)=\(value); Path=/; HttpOnly; SameSite=Lax; Max-Age=\(seconds)"
                    + (isSecure ? "; Secure" : ""))
        }
        func keep(_ cookie: String?, _ seen: String?) {
            if let cookie {
                keep(
                    PortalAnswer.cookieName(isSecure), cookie,
                    seconds: cookie.isEmpty ? 0 : PortalStore.wholeSeconds)
            }
            if let seen {
                keep(PortalAnswer.seenName(isSecure), seen, seconds: 365 * 86_400)
            }
        }
        switch self {
        case .page(let page, let cookie, let seen):
            keep(cookie, seen)
            headers[.contentType] = "text/html; charset=utf-8"
            return Response(
                status: page.status, headers: headers,
                body: .init(byteBuffer: ByteBuffer(bytes: page.document(for: visitor).bytes)))
        case .redirect(let path, let cookie, let seen):
            headers[.location] = path
            keep(cookie, seen)
            return Response(status: .seeOther, headers: headers)
        case .file(let bytes, let name):
            headers[.contentType] =
                name.hasSuffix(".xlsx")
                ? "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
                : "text/csv; charset=utf-8"
            headers[.contentDisposition] = "attachment; filename=\"\(name)\""
            return Response(
                status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: bytes)))
        }
    }

    /// Browsers take the first one from https alone, and for this host alone.
    static func seenName(_ isSecure: Bool) -> String { isSecure ? "__Host-seen" : "seen" }

    static func cookieName(_ isSecure: Bool) -> String { isSecure ? "__Host-drec" : "drec" }
}
