import Client
import FairShares
package import FormData
import Foundation
package import HTTPTypes
import Hummingbird
import Ledger
package import Localization
package import Markup
import NIOCore
package import PortalCore
import PortalImports
import Primitives
import Workflows

/// A response of the portal before it is written out.
package enum PortalAnswer: Sendable {
    case page(PortalPage, cookie: String? = nil, seen: String? = nil)
    /// 303. As with a page, `cookie` starts a session, and an empty one ends it.
    ///
    /// - Parameter seen: marks a browser that has logged in before.
    case redirect(PortalURL, cookie: String? = nil, seen: String? = nil)
    case download(Download)
}

extension PortalAnswer {
    package static func file(_ bytes: [UInt8], name: String) -> Self {
        .download(Download(bytes, name: name))
    }

    package static func problem(_ title: Phrase, _ body: HTML, _ status: HTTPResponse.Status)
        -> Self
    {
        .page(.problem(title, body, status))
    }

    /// Explains a failure that any page may meet; nil for other errors.
    init?(_ error: any Error) {
        switch error {
        case ClientFailure.refused(let reason):
            self = .problem(Phrase("Refused by the ledger"), HTML(reason.phrase), .conflict)
        case is KeyOfOtherRequest:
            self = .problem(Phrase("It was already sent"), HTML(Phrase.formUsed), .conflict)
        case ClientFailure.unsettled(let transaction, _):
            self = .redirect(.pendingTransaction(transaction))
        case ClientFailure.failed(let reason):
            self = .problem(
                Phrase("That did not work"),
                .paragraph(HTML(reason.phrase)) + .paragraph(tr("Try again in a minute.")),
                .serviceUnavailable)
        case let error as UnreadableDocument:
            self = .problem(Phrase("This cannot be shown"), HTML(error.phrase), error.httpStatus)
        case let form as FileForm.Rejected:
            self = .problem(Phrase("That did not work"), HTML(form.phrase), .contentTooLarge)
        case let full as ShareExceeded:
            self = .problem(Phrase("A limit is reached"), HTML(full.phrase), .tooManyRequests)
        case _ where FullDisk.isCause(of: error):
            self = .problem(Phrase("The disk is full"), HTML(FullDisk.phrase), .serviceUnavailable)
        default: return nil
        }
    }

    /// - Parameters:
    ///   - isSecure: whether browsers reach the portal by https.
    func response(for visitor: Visitor?, at path: String = "", isSecure: Bool) -> Response {
        var headers: HTTPFields = .portal
        if isSecure { headers[.strictTransportSecurity] = "max-age=31536000" }
        // Not before the login, where the count could reveal whether a name exists.
        if visitor != nil, let counter = RequestCounter.current,
            let name = HTTPField.Name("Server-Timing")
        {
            headers[name] = "node-requests;desc=\(counter.count)"
        }
        func setCookie(_ name: String, _ value: String, seconds: UInt64) {
            headers[values: .setCookie].append(
                "\(name)=\(value); Path=/; HttpOnly; SameSite=Lax; Max-Age=\(seconds)"
                    + (isSecure ? "; Secure" : ""))
        }
        func setCookie(_ cookie: String?, _ seen: String?) {
            if let cookie {
                setCookie(
                    PortalSettings.sessionCookie(isSecure: isSecure), cookie,
                    seconds: cookie.isEmpty ? 0 : PortalStore.wholeSeconds)
            }
            if let seen {
                setCookie(PortalAnswer.seenName(isSecure), seen, seconds: 365 * 86_400)
            }
        }
        switch self {
        case .page(let page, let cookie, let seen):
            setCookie(cookie, seen)
            headers[.contentType] = "text/html; charset=utf-8"
            return Response(
                status: page.status, headers: headers,
                body: .init(
                    byteBuffer: ByteBuffer(bytes: page.document(for: visitor, at: path).bytes)))
        case .redirect(let path, let cookie, let seen):
            headers[.location] = path.text
            setCookie(cookie, seen)
            return Response(status: .seeOther, headers: headers)
        case .download(let download): return download.response(headers: headers)
        }
    }

    static func seenName(_ isSecure: Bool) -> String { isSecure ? "__Host-seen" : "seen" }
}
