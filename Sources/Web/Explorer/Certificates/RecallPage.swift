import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The public record of a recall: who found which energy false, and what is still owed.
struct RecallPage: Sendable {
    private static let holdersShown: Int = 200

    let gateway: any LedgerGateway

    func page(_ asked: PageRequest) async throws -> Page {
        let title: Phrase = Phrase("Recall {number}", ["number": PhraseValue.user(asked.id)])
        guard let number = UInt64(decimal: asked.id),
            let recall: RecallRecord = try await gateway.item(number)
        else { return Notices.notFound(title) }
        var names: AccountNames = AccountNames(gateway)
        let lead: HTML = tr(
            "{reviewer} opened a recall of {amount} kWh that {producer} produced.",
            [
                "reviewer": try await names.link(AccountID(recall.value.opener)),
                "amount": recall.value.terms.ranges.kilowattHours,
                "producer": try await names.link(AccountID(recall.value.terms.producer)),
            ])
        let state: Phrase = recall.status.explanation(
            until: CivilDay(Timestamp(recall.value.deadline)))
        let holders: HTML = try await holders(of: recall, &names)
        let facts: HTML = try await HTML.facts(of: recall, names: &names)
        return Page(
            title: title,
            body: HTML.lead(lead, HTML(state)) + HTML.section(tr("Details"), facts) + holders,
            json: "/v1/recalls/\(number)", path: "/recalls/\(number)",
            commands: ["drec recall list --producer \(AccountID(recall.value.terms.producer))"])
    }

    /// Nobody is named until a second reviewer has confirmed.
    private func holders(of recall: RecallRecord, _ names: inout AccountNames) async throws -> HTML
    {
        guard recall.value.confirmer > 0,
            let holders = try await gateway.scope(ofRecall: recall.entry)?.holders, !holders.isEmpty
        else { return .empty }
        var rows: [[HTML]] = []
        for holder in holders.prefix(Self.holdersShown) {
            let amounts: [UInt64] = [
                holder.kilowattHours, holder.redeemed, holder.replaced, holder.waived,
            ]
            rows.append(
                [try await names.link(holder.account)] + amounts.map { HTML(Digits.grouped($0)) })
        }
        let table: HTML = .table(
            tr("Recalled kWh by holder"),
            [
                .text(tr("Holder")), .number("kWh"), .number(tr("Redeemed")),
                .number(tr("Replaced")), .number(tr("Settled otherwise")),
            ],
            rows)
        let rest: Int = holders.count - rows.count
        return HTML.section(
            tr("Holders"), table + (rest > 0 ? .paragraph(Words.more(rest)) : .empty))
    }
}
