import Client
import HTTPTypes
import Localization
import Markup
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

    let routes: PortalRoutes
    let visitor: Visitor

    func list(_ query: FormValues) async throws -> PortalAnswer {
        .page(ReviewListView(model: try await .load(query, visitor, routes)).page)
    }

    func page(of id: String, _ query: FormValues = FormValues(), notice: HTML = .empty) async throws
        -> PortalAnswer
    {
        guard let entry = UInt64(decimal: id),
            let model = try await ReviewModel.load(LogIndex(entry), query, visitor, routes)
        else {
            return .problem(
                Phrase("No such review"),
                tr("Choose from <a>the list</a>.", link: ReviewListModel.path), .notFound)
        }
        return .page(ReviewView(model: model, notice: notice).page)
    }

    func decide(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id), let decision = Decision(rawValue: values["do"])
        else { return .redirect(ReviewListModel.path) }
        do {
            let review = try await ReadReview(LogIndex(entry), routes.client)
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
