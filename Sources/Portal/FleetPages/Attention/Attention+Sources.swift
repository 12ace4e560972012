import Localization
import Markup
import PortalCore
package import PortalImports
import PortalKit

extension Attention {
    /// The overview's entries about one source.
    package static func items(of connection: Connection, _ counts: SiteCounts) -> [Attention] {
        func item(_ kind: NoticeKind, _ tone: Tone, _ detail: Phrase) -> Attention {
            Attention(
                .plug, tone,
                kind.sentence(
                    amount: UInt64(counts.silent), name: Phrase(value: .user(connection.name))),
                detail,
                Phrase("View source"), to: connection.path)
        }
        let reason: Phrase = connection.problem ?? Phrase("The portal keeps trying.")
        guard connection.state == .active else { return [item(.sourceStopped, .bad, reason)] }
        let hasFailed: Bool =
            connection.failures >= Connection.failuresToReport || counts.failing > 0
        let items: [Attention?] = [
            hasFailed
                ? item(connection.inbox == nil ? .sourceFailed : .sourceRefused, .waiting, reason)
                : nil,
            counts.silent > 0
                ? item(.sourceSilent, .waiting, Phrase("Check the plant and its logger.")) : nil,
            findings(of: connection, counts), proposals(of: connection, counts),
        ]
        return items.compactMap(\.self)
    }

    static func findings(of connection: Connection, _ counts: SiteCounts) -> Attention? {
        guard counts.findings > 0 else { return nil }
        return Attention(
            .warning, .waiting,
            Phrase(
                "{count} reading from {source} differs from the ledger",
                plural: "{count} readings from {source} differ from the ledger",
                count: counts.findings, ["source": PhraseValue.user(connection.name)]),
            Phrase("The ledger has refused them, or their correction."), Phrase("View differences"),
            to: .sourceFindings(connection.id))
    }

    static func proposals(of connection: Connection, _ counts: SiteCounts) -> Attention? {
        guard counts.proposed > 0 else { return nil }
        return Attention(
            .plug, .neutral,
            Phrase(
                "{count} site of {source} awaits your confirmation",
                plural: "{count} sites of {source} await your confirmation",
                count: counts.proposed, ["source": PhraseValue.user(connection.name)]),
            Phrase("Nothing is recorded until you confirm."), ConfirmationPage.title,
            to: .sourceReview(connection.id))
    }
}
