import Localization
import Primitives

/// News for the users of one account. Pages, mail and webhooks all show the same notices.
///
/// It holds no private data, such as the name of a device, a file or an applicant.
struct Notice: Equatable, Sendable {
    var kind: NoticeKind
    var account: AccountID
    /// Identifies the cause, so that a repeated one is stored once.
    var source: String
    var time: Timestamp
    /// In the kind's unit.
    var amount: UInt64 = 0
    /// The other account, such as the sender of certificates.
    var party: AccountID?
    /// The name of ``party``, or of the user, token or webhook concerned.
    var name: Phrase?
    /// The client that it concerns, if ``account`` acts for others.
    var client: AccountID?
    var clientName: String = ""
    /// Set if only the holder of this key is notified.
    var user: PublicKey?
    /// The latest ledger entry that contributed.
    var entry: LogIndex?
    /// Replaces the kind's page.
    var page: PortalURL?

    var path: PortalURL { page ?? kind.rule.path }

    /// A client's page opens only after switching to the client, which the list offers.
    var outsidePath: PortalURL { client == nil ? path : .notifications }

    /// The same in every channel and attempt.
    var id: String {
        let numbers: [UInt64] = [account, party, client].map { $0?.rawValue ?? 0 } + [amount]
        let text: String = "\(kind.rawValue) \(source) \(time.rawValue) \(numbers)"
        return "notice_" + Digest.sha256(Array(text.utf8)).hex.prefix(32)
    }

    var title: Phrase {
        let sentence: Phrase = kind.sentence(amount: amount, name: name ?? Phrase(verbatim: ""))
        guard client != nil else { return sentence }
        return Phrase(
            "{client}: {news}", ["client": PhraseValue.user(clientName), "news": sentence])
    }

    /// For webhooks and tokens.
    func json(portal address: String) -> CanonicalJSON {
        func text(_ id: AccountID?) -> CanonicalJSON { id.map { .string("\($0)") } ?? .null }
        return [
            "id": .string(id), "kind": .string(kind.rawValue), "account": text(account),
            "topic": .string(kind.rule.topic.rawValue), "party": text(party),
            "client": text(client), "amount": .string(String(amount)),
            "entry": entry.map { .unsigned($0.rawValue) } ?? .null,
            "time": .string(time.description), "text": .string(title.description),
            "url": .string(address + outsidePath.text),
        ]
    }
}
