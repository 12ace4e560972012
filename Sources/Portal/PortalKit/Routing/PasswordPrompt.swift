import Client
import FormData
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives
import Synchronization
import Workflows

/// Asks for the password before a request that would let a stolen cookie outlive its session.
///
/// The form waits in memory meanwhile, since it may have files or a vendor's secrets.
final class PasswordPrompt: Sendable {
    enum Result {
        case proceed(FileForm)
        case answer(PortalAnswer)
    }

    private struct Waiting {
        let id: String
        let cookie: String
        let page: PortalURL
        /// Nil for a page that was only requested.
        let form: FileForm?
        let until: UInt64
    }

    /// The pages whose forms give or take access, or set up work that continues by itself.
    private static let pages: Set<PortalURL> = [
        .people, .keys, .restoredAccess, .clients, .orders, .sources, .webhooks,
    ]
    /// The same for single forms. Any page that runs procedures accepts all of them.
    private static let steps: Set<String> = Set(
        [Procedure.recover, .veto, .changeSponsor].map(\.rawValue)
            + ["standing-approval", "secret", "credentials"])
    private static let field: String = "waitingForm"
    private static let seconds: UInt64 = 3_600
    private static let limitForSession: Int = 4
    private static let limit: Int = 1_000
    /// These forms take only request files, which are far smaller.
    private static let byteLimit: Int = 2 * FormValues.byteLimit

    private let waiting: Mutex<[Waiting]> = Mutex([])

    static func protects(_ values: FormValues, at page: PortalURL) -> Bool {
        pages.contains(page) || steps.contains(values["do"])
    }

    /// Every form of a logged-in user passes here before its handler.
    func check(_ form: FileForm, at page: PortalURL, _ visit: Visit) async throws -> Result {
        guard let id = form.values.filled(Self.field) else {
            guard Self.protects(form.values, at: page), !visit.visitor.hasRecentPassword else {
                return .proceed(form)
            }
            return .answer(ask(keeping: form, at: page, visit))
        }
        let now: UInt64 = visit.pages.context.clock.seconds
        let found: Waiting? = waiting.withLock { all in
            all.first { $0.id == id && $0.cookie == visit.cookie && $0.page == page }
        }
        guard let found, found.until > now else { return .answer(Self.expired) }
        let proof: Authenticator.Proof = try await visit.pages.authenticator.renew(
            visit.cookie, password: form.values.exact("password"))
        if let problem = proof.problem(ifWrong: CredentialFields.wrongPassword) {
            return .answer(Self.question(id, at: page, problem: problem))
        }
        // A double click must not run the form twice.
        let isFirst: Bool = waiting.withLock { all in
            all.firstIndex { $0.id == id }.map { all.remove(at: $0) } != nil
        }
        guard isFirst else { return .answer(Self.expired) }
        return found.form.map(Result.proceed) ?? .answer(.redirect(page))
    }

    func ask(keeping form: FileForm?, at page: PortalURL, _ visit: Visit) -> PortalAnswer {
        let files: [Int] = form?.files.map(\.bytes.count) ?? []
        let texts: [Int] =
            form?.values.filled.map { $0.name.utf8.count + $0.value.utf8.count } ?? []
        let fits: Bool = (files + texts).reduce(0, +) <= Self.byteLimit
        return Self.question(keep(fits ? form : nil, at: page, visit), at: page, problem: nil)
    }

    private func keep(_ form: FileForm?, at page: PortalURL, _ visit: Visit) -> String {
        let now: UInt64 = visit.pages.context.clock.seconds
        let new: Waiting = Waiting(
            id: Seal.random(16).hex, cookie: visit.cookie, page: page, form: form,
            until: now + Self.seconds)
        waiting.withLock { all in
            let live: [Waiting] = all.filter { $0.until > now } + [new]
            let own: [Waiting] = live.filter { $0.cookie == new.cookie }
            let others: [Waiting] = live.filter { $0.cookie != new.cookie }
            all = Array(others.suffix(Self.limit) + own.suffix(Self.limitForSession))
        }
        return new.id
    }

    private static func question(_ id: String, at url: PortalURL, problem: Phrase?) -> PortalAnswer
    {
        let fields: HTML = .hidden(field, id) + .field(.password(problem: problem?.localized))
        var page: PortalPage = PortalPage(
            Phrase("Enter your password"),
            body: .narrow(
                .paragraph(
                    tr("This step affects who can act for the account. Your input is kept.")),
                .form(url, tr("Continue"), fields)))
        page.status = .forbidden
        return .page(page)
    }

    private static var expired: PortalAnswer {
        .problem(
            Phrase("This form is no longer waiting"),
            tr("It was sent already, or has expired. Check the result before you send it again."),
            .conflict)
    }
}
