import Client
import FormData
import Markup
package import PortalCore
package import Primitives
import Synchronization

/// Pages that answer a form, for as long as somebody may come back to them: the browser is led to
/// an address that can be loaded again, which does nothing again.
package final class KeptAnswers: Sendable {
    private struct Kept {
        let page: PortalPage
        let key: PublicKey
        let account: AccountID
        /// The user's own account, whose room it takes.
        let owner: AccountID
        let number: Int
        let until: UInt64
    }

    private static let seconds: UInt64 = 600
    /// For each account. Its oldest pages make room.
    private static let limit = 50
    /// The parameter that names one.
    static let name = "answer"

    private let clock: WallClock
    private let kept = Mutex<[String: Kept]>([:])

    init(_ clock: WallClock) { self.clock = clock }

    /// - Returns: where the page is from now on, for this person alone.
    package func keep(_ page: PortalPage, at path: PortalURL, for visitor: Visitor) -> PortalURL {
        path.with(KeptAnswers.name, store(page, for: visitor))
    }

    private func store(_ page: PortalPage, for visitor: Visitor) -> String {
        let id = Seal.random(16).hex
        let now = clock.seconds
        kept.withLock { kept in
            kept = kept.filter { $0.value.until > now }
            let own: [(key: String, value: Kept)] = kept.filter { $0.value.owner == visitor.own }
                .sorted { $0.value.number > $1.value.number }
            for old in own.dropFirst(KeptAnswers.limit - 1) { kept[old.key] = nil }
            kept[id] = Kept(
                page: page, key: visitor.key.publicKey, account: visitor.account,
                owner: visitor.own, number: (own.first?.value.number ?? 0) + 1,
                until: now + KeptAnswers.seconds)
        }
        return id
    }

    /// - Returns: the URL at which the live page shows the notice.
    func keep(notice: HTML, at path: PortalURL, for visitor: Visitor) -> PortalURL {
        path.with("done", store(PortalPage(title: "", heading: .empty, body: notice), for: visitor))
    }

    /// A notice is shown once, since the page below it moves on.
    func takeNotice(_ query: FormValues, for visitor: Visitor) -> HTML {
        kept.withLock { kept in
            guard kept[query["done"]]?.key == visitor.key.publicKey else { return .empty }
            return kept.removeValue(forKey: query["done"])?.page.body ?? .empty
        }
    }

    /// The pages may show data that has been erased since.
    package func forget(of account: AccountID) {
        kept.withLock { $0 = $0.filter { $0.value.account != account } }
    }

    /// Nil for one that is not there any more, or another person's.
    func page(_ query: FormValues, for visitor: Visitor) -> PortalPage? {
        guard let id = query.filled(KeptAnswers.name), let found = kept.withLock({ $0[id] }),
            found.key == visitor.key.publicKey, found.until > clock.seconds
        else { return nil }
        return found.page
    }
}
