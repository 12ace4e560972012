import Foundation
import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// What leaves of the state are found by and summed up by: a function of the leaves alone.
private struct Indexed {
    /// May have a posting twice.
    var postings: [Posting] = []
    var sums: [TallyKey: UInt64] = [:]

    /// What an item is found by, as its list describes it.
    mutating func post<Item: NumberedItem>(_ item: Item) {
        for filter in Item.list.filters where filter.facet.rawValue > 0 {
            for value in filter.values?(item) ?? [] {
                postings.append(Posting(filter.facet, value.posting, item.position))
            }
        }
    }

    mutating func count(_ tally: Tally, _ key: UInt64, _ amount: UInt64) {
        sums[TallyKey(tally, key), default: 0] &+= amount
    }
}

/// Sums that go up and down: differences wrap, what is kept does not.
struct TallyChanges {
    private var changes: [TallyKey: UInt64] = [:]

    mutating func add(_ tally: Tally, _ key: UInt64, _ amount: UInt64) {
        changes[TallyKey(tally, key), default: 0] &+= amount
    }

    fileprivate mutating func replace(_ old: Indexed, by new: Indexed) {
        for (key, amount) in old.sums { changes[key, default: 0] &-= amount }
        for (key, amount) in new.sums { changes[key, default: 0] &+= amount }
    }

    func write(to access: ChainAccess) throws {
        for (key, amount) in changes.sorted(by: { $0.key < $1.key }) where amount != 0 {
            let add = try access.direct(.addTally)
            add.bind(1, key.tally.rawValue)
            add.bind(2, key.key)
            add.bind(3, amount)
            try add.run()
            let forget = try access.direct(.forgetTally)
            forget.bind(1, key.tally.rawValue)
            forget.bind(2, key.key)
            try forget.run()
        }
    }
}

/// The revisions of one device, by when they take effect.
private struct Revisions {
    let device: UInt64
    var values: [UInt64: ProtoDeviceValue] = [:]

    var indexed: Indexed {
        var indexed = Indexed()
        for (effective, value) in values {
            indexed.post(
                DeviceRecord(
                    id: DeviceID(device), effective: Timestamp(effective), value: value,
                    energy: .zero, readCount: 0))
            indexed.postings.append(contentsOf: Posting.lookups(of: value, device))
        }
        if let last = values.max(by: { $0.key < $1.key })?.value.details {
            indexed.count(.devicesByKind, UInt64(last.kind.rawValue), 1)
            if let country = CountryCode(last.country) {
                indexed.count(.devicesByCountry, country.word, 1)
            }
        }
        return indexed
    }
}

/// Keeps the index of lists, leaf by leaf.
struct FacetIndex {
    /// The leaves that lists are found by; projects before their series, as keys are ordered.
    static let kinds: [StateKind] = [
        .account, .device, .project, .series, .redemption, .retirement, .evidence, .reservation,
        .verification, .offer, .document, .sale, .recall, .inspection, .proposal,
    ]

    private let access: ChainAccess
    /// Countries of projects, each looked up once.
    private var countries: [UInt64: UInt64] = [:]
    private var device: (old: Revisions, new: Revisions)?
    /// Of devices that this block changes: the store does not have the new ones yet.
    private var owners: [UInt64: UInt64] = [:]
    var tallies = TallyChanges()

    /// Devices from this number on have no earlier revisions.
    var firstNewDevice: UInt64 = .max
    /// The postings of new devices, which are inserted together in the table's order.
    private var newPostings: [Posting] = []

    init(_ access: ChainAccess) { self.access = access }

    /// Takes a changed leaf; they come in ascending order.
    ///
    /// - Parameter isFirst: whether nothing of the state is in the index yet.
    mutating func take(_ key: StateKey, _ value: Data?, isFirst: Bool = false) throws {
        switch key.kind {
        case .device: return try takeDevice(key, value, isFirst: isFirst)
        case .reservation: return try takeReservation(key, value, isFirst: isFirst)
        case .project:
            if let value {
                let project = try access.decode(ProtoProjectValue.self, value, key)
                countries[key.word0] = CountryCode(project.country)?.word ?? 0
            }
        default: guard FacetIndex.kinds.contains(key.kind) else { return }
        }
        let old = isFirst ? nil : try access.value(for: key)
        try replace(
            try old.map { try indexed(key, $0) } ?? Indexed(),
            by: try value.map { try indexed(key, $0) } ?? Indexed())
    }

    /// Writes what is known when all leaves were there.
    mutating func finish() throws {
        try finishDevice()
        try insertNewPostings()
        try tallies.write(to: access)
    }

    private mutating func replace(_ old: Indexed, by new: Indexed) throws {
        for posting in Set(old.postings).subtracting(new.postings) {
            try access.run(.removePosting, posting)
        }
        for posting in Set(new.postings).subtracting(old.postings) {
            try access.run(.addPosting, posting)
        }
        tallies.replace(old, by: new)
    }

    // MARK: Devices

    private mutating func takeDevice(_ key: StateKey, _ value: Data?, isFirst: Bool) throws {
        if device?.new.device != key.word0 {
            try finishDevice()
            var old = Revisions(device: key.word0)
            if !isFirst, key.word0 < firstNewDevice {
                old.values = try access.revisions(of: key.word0)
            }
            device = (old, old)
        }
        let revision = try value.map { try access.decode(ProtoDeviceValue.self, $0, key) }
        device?.new.values[key.word1] = revision
        if let revision, !isFirst { owners[key.word0] = revision.owner }
    }

    private mutating func finishDevice() throws {
        guard let (old, new) = device else { return }
        device = nil
        guard new.device >= firstNewDevice else { return try replace(old.indexed, by: new.indexed) }
        let indexed: Indexed = new.indexed
        newPostings += indexed.postings
        tallies.replace(Indexed(), by: indexed)
    }

    private mutating func insertNewPostings() throws {
        var rows: RowInserts = RowInserts(.posting, access)
        newPostings.sort { ($0.facet.rawValue, $0.value) < ($1.facet.rawValue, $1.value) }
        for posting in newPostings {
            try rows.add([unsigned(posting.facet.rawValue), unsigned(posting.value), posting.item])
        }
        try rows.finish()
        newPostings = []
    }

    // MARK: Reservations

    /// Found by whose devices it asks for, which is looked up only where the devices changed.
    private mutating func takeReservation(
        _ key: StateKey, _ value: Data?, isFirst: Bool
    ) throws {
        func read(_ data: Data?) throws -> ProtoReservationValue? {
            try data.map { try access.decode(ProtoReservationValue.self, $0, key) }
        }
        let old = isFirst ? nil : try read(access.value(for: key))
        let new = try read(value)
        guard old?.terms.devices != new?.terms.devices else { return }
        try replace(try indexed(old, key), by: try indexed(new, key))
    }

    private func indexed(_ value: ProtoReservationValue?, _ key: StateKey) throws -> Indexed {
        var indexed = Indexed()
        guard let value else { return indexed }
        indexed.post(ReservationRecord(entry: LogIndex(key.word0), value: value))
        for device in value.devices.devices {
            let owner = try owners[device.rawValue] ?? access.lastRevision(of: device)?.value.owner
            if let owner {
                indexed.postings.append(Posting(.reservationOwner, owner, key.word0))
            }
        }
        return indexed
    }

    // MARK: What a leaf is found by

    private mutating func indexed(_ key: StateKey, _ value: Data) throws -> Indexed {
        var indexed = Indexed()
        let item = key.word0
        switch key.kind {
        case .account:
            let account = try access.decode(ProtoAccountValue.self, value, key)
            indexed.post(AccountRecord(id: AccountID(item), value: account))
            indexed.count(.accountsByKind, UInt64(account.kind.rawValue), 1)
        case .project:
            let project = try access.decode(ProtoProjectValue.self, value, key)
            // Its series are leaves of their own.
            indexed.post(PoolRecord(id: PoolID(item), value: project, series: []))
            indexed.postings.append(contentsOf: Posting.lookups(of: project, item))
        case .series:
            let series = try access.decode(ProtoSeriesValue.self, value, key)
            indexed.postings.append(Posting(.projectVintage, key.word1, item))
            let country = try country(of: item)
            indexed.count(.issuedByCountry, country, series.issuedWattHours)
            for total in StatusTotal.all {
                indexed.count(total.byCountry, country, series[total.status])
            }
        case .redemption:
            let redemption = try access.decode(ProtoRedemptionValue.self, value, key)
            let record = RedemptionRecord(
                entry: LogIndex(item), transaction: nil, value: redemption)
            indexed.post(record)
            indexed.count(.redeemedByMonth, month(redemption.time), record.count)
        case .retirement:
            let retirement = try access.decode(ProtoRetirementValue.self, value, key)
            let record = RetirementRecord(
                entry: LogIndex(item), transaction: nil, value: retirement)
            indexed.post(record)
            indexed.count(.retiredByMonth, month(retirement.time), record.count)
        default: try post(key, value, to: &indexed)
        }
        return indexed
    }

    /// The leaves that are listed, but add to no total.
    private func post(_ key: StateKey, _ value: Data, to indexed: inout Indexed) throws {
        let item = key.word0
        switch key.kind {
        case .evidence:
            let evidence = try access.decode(ProtoEvidenceValue.self, value, key)
            if let record = ReviewRecord(entry: LogIndex(item), value: evidence) {
                indexed.post(record)
            }
        case .verification:
            let value = try access.decode(ProtoVerificationValue.self, value, key)
            indexed.post(AttestedSubmission(entry: LogIndex(item), value: value))
        case .offer:
            let offer = try access.decode(ProtoOfferValue.self, value, key)
            indexed.post(OfferRecord(entry: LogIndex(item), value: offer))
        case .document:
            let document = try access.decode(ProtoDocumentValue.self, value, key)
            let record: DocumentRecord = DocumentRecord(number: LogIndex(item), value: document)
            indexed.post(record)
            indexed.postings.append(Posting(.documentCommitment, record.commitment.word0, item))
            indexed.postings += Set(document.certificates.map(\.project)).map {
                Posting(.documentPool, $0, item)
            }
        case .sale:
            let sale = try access.decode(ProtoSaleValue.self, value, key)
            indexed.post(SaleRecord(entry: LogIndex(item), value: sale))
        case .proposal:
            let proposal = try access.decode(ProtoProposalValue.self, value, key)
            indexed.post(ProposalRecord(entry: LogIndex(item), value: proposal))
        case .inspection:
            let inspection = try access.decode(ProtoInspectionValue.self, value, key)
            indexed.post(
                InspectionRecord(entry: LogIndex(item), value: inspection, at: Timestamp(0)))
        case .recall:
            let recall = try access.decode(ProtoRecallValue.self, value, key)
            indexed.post(RecallRecord(entry: LogIndex(item), value: recall, at: Timestamp(0)))
        default: break
        }
    }

    private func month(_ seconds: UInt64) -> UInt64 {
        UInt64(CivilMonth(Timestamp(seconds)).ordinal)
    }

    /// A project's country, that of one which the block itself makes too; 0 where it has none.
    private mutating func country(of project: UInt64) throws -> UInt64 {
        if let known = countries[project] { return known }
        let value = try access.message(
            ProtoProjectValue.self, for: .project(PoolID(project)))
        let country = value.flatMap { CountryCode($0.country)?.word } ?? 0
        countries[project] = country
        return country
    }
}

extension ChainAccess {
    func run(_ sql: ListSQL, _ posting: Posting) throws {
        let statement = try direct(sql)
        statement.bind(1, posting.facet.rawValue)
        statement.bind(2, posting.value)
        statement.bind(3, posting.item)
        try statement.run()
    }

    /// The revisions of a device by when they take effect; none of an unknown one.
    func revisions(of device: UInt64) throws -> [UInt64: ProtoDeviceValue] {
        let (low, high) = (StateKey(.device, device, 0), StateKey(.device, device, .max))
        // Most devices of a block are new, and this look is the cheaper one.
        guard try first(atOrAfter: low, upTo: high) != nil else { return [:] }
        var found: [UInt64: ProtoDeviceValue] = [:]
        for leaf in try leaves(from: low, upTo: high, limit: .max) {
            found[leaf.key.word1] = try decode(ProtoDeviceValue.self, leaf.value, leaf.key)
        }
        return found
    }
}
