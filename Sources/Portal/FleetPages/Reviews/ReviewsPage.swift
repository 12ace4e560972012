import Client
import FormData
import HTTPTypes
import Ledger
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
        if Decision(rawValue: values["do"]) == .issue {
            let state: FormState = try await submit(values) { try await issue(nil, values) }
            return try await list(FormValues(), notice: state.notice)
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
        let state: FormState = try await submit(values) {
            try await result(of: "release-readings", .attesting, values) {
                try await ReviewSteps(business: business, plan: $0).releaseAll(
                    of: owner, through: latest)
            }
        }
        return try await list(FormValues(), notice: state.notice)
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
            try await perform(decision, on: model.review, values)
        }
        return try await page(of: id, state)
    }

    private func perform(_ decision: Decision, on held: V1.Review, _ values: FormValues)
        async throws -> HTML
    {
        guard decision != .issue else { return try await issue(held.entry, values) }
        return try await result(of: "decide-readings", [.attesting, .metering], values) {
            try await ReviewSteps(business: business, plan: $0).decide(
                held.entry, decision == .release ? .release : .free, note: values.filled("note"))
        }
    }

    private func issue(_ entry: LogIndex?, _ values: FormValues) async throws -> HTML {
        try await result(of: "issue-readings", .metering, values) {
            try await ReviewSteps(business: business, plan: $0).issueReleased(entry)
        }
    }
}
