import Client
import FairShares
package import FormData
import HTTPTypes
package import Hummingbird
import Ledger
package import Localization
import Markup
package import PortalCore
import Primitives

/// The pages for visitors who are not users yet.
package protocol EntrancePages: Sendable {
    func login(_ values: FormValues, problem: Phrase?) -> PortalPage

    /// The page that an applicant gets for every URL of the portal.
    func status(of application: PortalCore.Application, _ cookie: String, at url: PortalURL)
        async throws
        -> PortalAnswer
}

/// Identifies the user of each request for a page, and turns failures into pages.
package struct PageGate: Sendable {
    /// Neither a pending application nor a missing second factor closes these.
    private static let alwaysOpen: Set<PortalURL> = [
        .logOut, .help, .emailConfirmation, .abuseReport,
    ]

    package let pages: PageContext
    package let entrance: any EntrancePages

    package init(pages: PageContext, entrance: any EntrancePages) {
        self.pages = pages
        self.entrance = entrance
    }

    private var authenticator: Authenticator { pages.authenticator }
    private var address: String { pages.settings.address }
    private var isSecure: Bool { pages.settings.isSecure }

    /// Responds in the user's language. A refusal or failure becomes a page that explains it.
    func answer(
        _ request: Request, _ make: (Visitor?) async throws -> PortalAnswer
    ) async throws -> Response {
        var choice = LanguageChoice(
            query: request.uri.query, cookies: request.headers[values: .cookie],
            acceptLanguage: request.headers[.acceptLanguage])
        // A form's target may have no page of its own.
        if request.method == .post { choice.path = PortalURL.overview.text }
        let isTrial: Bool = (try? await pages.node.isTrial()) ?? false
        return try await choice.apply {
            try await RequestCounter.$current.withValue(RequestCounter()) {
                try await HTML.$isOfTrialNetwork.withValue(isTrial) {
                    try await authenticate(request, make)
                }
            }
        }
    }

    private func authenticate(
        _ request: Request, _ make: (Visitor?) async throws -> PortalAnswer
    ) async throws -> Response {
        var visitor: Visitor?
        let answer: PortalAnswer
        do {
            guard request.method != .post || isOwnForm(request) else {
                return PortalAnswer.problem(
                    Phrase("Form from another site"),
                    tr("This form was sent by another site, so nothing was done."),
                    .forbidden
                ).response(for: nil, isSecure: isSecure)
            }
            let cookie = cookie(of: request)
            let isAlwaysOpen = Self.alwaysOpen.contains(request.page)
            if let cookie { visitor = try await self.visitor(cookie) }
            if request.method == .post {
                try pages.context.shares.spend(
                    of: .forms,
                    for: visitor.map { .account($0.own) } ?? Consumer.current ?? .unknownVisitor,
                    at: pages.context.clock.now)
            }
            if visitor == nil, let cookie, !isAlwaysOpen,
                let application = try await authenticator.application(cookie)
            {
                answer = try await entrance.status(of: application, cookie, at: request.page)
            } else if let visitor,
                visitor.needsSecond && !visitor.hasSecond || visitor.mustChangePassword,
                !isAlwaysOpen, request.page != .settings
            {
                answer = .redirect(.settings)
            } else {
                let known = visitor
                answer = try await HTML.$everyForm.withValue(FormOwner.field(known)) {
                    try await make(known)
                }
            }
        } catch let other as FormOwner.Other {
            let number = other.account?.description ?? ""
            let names = try? await pages.context.client.names(
                of: [other.account].compactMap(\.self))
            let name = other.account.flatMap { names?[$0] }
            answer =
                visitor.map { .page(other.page(for: $0, name: name ?? number)) }
                ?? .redirect(.overview)
        } catch {
            guard let problem = PortalAnswer(error) else { throw error }
            return problem.response(for: visitor, at: request.uri.path, isSecure: isSecure).telling(
                error as? ShareExceeded)
        }
        return answer.response(for: visitor, at: request.uri.path, isSecure: isSecure)
    }

    private func visitor(_ cookie: String) async throws -> Visitor? {
        guard var visitor = try await authenticator.visitor(cookie) else { return nil }
        visitor.nodeLacksHistory = pages.node.lacksHistory
        // A busy node must not fail a page for the sake of its banner and menu.
        visitor.isNetworkStalled = (try? await pages.node.ledger.isStalled()) ?? false
        visitor.networkUsesRegistries = (try? await pages.node.usesRegistries()) ?? false
        if !visitor.isClient, visitor.roles.contains(.admin) {
            visitor.isMember =
                (try? await pages.node.ledger.members())?.contains(visitor.own) == true
        }
        return visitor
    }

    /// Whether a form came from a page of this portal: another site could use the session.
    private func isOwnForm(_ request: Request) -> Bool {
        if let name = HTTPField.Name("Sec-Fetch-Site"), let site = request.headers[name] {
            return site == "same-origin"
        }
        guard let origin = request.headers[.origin]?.lowercased() else { return false }
        // A proxy may pass on another host, or requests for other sites.
        if origin == address.lowercased() { return true }
        // Without HTTPS the portal is local, and may be reached through a tunnel at any port.
        return !isSecure && request.head.authority.map { origin == "http://\($0)" } ?? false
    }

    package func cookie(of request: Request) -> String? {
        request.cookie(named: PortalSettings.sessionCookie(isSecure: isSecure))
    }

    /// The cookie of a browser that has logged in before.
    package func seenCookie(of request: Request) -> String? {
        request.cookie(named: PortalAnswer.seenName(isSecure))
    }
}
