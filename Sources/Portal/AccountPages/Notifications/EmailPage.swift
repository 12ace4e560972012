import Client
import FormData
import HTTPTypes
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Handles a user's email address and choice of topics.
struct EmailPage: VisitorPage {
    let visit: Visit

    private var key: PublicKey { visitor.key.publicKey }

    func page(
        _ values: FormValues = FormValues(), problems: [String: Phrase] = [:], notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard pages.sendsMail else {
            return .problem(
                Phrase("Email settings"), tr("This portal does not send email."), .notFound)
        }
        return .page(
            EmailView(
                mailbox: try await store.mailbox(of: key), topics: topics,
                typed: values.filled("address"), problems: problems.mapValues(\.localized),
                notice: notice
            ).page)
    }

    /// The topics that can concern this user's account.
    private var topics: [NoticeTopic] {
        let oversees: Bool = visitor.isReviewer || visitor.isAttestor || visitor.isRegistry
        return NoticeTopic.allCases.filter {
            ($0 != .oversight || oversees) && ($0 != .readings || visitor.generates)
        }
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard pages.sendsMail else { return try await page() }
        guard values["do"] == "topics" else { return try await setAddress(values) }
        let hidden: Set<NoticeTopic> = try await store.mailbox(of: key).muted
            .subtracting(topics)
        let unchecked: [NoticeTopic] = topics.filter {
            $0.isOptional && !values.all("topic").contains($0.rawValue)
        }
        try await store.mute(unchecked + hidden, for: key)
        return try await page(notice: .done(tr("Your choice is saved.")))
    }

    /// Asks for the password, since another address would divert the security mail.
    private func setAddress(_ values: FormValues) async throws -> PortalAnswer {
        let address: String = values["address"]
        guard Mailbox.isAddress(address) else {
            let problem: Phrase = Phrase("Enter one email address, without accents or a name.")
            return try await page(values, problems: ["address": problem])
        }
        if let problem = try await passwordProblem(values) {
            return try await page(values, problems: ["password": problem])
        }
        let now: UInt64 = context.clock.seconds
        guard try await store.requestConfirmation(of: address, for: key, at: now) else {
            let problem: Phrase = Phrase("Too many links were sent today. Try again tomorrow.")
            return try await page(values, problems: ["address": problem])
        }
        return .redirect(.email)
    }

    /// Opening the link confirms nothing, because mail filters open links too.
    static func confirmation(code: String, isSent: Bool, _ store: PortalStore) async throws
        -> PortalAnswer
    {
        let now: UInt64 = store.clock.seconds
        guard let address = try await store.pendingAddress(code: code, at: now) else {
            return .page(EmailView.expiredLink)
        }
        guard isSent else { return .page(EmailView.question(address, code: code)) }
        let isConfirmed: Bool = try await store.confirmAddress(code: code, at: now)
        return .page(isConfirmed ? EmailView.confirmed(address) : EmailView.expiredLink)
    }
}
