package import Ledger
package import LedgerSchema
package import Primitives
package import SwiftProtobuf
import Wire

/// Records as lists have them at a moment. However rare an item is, a page takes a bounded number
/// of looks.
package struct StoredRecords: RecordReader {
    let access: ChainAccess
    package let time: Timestamp
    let steps: ListSteps
    private let standing: StandingReader

    init(access: ChainAccess, time: Timestamp, steps: ListSteps = .page) {
        self.access = access
        self.time = time
        self.steps = steps
        standing = StandingReader(access, at: time)
    }

    package var state: any StateReader { access }

    package func message<Value: Message>(
        _ type: Value.Type, for key: StateKey
    ) throws -> Value? { try access.message(type, for: key) }

    package func oversight(of subject: OversightSubject) throws -> Oversight {
        var oversight: Oversight = Oversight()
        oversight.review = try access.validReview(of: subject)
        oversight.suspension = try access.suspension(of: subject)
        if case .account(let id) = subject,
            let used = try access.message(
                ProtoLimitValue.self, for: .limit(of: id, year: CivilDay(time).year))
        {
            oversight.approvedWatts = used.approvedWatts
        }
        if case .account(let id) = subject {
            oversight.declaration = try access.declaration(of: id)
            oversight.sponsorship = try access.sponsorship(of: id)
            if try access.account(id)?.kind.mayOwnDevices == true,
                let parameters = try access.parameters(at: time)
            {
                oversight.allowanceWattHours =
                    try access.allowance(of: id, parameters, at: time)?.left ?? 0
            }
        }
        guard case .device(let id) = subject else { return oversight }
        let baseline: ProtoBaselineValue = try access.baseline(of: id)
        oversight.waitingWattHours = baseline.waitingWattHours
        oversight.ties = baseline.ties
        oversight.pausedBy = try standing.recalls.pause(of: id, baseline)?.rawValue ?? 0
        if !baseline.hasApproval {
            oversight.formerReviewer = baseline.formerReviewer
            oversight.approvalEnded = baseline.formerSince
        }
        if baseline.hasApproval,
            try access.standing(ofReviewer: AccountID(baseline.approval.reviewer)) == .active
        {
            oversight.coverage = baseline.approval
        }
        if baseline.hasEarlierApproval,
            try access.standing(ofReviewer: AccountID(baseline.earlierApproval.reviewer)) == .active
        {
            oversight.earlierCoverage = baseline.earlierApproval
            oversight.earlierReview = try access.message(
                ProtoReviewValue.self, for: .review(subject))
        }
        return oversight
    }

    package func transactionID(at entry: LogIndex) throws -> Digest? {
        try access.transactionID(at: entry)
    }

    package func transaction(at entry: LogIndex) throws -> TransactionRecord? {
        try access.transaction(at: entry)
    }

    package func device(_ id: DeviceID) throws -> DeviceRecord? {
        try access.deviceRecord(id, at: time)
    }

    package func project(_ id: PoolID) throws -> PoolRecord? { try access.project(id) }

    package func refills(in range: DRECRange) throws -> [RefillRecord] {
        try access.refills(in: range)
    }

    package func findings(about lot: LotRecord) throws -> [Standing.Fact] {
        try standing.findings(about: lot)
    }

    package func registryRetirement(at entry: LogIndex) throws -> RetirementRecord? {
        try access.registryRetirement(at: entry)
    }

    package func lots(
        _ query: ListQuery<LotRecord>, behind position: LotPosition?, limit: Int
    ) throws -> ListPage<LotRecord, LotPosition> {
        var search = LotSearch(access, LotFilter(query), after: position, steps: steps)
        let page = try search.page(limit: limit)
        return ListPage(items: try standing.assessed(page.items), next: page.next)
    }

    package func certificates(
        _ query: ListQuery<CertificateRecord>, behind position: LotPosition?, limit: Int
    ) throws -> ListPage<CertificateRecord, LotPosition> {
        var from = StateKey(.certificate)
        var to = StateKey(.certificate, .max, .max, .max)
        if case .series(let series) = query[.certificateSeries] {
            from = .certificate(series, first: 0)
            to = .certificate(series, first: .max)
        }
        if let position {
            from = max(from, .certificate(position.series, first: position.serial.rawValue))
        }
        var programmes: Set<UInt64>?
        if case .number(let registrar) = query[.certificateAwaiting] {
            programmes = try access.programmes(of: AccountID(registrar))
        }
        var found: [CertificateRecord] = []
        for keys in try access.numberedRuns(query) ?? [from...max(from, to)] {
            var next = max(from, keys.lowerBound)
            let end = min(to, keys.upperBound)
            while found.count <= limit, next <= end,
                let run = try access.certificate(from: next, upTo: end)
            {
                if position.map({ $0 < run.position }) ?? true,
                    query.numbers.map(run.hasSome) ?? true,
                    try programmes.map({ try access.openWork(on: run, in: $0) != nil }) ?? true
                {
                    found.append(try standing.assessed(run))
                }
                next = .certificate(run.series, first: run.value.last + 1)
            }
        }
        return ListPage(found, limit: limit, position: \.position)
    }

    package func page<Item: NumberedItem>(
        _ query: ListQuery<Item>, behind number: UInt64?, limit: Int
    ) throws -> ListPage<Item, UInt64> {
        let isExact = query.isExact
        var search = try search(query)
        return try search.page(behind: number, limit: limit) { number in
            try Item.read(number, from: self).flatMap { isExact || query.takes($0) ? $0 : nil }
        }
    }

    package func count<Item: NumberedItem>(
        _ query: ListQuery<Item>, upTo limit: Int
    ) throws -> ListCount {
        let isExact = query.isExact
        var search = try search(query)
        return ListCount(
            of: try search.page(behind: nil, limit: limit) { number in
                if isExact { return true }
                return try Item.read(number, from: self).flatMap { query.takes($0) ? true : nil }
            })
    }

    private func search<Item: NumberedItem>(_ query: ListQuery<Item>) throws -> ListSearch {
        let isDescending = Item.isDescending
        var runs = try Item.list.filters.filter { $0.facet != .redemptionClaimant }.compactMap {
            filter in
            try query[filter.facet].map { value in
                switch filter.facet {
                case .deviceOwner: try access.run(.deviceAfter, of: value.posting)
                case .transactionAccount: try access.run(.accountEntryBefore, of: value.posting)
                // The index has an expired proposal as open until the next block.
                case .proposalStatus where value == .choice(ProtoProposalStatus.lapsed):
                    try all(Item.numbers)
                default: try access.run(filter.facet, value.posting, descending: isDescending)
                }
            }
        }
        for facet in Facet.lookups {
            guard let value = query[facet] else { continue }
            runs.append(try access.run(facet, value.posting, descending: isDescending))
        }
        if runs.isEmpty { runs = [try all(Item.numbers)] }
        return ListSearch(runs: runs, isDescending: isDescending, steps: steps)
    }

    /// All numbers that items may have.
    private func all(_ numbers: ItemNumbers) throws -> ItemRun {
        func counters() throws -> ProtoCountersValue {
            try access.message(ProtoCountersValue.self, for: .counters) ?? .init()
        }
        return switch numbers {
        case .accounts: access.run(from: 1, to: try counters().nextAccount)
        case .devices: access.run(from: 1, to: try counters().nextDevice)
        case .projects:
            access.run(from: PoolID.first.rawValue, to: try counters().nextProject)
        case .entries: try access.entryRun()
        case .leaves(.retirement): try access.retirementRun()
        case .leaves(let kind): access.leafRun(kind)
        }
    }
}

extension ChainAccess {
    /// A page of a list as it is at a moment.
    package func list<Item: Listed>(
        _ query: ListQuery<Item>, behind position: Item.Position? = nil, limit: Int,
        at time: Timestamp, steps: ListSteps = .page
    ) throws -> ListPage<Item, Item.Position> {
        let records = StoredRecords(access: self, time: time, steps: steps)
        return try Item.page(query, behind: position, limit: limit, from: records)
    }

    /// An item of a list as it is at a moment; nil where there is none.
    package func item<Item: NumberedItem>(_ number: UInt64, at time: Timestamp) throws -> Item? {
        try Item.read(number, from: StoredRecords(access: self, time: time))
    }

    /// How many items a list has, counted up to a limit.
    package func count<Item: Listed>(
        _ query: ListQuery<Item>, upTo limit: Int, at time: Timestamp,
        steps: ListSteps = .counting
    ) throws -> ListCount {
        let records = StoredRecords(access: self, time: time, steps: steps)
        return try Item.count(query, upTo: limit, in: records)
    }

    /// Reads that start in a month, newest first.
    package func reads(
        of device: DeviceID, in month: CivilMonth, before: Timestamp?, limit: Int
    ) throws -> [ReadRecord] {
        let found = try reads(
            of: device, before: min(before ?? month.end, month.end), limit: limit)
        return Array(found.prefix { $0.window.start >= month.start })
    }
}
