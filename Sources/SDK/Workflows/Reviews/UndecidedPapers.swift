package import Client
package import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The papers that await a reviewer, the oldest first, each with the devices that are not decided.
struct UndecidedPapers {
    /// Each has to be opened, and may name 10,000 devices.
    private static let limit: Int = 20

    private(set) var papers: [(document: OpenedDocument, devices: DeviceRanges?)] = []
    /// The number of later papers, which are not loaded.
    private(set) var more: Int = 0

    init(of business: Business) async throws {
        let account: AccountID = business.account
        let headers: [V1.DocumentHeader] = try await business.client.all(
            .documents(party: account, kind: .evidence))
        let replies: [LogIndex: [V1.DocumentHeader]] = Dictionary(
            grouping: headers.filter { $0.author == account }, by: \.thread)
        let start: Timestamp = try await business.client.startOfApprovals() ?? Timestamp(0)
        let reviews: [LogIndex: [Review]] = try await Self.reviews(
            by: account, validFrom: start, business.client)
        // A revision of the papers reopens them.
        func answers(to papers: V1.DocumentHeader) -> (
            replies: [V1.DocumentHeader], reviews: [Review]
        ) {
            let all: [Review] = reviews[papers.number, default: []].filter {
                $0.entry > papers.entry
            }
            // So does a switch to approvals, for which older reviews do not count.
            let current: [Review] = all.filter { !$0.isOutdated }
            let since: Timestamp = all.count > current.count ? start : Timestamp(0)
            return (
                replies[papers.number, default: []].filter {
                    $0.number > papers.entry && $0.time >= since
                }, current
            )
        }
        var untouched: [V1.DocumentHeader] = []
        var begun: [(papers: V1.DocumentHeader, latest: LogIndex)] = []
        for papers in headers.reversed()
        where papers.thread == papers.number && papers.author != account && !papers.withdrawn {
            let found: (replies: [V1.DocumentHeader], reviews: [Review]) = answers(to: papers)
            if let latest = (found.reviews.map(\.entry) + found.replies.map(\.number)).max() {
                begun.append((papers, latest))
            } else {
                untouched.append(papers)
            }
        }
        more = max(untouched.count - Self.limit, 0)
        // Only its contents tell whether a decision was about all devices, so the latest ones are
        // read.
        let recent: [V1.DocumentHeader] = begun.sorted { $0.latest > $1.latest }.map(\.papers)
            .enumerated().filter {
                $0 < Self.limit || answers(to: $1).reviews.contains(where: \.isOfProductLine)
            }.map(\.element)
        let opened: [OpenedDocument] = try await business.documents.open(
            untouched.prefix(Self.limit) + recent + recent.flatMap { answers(to: $0).replies })
        try await add(opened, for: business) { answers(to: $0).reviews }
    }

    private mutating func add(
        _ opened: [OpenedDocument], for business: Business, reviews: (V1.DocumentHeader) -> [Review]
    ) async throws {
        let threads: [DocumentThread] = Dictionary(grouping: opened, by: \.header.thread).values
            .compactMap { DocumentThread($0) }.sorted { $0.number > $1.number }
        for thread in threads where !thread.describesProductLine(for: business.account) {
            try await add(thread, after: reviews(thread.first.header), business.client)
        }
        for thread in threads where thread.describesProductLine(for: business.account) {
            try await add(beyond: thread, business.client)
        }
        papers.sort { $0.document.header.number < $1.document.header.number }
    }

    /// The owner's unapproved devices that no other papers in the queue name.
    private mutating func add(beyond line: DocumentThread, _ client: NodeClient) async throws {
        let all: DeviceRanges = try await client.survey.unapproved(of: line.first.header.author)
        let open: DeviceRanges = papers.compactMap(\.devices).reduce(
            all.removing(line.declinedDevices)
        ) { $0.removing($1) }
        if open.count > 0 { papers.append((line.first, open)) }
    }

    private mutating func add(
        _ thread: DocumentThread, after approvals: [Review], _ client: NodeClient
    ) async throws {
        let named: DeviceRanges? = thread.first.devices()
        let open: DeviceRanges? = named.map { named in
            approvals.reduce(named.removing(thread.declinedDevices)) { $0.removing($1.devices) }
        }
        let isUntouched: Bool = approvals.isEmpty && thread.documents.count == 1
        // A question decides nothing, so the papers stay.
        if isUntouched || open?.count ?? 0 > 0 {
            papers.append((thread.first, open))
        } else if let waiting = try await Self.waiting(after: approvals, client) {
            papers.append((thread.first, waiting))
        }
    }

    /// The devices of approvals that named no first day, if their earlier energy still waits.
    private static func waiting(after approvals: [Review], _ client: NodeClient) async throws
        -> DeviceRanges?
    {
        let all: DeviceRanges = .init(Set(approvals.flatMap(\.devices.devices)))
        let open: DeviceRanges = approvals.filter(\.isFinal).reduce(all) { $0.removing($1.devices) }
        guard open.count > 0, try await client.survey.sums(of: open).waitingWattHours > 0 else {
            return nil
        }
        return open
    }

    private struct Review {
        let entry: LogIndex
        let devices: DeviceRanges
        let isOutdated: Bool
        /// Whether it names a first day, or revokes.
        let isFinal: Bool
        let isOfProductLine: Bool
    }

    /// By the number of their papers.
    private static func reviews(
        by account: AccountID, validFrom start: Timestamp, _ client: NodeClient
    ) async throws
        -> [LogIndex: [Review]]
    {
        var reviews: [LogIndex: [Review]] = [:]
        for entry in try await client.all(.transactions(account: account, action: .reviewDocument))
        {
            guard entry.account == account, case .reviewDocument(let review) = entry.action else {
                continue
            }
            reviews[review.document, default: []].append(
                Review(
                    entry: entry.entry, devices: DeviceRanges(kept: review.devices),
                    isOutdated: entry.time < start && !review.devices.isEmpty,
                    isFinal: review.firstDay != nil || review.revoke,
                    isOfProductLine: review.seenBefore != nil))
        }
        return reviews
    }
}

extension OpenedDocument {
    /// Nil also beyond the form's limit, which another program may have ignored.
    package func devices(in field: String = "devices") -> DeviceRanges? {
        guard let named = DeviceRanges(fields[field] ?? ""),
            named.count <= ProjectPresentation.deviceLimit
        else { return nil }
        return named
    }
}

extension DocumentThread {
    /// The devices that a reviewer has declined since the papers were last revised.
    package var declinedDevices: DeviceRanges { devices(declinedAfter: first.header.entry) }

    /// The devices that a reviewer has declined after an entry.
    package func devices(declinedAfter entry: LogIndex) -> DeviceRanges {
        let declines: [DeviceRanges] = documents.dropFirst()
            .filter { $0.header.author != first.header.author && $0.header.number > entry }
            .compactMap { $0.devices(in: "declined") }
        return DeviceRanges(Set(declines.flatMap(\.devices)))
    }
}
