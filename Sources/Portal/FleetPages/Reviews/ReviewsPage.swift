import Client
import FormData
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles readings above the expected generation: reviewers release or reject them, and owners
/// withdraw them or issue their certificates.
struct ReviewsPage: VisitorPage {
    /// The values of the form's field `choice`, or `do` in a list.
    private enum Decision: String {
        case release
        case reject = "free"
        case issue = "mint"
    }

    let visit: Visit
    let summaries: ReadSummaries

    func list(_ query: FormValues, notice: HTML = .empty) async throws -> PortalAnswer {
        var view: ReviewListView = ReviewListView(
            model: try await .load(query, visitor, context, summaries), notice: notice)
        if visitor.isReviewer {
            let flagged: Set<DeviceID> = Set(try await flaggedDevices().map(\.device))
            view.queue =
                QueueView(queue: try await ReviewQueue(of: business), flagged: flagged).card
        }
        return .page(view.page)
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
        let issued: [Phrase] = try await signer.issueReleased(
            held.reversed().map(\.entry), channel: .web)
        return try await list(
            FormValues(), notice: tally.notice(.sentences([result] + issued.map { HTML($0) })))
    }

    func page(of id: String, _ form: FormState = FormState()) async throws -> PortalAnswer {
        guard let model = try await model(of: id, form.values) else {
            return .problem(
                Phrase("No such review"),
                tr("Choose from <a>the list</a>.", link: .reviews), .notFound)
        }
        var view: ReviewView = ReviewView(model: model, form: form)
        if let device = model.history?.device {
            view.reports = try await screenReports(of: [device])
        }
        return .page(view.page)
    }

    private func model(of id: String, _ query: FormValues) async throws -> ReviewModel? {
        guard let entry = UInt64(decimal: id) else { return nil }
        return try await ReviewModel.load(LogIndex(entry), query, visitor, context, summaries)
    }

    func decide(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let model = try await model(of: id, FormValues()),
            let decision = Decision(rawValue: values.filled("choice") ?? values["do"])
        else { return .redirect(.reviews) }
        if decision == .reject, model.asksReason, values.filled("note") == nil {
            let problems: [String: String] = ["note": Phrase("Say why you reject them.").localized]
            return try await refused(page(of: id, FormState(values: values, problems: problems)))
        }
        if decision != .issue, [.owner, .reviewer].contains(model.role),
            !ConfirmationPage.isConfirmed(values)
        {
            return ReviewView(model: model).confirmation(releases: decision == .release, values)
        }
        let state: FormState = try await submit(values) {
            try await perform(decision, on: model.review.entry, note: values.filled("note"))
        }
        return try await page(of: id, state)
    }

    private func perform(_ decision: Decision, on entry: LogIndex, note: String?) async throws
        -> HTML
    {
        if decision == .issue {
            _ = try await ReadReview(entry, client).mint(signer, channel: .web)
            return try await client.get(.deferredEvidence(entry)).waitingRows == nil
                ? tr("The certificates are issued.")
                : tr("The readings are issued as far as an approval covers their devices.")
        }
        if decision == .reject, note == nil {
            _ = try await ReadReview(entry, client).submit(.free, signer, channel: .web)
            return tr("Your decision is on the ledger.")
        }
        let fields: [RequestField: String?] = [.document: entry.urlText, .note: note]
        let procedure: Procedure = decision == .release ? .approve : .reject
        return HTML(try await business.perform(procedure) { fields[$0] ?? nil }.message)
    }
}
