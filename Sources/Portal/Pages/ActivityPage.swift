import Catalogue
import Client
import Foundation
import Ledger
import Markup
import Primitives
import Wire

/// Who did what for an account, and how.
struct ActivityPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(_ values: FormValues) async throws -> PortalAnswer {
        let account = visitor.account
        let cursor = values["cursor"].filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
        let answer = try await routes.client.json(
            "/v1/transactions?account=\(account)&limit=50"
                + (cursor.isEmpty ? "" : "&cursor=\(cursor)"))
        let list = try await list(answer.items)
        let next = answer["next"]?.string
        let more: HTML =
            next.map { "<p><a href=\"/my/activity?cursor=\($0)\">Earlier</a></p>\n" } ?? .empty
        return .page(
            title: "Activity", place: "/my/activity",
            body: """
                <section>
                \(list)\(more)\
                <p><a href="/transactions?account=\(account.description)">On the ledger, with \
                a file for spreadsheets</a></p></section>

                """)
    }

    /// What others did since the person was here the last time, or else what happened last; and
    /// whether the account has done little yet.
    func latest() async throws -> (section: HTML, isNew: Bool) {
        let answer = try await routes.client.json(
            "/v1/transactions?account=\(visitor.account)&limit=20")
        let all = answer.items
        let uploads = try await routes.store.uploadKeys(of: [visitor.key.publicKey])
        let own = ([visitor.key.publicKey] + uploads.values).map(\.hex)
        let news = all.filter { item in
            let isOwn =
                item["signers"]?.array?.contains {
                    own.contains($0.text("publicKey"))
                } ?? false
            return item.time("time") > visitor.since && !isOwn
        }
        let isNew = all.count < 5
        if !news.isEmpty {
            return (HTML.section("Since your last visit", try await list(news)), isNew)
        }
        guard !all.isEmpty else { return (.empty, isNew) }
        return (HTML.section("Latest activity", try await list(Array(all.prefix(5)))), isNew)
    }

    private func list(_ items: [CanonicalJSON]) async throws -> HTML {
        let names = try await names(items)
        var sentences = EntrySentences(routes.client, for: visitor.account)
        var told: [HTML] = []
        for item in items {
            let sentence = try await sentences.sentence(item)
            let channel = ProtoChannel(word: item.text("channel"))?.label ?? ""
            told.append(
                HTML.event(
                    .check, .empty,
                    "<strong>\(HTML.link("/entries/\(item.text("entry"))", sentence))</strong>",
                    "\(who(item, names)) · \(channel)", HTML.ago(item.time("time"))))
        }
        return HTML.feed(told)
    }

    private func who(_ item: CanonicalJSON, _ names: [String: HTML]) -> HTML {
        item["signers"]?.array?.compactMap { names[$0.text("publicKey")] }.first ?? .empty
    }

    /// The person behind each key that signed, or the account that acted with it.
    private func names(_ items: [CanonicalJSON]) async throws -> [String: HTML] {
        let people = try await routes.store.names(in: visitor.account)
        let keys = Set(
            items.flatMap { $0["signers"]?.array ?? [] }.map { $0.text("publicKey") })
        var names: [String: HTML] = [:]
        for key in keys {
            if let name = PublicKey(hex: key).flatMap({ people[$0] }) {
                names[key] = HTML(user: name)
                continue
            }
            guard let record = try await routes.client.jsonIfPresent("/v1/keys/\(key)") else {
                // A takeover key signs once, and is none of the account's keys.
                names[key] = "The recovery sheet"
                continue
            }
            let account = record.text("account")
            names[key] =
                account == "\(visitor.account)"
                ? "A key file" : HTML.link("/accounts/\(account)", HTML(account))
        }
        return names
    }
}
