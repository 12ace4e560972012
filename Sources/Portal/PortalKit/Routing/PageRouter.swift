import Client
package import FormData
import Foundation
import HTTPTypes
package import Hummingbird
import Localization
package import PortalCore
import Primitives
import Workflows

/// Adds pages to the portal's port, with the checks that each kind of request needs.
package struct PageRouter {
    package typealias Handler = @Sendable (Visit) async throws -> PortalAnswer

    package let gate: PageGate
    private let router: Router<BasicRequestContext>

    package init(_ router: Router<BasicRequestContext>, gate: PageGate) {
        self.router = router
        self.gate = gate
    }

    /// A route that does all its checks itself, apart from those of the ``PageGate``.
    package func on(
        _ method: HTTPRequest.Method, _ path: PortalURL,
        _ make: @Sendable @escaping (Request, Visit?) async throws -> PortalAnswer
    ) {
        router.on(RouterPath(path.text), method: method) { [gate] request, context in
            try await gate.answer(request) { visitor in
                let visit: Visit? = visitor.map {
                    Visit(
                        pages: gate.pages, visitor: $0, cookie: gate.cookie(of: request) ?? "",
                        id: context.parameters.get("id") ?? "")
                }
                return try await make(request, visit)
            }
        }
    }

    /// A page that needs no login; `make` gets the query, or the form that was sent.
    package func open(
        _ method: HTTPRequest.Method, _ path: PortalURL,
        _ make: @Sendable @escaping (FormValues, Request) async throws -> PortalAnswer
    ) {
        on(method, path) { request, _ in
            let query: FormValues = FormValues(encoded: request.uri.query ?? "")
            return try await make(method == .get ? query : FormValues(request), request)
        }
    }

    /// A route that needs a login and reads its request itself. Input is lost if the session is.
    package func loggedIn(
        _ method: HTTPRequest.Method, _ path: PortalURL,
        _ make: @Sendable @escaping (Request, Visit) async throws -> PortalAnswer
    ) {
        on(method, path) { request, visit in
            guard let visit else { return Self.toLogin(request) }
            return try await make(request, visit)
        }
    }

    package func get(_ path: PortalURL, _ make: @escaping Handler) {
        loggedIn(.get, path) { request, visit in
            var visit: Visit = visit
            visit.values = FormValues(encoded: request.uri.query ?? "")
            if let page = visit.pages.answers.page(visit.values, for: visit.visitor) {
                return .page(page)
            }
            try FormOwner.check(visit.values, visit.visitor, to: .question(request.uri.string))
            return try await visit.answerInTime(request, make)
        }
    }

    package func post(_ path: PortalURL, _ make: @escaping Handler) {
        on(.post, path) { [gate] request, visit in
            let form: FormValues = try await FormValues(request)
            guard let visit else {
                var values: FormValues = FormValues()
                for field in KeptForm(form, to: request.page).fields {
                    values.add(field.value, as: field.name)
                }
                let problem: Phrase = Phrase("Your session has expired. Log in to continue.")
                return .page(gate.entrance.login(values, problem: problem))
            }
            var sent: FileForm = FileForm()
            sent.values = form
            return try await Self.handle(sent, request, visit) { visit, _ in try await make(visit) }
        }
    }

    /// A route for forms that may have files.
    package func postFiles(
        _ path: PortalURL,
        _ make: @Sendable @escaping (Visit, FileForm) async throws -> PortalAnswer
    ) {
        on(.post, path) { request, visit in
            guard let visit else { return .redirect(.login(returningTo: request.uri.path)) }
            return try await FileForm.receive(request) {
                try await Self.handle($0, request, visit, make)
            }
        }
    }

    /// A page that shows a lasting secret, and so needs a recent password. It needs a `post` too.
    package func getSecret(_ path: PortalURL, _ make: @escaping Handler) {
        get(path) { visit in
            guard !visit.visitor.hasRecentPassword else { return try await make(visit) }
            return visit.pages.passwordPrompt.ask(keeping: nil, at: path, visit)
        }
    }

    private static func handle(
        _ sent: FileForm, _ request: Request, _ visit: Visit,
        _ make: @Sendable @escaping (Visit, FileForm) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        let form: FileForm
        switch try await visit.pages.passwordPrompt.check(sent, at: request.page, visit) {
        case .proceed(let admitted): form = admitted
        case .answer(let answer): return answer
        }
        try FormOwner.check(
            form.values, visit.visitor, to: form.isMultipart ? .file : .form(request.page))
        var visit: Visit = visit
        visit.values = form.values
        let handle: Handler = { $0.reloadable(try await make($0, form), at: request.page) }
        let size: Int = form.files.reduce(0) { $0 + $1.bytes.count }
        guard size <= LongRequests.bodyLimit else { return try await handle(visit) }
        return try await visit.answerInTime(request, handle)
    }

    private static func toLogin(_ request: Request) -> PortalAnswer {
        guard request.method == .get else {
            return .redirect(.login(returningTo: PortalURL.overview.text))
        }
        let query: String = request.uri.query.flatMap { PortalURL.escaped("?\($0)") } ?? ""
        return .redirect(.login(returningTo: request.uri.path + query))
    }
}

extension PortalURL {
    /// - Parameter target: escaped already, as far as it needs to be.
    fileprivate static func login(returningTo target: String) -> PortalURL {
        PortalURL(known: "\(PortalURL.login)?to=\(target)")
    }
}

extension Request {
    /// The path of a request that a route of the portal has matched.
    package var page: PortalURL { PortalURL(known: uri.path) }
}
