import Client
import FormData
import Ledger
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// One review, with a page of its readings and the month around one of them.
struct ReviewModel {
    /// The user's part in the review.
    enum Role {
        case owner, reviewer, observer
        /// A reviewer who sponsors the owner or acts for it.
        case relatedReviewer
    }

    var review: V1.Review
    let ownerName: String
    var role: Role
    let summary: V1.ReadSummary?
    let readings: [V1.Reading]
    var deviceNames: [DeviceID: String] = [:]
    var chart: (device: DeviceID, month: V1.DeviceMonth)?
    /// The charted device, with its months.
    var history: (device: V1.Device, months: [V1.DeviceMonth])?
    /// Whether the user can send the owner a reason, which is a case.
    var asksReason: Bool = false
    /// The cursor of this page of readings.
    var cursor: String?
    var links = PageLinks()

    /// Nil if there is no such review.
    static func load(
        _ entry: LogIndex, _ query: FormValues, _ visitor: Visitor, _ context: PortalContext,
        _ summaries: ReadSummaries
    ) async throws -> ReviewModel? {
        let client = context.client
        let cursor = query.filled("cursor")
        guard let review = try await client.find(.review(entry)) else { return nil }
        let owner = try await client.get(.account(review.account))
        let page = try await client.page(.readings(recordedBy: entry), after: cursor)
        var model = ReviewModel(
            review: review, ownerName: owner.name, role: role(of: visitor, owner),
            summary: try await summaries.of([entry])[entry], readings: page.items,
            cursor: cursor, links: PageLinks(review.path, query, next: page.next))
        model.asksReason = model.role == .reviewer && visitor.roles.contains(.admin)
        if owner.id == visitor.account {
            model.deviceNames = try await context.names(
                of: page.items.map(\.device), ownedBy: owner.id)
        }
        if let chosen = page.items.first(where: { $0.row == Int(query["row"]) }) ?? page.items.first
        {
            let months = try await client.all(.months(of: chosen.device))
            model.history = (try await client.get(.device(chosen.device)), months)
            model.chart = months.first { $0.month == CivilMonth(chosen.start) }.map {
                (chosen.device, $0)
            }
        }
        return model
    }

    private static func role(of visitor: Visitor, _ owner: V1.Account) -> Role {
        if owner.id == visitor.account {
            return visitor.roles.contains(.metering) ? .owner : .observer
        }
        guard visitor.isReviewer else { return .observer }
        return owner.sponsor == visitor.account || owner.delegates.contains(visitor.account)
            ? .relatedReviewer : .reviewer
    }
}
