import Client
import Custody
import FormData
import HTTPTypes
import Localization
import Markup
import PortalKit
import Primitives
import Wire

/// Handles readings above the expected generation: reviewers release or reject them, and owners
/// withdraw them or issue their certificates.
struct ReviewsPage: VisitorPage {
    /// The values of the form's field `do`.
    private enum Decision: String {
        case release
        case reject = "free"
        case issue = "mint"
    }

    let visit: Visit
    let summaries: ReadSummaries

    func list(_ query: FormValues, notice: HTML = .empty) async throws -> PortalAnswer {
        .page(
            ReviewListView(
                model: try await .load(query, visitor, context, summaries), notice: notice
            ).page)
    }

    /// Releases all held readings of one owner, or issues all of the account's released ones.
    func decideAll(_ values: FormValues) async throws -> PortalAnswer {
        var tally = BulkTally()
        if Decision(rawValue: values["do"]) == .issue {
            let ready = try await client.readingsToMint(of: visitor.account).ready
            let released = try await client.all(
                .reviews(account: visitor.account, status: .released))
            let entries = Set(released.map(\.entry))
            try await signer.mint(ready.filter { entries.contains($0.entry) }, channel: .web) {
                tally.add($0, $1)
            }
            return try await list(FormValues(), notice: tally.issued)
        }
        guard Decision(rawValue: values["do"]) == .release, visitor.isReviewer,
            let owner = try await OwnerFilter.load(values, client).account
        else { return .redirect(.reviews) }
        // Readings that arrive after the question are not part of the answer.
        let latest = UInt64(decimal: values["latest"]) ?? .max
        let held = try await client.all(.reviews(account: owner, status: .held))
            .filter { $0.entry.rawValue <= latest }
        guard ConfirmationPage.isConfirmed(values) || held.isEmpty else {
            let name = try await client.get(.account(owner)).name
            return ReviewListView.confirmRelease(of: held, by: name, values)
        }
        try await signer.review(held.reversed(), .release, channel: .web) { tally.add($0, $1) }
        let result = tr(
            "You have released {count} entry.", plural: "You have released {count} entries.",
            count: tally.done)
        return try await list(FormValues(), notice: tally.notice(result))
    }

    func page(of id: String, _ query: FormValues = FormValues(), notice: HTML = .empty) async throws
        -> PortalAnswer
    {
        guard let entry = UInt64(decimal: id),
            let model = try await ReviewModel.load(
                LogIndex(entry), query, visitor, context, summaries)
        else {
            return .problem(
                Phrase("No such review"),
                tr("Choose from <a>the list</a>.", link: .reviews), .notFound)
        }
        return .page(ReviewView(model: model, notice: notice).page)
    }

    func decide(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id), let decision = Decision(rawValue: values["do"])
        else { return .redirect(.reviews) }
        do {
            let review = try await ReadReview(LogIndex(entry), client)
            switch decision {
            case .release: _ = try await review.submit(.release, signer, channel: .web)
            case .reject: _ = try await review.submit(.free, signer, channel: .web)
            case .issue: _ = try await review.mint(signer, channel: .web)
            }
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: .notice(HTML(reason.phrase), .bad))
        }
        let result =
            decision == .issue
            ? tr("The certificates are issued.") : tr("Your decision is on the ledger.")
        return try await page(of: id, notice: .done(result))
    }
}
