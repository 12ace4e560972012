import Client
package import Ledger
import LedgerSchema
import PortalCore
package import Primitives
import Wire
import Workflows

/// Papers that an active reviewer has, with the replies since their latest version.
private struct SentPapers: Sendable {
    let first: DocumentRecord
    let replies: [DocumentRecord]
    let reviewer: String

    var numbers: [LogIndex] { ([first] + replies).map(\.number) }

    /// Newest first.
    static func all(of party: AccountID, _ chain: any ProgressQueries) throws -> [SentPapers] {
        let documents: [DocumentRecord] = try chain.papers(of: party).filter { !$0.value.withdrawn }
        let threads: [LogIndex: [DocumentRecord]] = .init(grouping: documents, by: \.thread)
        return try documents.filter { $0.thread == $0.number }.compactMap { first in
            for id in first.value.readers.map({ AccountID($0) }) {
                guard let reader = try chain.ledgerState.account(id), reader.kind.mayReview,
                    try chain.ledgerState.standing(ofReviewer: id) == .active
                else { continue }
                return SentPapers(
                    first: first,
                    replies: threads[first.number, default: []].filter {
                        $0.position > first.value.entry
                    },
                    reviewer: reader.legalName.isEmpty ? id.description : reader.legalName)
            }
            return nil
        }.sorted { $0.first.value.entry > $1.first.value.entry }
    }

    /// Changes the obstacle of the devices that these papers are about.
    ///
    /// - Parameter open: the indices of the owner's devices that no later papers name.
    func apply(
        _ fields: [LogIndex: [String: String]], to devices: inout [DeviceProgress],
        open: inout [DeviceID: Int]
    ) {
        func listed(_ field: String, in document: DocumentRecord) -> DeviceRanges? {
            fields[document.number]?[field].flatMap { DeviceRanges($0) }
        }
        let answers: [DocumentRecord] = replies.filter { $0.author != first.author }
        let declined: [DeviceRanges] = answers.compactMap { listed("declined", in: $0) }
        let terms: [LogIndex] = answers.map(\.number).filter {
            fields[$0]?[DocumentThread.productLineField] != nil
        }
        let isAsked: Bool = replies.prefix(1).contains {
            $0.author != first.author && !terms.contains($0.number)
                && listed("declined", in: $0) == nil
        }
        let named: DeviceRanges = listed("devices", in: first) ?? DeviceRanges(kept: [])
        for id in terms.isEmpty ? Array(named.devices) : Array(open.keys) {
            guard let index = open[id] else { continue }
            let isOfLine: Bool =
                !terms.isEmpty && devices[index].watts <= LedgerLimits.productLineWatts
                && !devices[index].isApproved && devices[index].obstacle != .paused
            guard isOfLine || named.contains(id) && devices[index].papersFrom < first.value.entry
            else { continue }
            open[id] = nil
            devices[index].subject = first.number
            devices[index].obstacle = isAsked && !isOfLine ? .question : .withReviewer
            if declined.contains(where: { $0.contains(id) }) { devices[index].obstacle = .declined }
        }
    }
}

extension VisitorPage {
    /// The progress of the user's own devices, or of its clients'.
    package func progress(of owners: [AccountID], among devices: DeviceRanges? = nil) async throws
        -> FleetProgress
    {
        try await progress(among: devices) { chain in
            try owners.map { owner in
                (owner, try SentPapers.all(of: owner, chain).filter { $0.first.author == owner })
            }
        }
    }

    /// The progress of the owners who have sent the user papers, by those papers alone.
    package func progressOfReviewedOwners() async throws -> FleetProgress {
        try await progress(among: nil) { [account = visitor.account] chain in
            Dictionary(grouping: try SentPapers.all(of: account, chain), by: \.first.author).map {
                ($0, $1)
            }
        }
    }

    private func progress(
        among wanted: DeviceRanges?,
        _ load: @escaping @Sendable (any ProgressQueries) throws -> [(AccountID, [SentPapers])]
    ) async throws -> FleetProgress {
        typealias Fleet = (devices: [DeviceProgress], papers: [SentPapers])
        let now: Timestamp = context.clock.now
        let found: (fleets: [Fleet], approvalsFrom: UInt64) = try await pages.node.chain.read {
            chain in
            let fleets: [Fleet] = try load(chain).map { owner, papers in
                let devices: [DeviceProgress] = try chain.progress(
                    of: owner, among: wanted, at: now)
                return (devices, devices.contains(where: \.takesPapers) ? papers : [])
            }
            return (fleets, try chain.ledgerState.parameters(at: now)?.approvalsFrom ?? 0)
        }
        let papers: [SentPapers] = found.fleets.flatMap(\.papers)
        let fields: [LogIndex: [String: String]] = try await fields(of: papers)
        var all: [DeviceProgress] = []
        for var fleet in found.fleets {
            var open: [DeviceID: Int] = [:]
            for (index, device) in fleet.devices.enumerated() where device.takesPapers {
                open[device.id] = index
            }
            for one in fleet.papers where !open.isEmpty {
                one.apply(fields, to: &fleet.devices, open: &open)
            }
            all += fleet.devices
        }
        var progress: FleetProgress = .init(all)
        progress.approvalsFrom = Timestamp(found.approvalsFrom)
        for one in papers {
            progress.papers[one.first.number] = (one.reviewer, Timestamp(one.first.value.time))
        }
        return progress
    }

    /// Only the state of each device is shown of them, so this node's copies need no role.
    private func fields(of papers: [SentPapers]) async throws -> [LogIndex: [String: String]] {
        var fields: [LogIndex: [String: String]] = [:]
        for number in papers.flatMap(\.numbers) {
            fields[number] = try await pages.node.heldDocument(number)?.fields
        }
        let elsewhere: [LogIndex] = papers.filter { $0.numbers.contains { fields[$0] == nil } }.map(
            \.first.number)
        for batch in elsewhere.batched(upTo: V1.pageLimit) {
            for document in try await business.threads(Array(batch)).flatMap(\.documents)
            where document.status == .found {
                fields[document.header.number] = document.fields
            }
        }
        return fields
    }

    /// The owners' names for their own devices.
    package func deviceNames(_ devices: [DeviceID]) async throws -> [DeviceID: String] {
        let profiles: [[String: String]] = try await pages.node.deviceProfiles(
            devices, context.clock.now)
        return zip(devices, profiles).reduce(into: [:]) { $0[$1.0] = $1.1["externalId"] }
    }
}
