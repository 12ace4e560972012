import Ledger
import LedgerSchema
import Primitives
import Wire

/// Derives the open steps of certificates from their lots and their registry documents. Anybody can
/// send such a document, so it counts only if it was its author's turn.
struct RegistryTaskFinder {
    /// The state at the registry of some MWh with one history.
    private struct Custody {
        /// The account whose trade account has them, or will.
        var keeper: AccountID
        var answer: DocumentRecord?
        var transfer: DocumentRecord?
        var statement: DocumentRecord?
        var reporters: Set<AccountID> = []

        /// A withdrawn document takes its step back, unless the other side has confirmed it.
        init(applicant: AccountID, _ documents: [DocumentRecord]) {
            keeper = applicant
            for document in documents {
                let valid: DocumentRecord? = document.value.withdrawn ? nil : document
                switch document.value.step {
                case .apply where document.author == applicant: answer = valid
                case .transfer where document.author == keeper: transfer = document
                case .confirm where transfer?.value.readers == [document.value.author]:
                    keeper = document.author
                    transfer = nil
                case .redeem where document.author == keeper: statement = valid
                case .report where valid != nil: reporters.insert(document.author)
                default: break
                }
            }
            if transfer?.value.withdrawn == true || transfer?.value.readers.count != 1 {
                transfer = nil
            }
        }
    }

    private let access: ChainAccess
    private let records: StandingReader
    private var pool: (id: PoolID, applicant: AccountID, documents: [DocumentRecord])?
    private(set) var tasks: [RegistryTask] = []

    init(_ access: ChainAccess, at time: Timestamp) {
        self.access = access
        records = StandingReader(access, at: time)
    }

    mutating func add(_ run: CertificateRecord, registrars: [AccountID]) throws {
        guard let range = DRECRange(run.range),
            try run.retired == nil || access.hasRecalls(in: run.series)
        else { return }
        let id: PoolID = run.series.project
        if pool?.id != id {
            pool = (
                id, try access.applicant(for: id),
                try access.documents([.documentPool: .number(id.rawValue)]).reversed()
            )
        }
        guard let pool else { return }
        let documents: [DocumentRecord] = pool.documents.filter {
            $0.number.rawValue > run.value.entry && !$0.ranges.intersecting([range]).isEmpty
        }
        var lots: [LotRecord] = try access.lots(meeting: range)
        for index in lots.indices {
            lots[index].findings = try records.findings(about: lots[index])
        }
        let faults: [Standing.Part] = lots.flatMap(\.standing.parts).faults
        let recalled: [DRECRange] = faults.filter(\.isRecalled).map(\.range).touchedMegawattHours
        let paused: [DRECRange] = faults.map(\.range).touchedMegawattHours
        let held: [DRECRange] = lots.flatMap { [$0.range].touchedMegawattHours }
        for part in range.split(atEndsOf: documents.flatMap(\.ranges) + held + recalled + paused) {
            guard let lot = lots.first(where: { $0.range.intersection(part) != nil }) else {
                continue
            }
            let custody: Custody = .init(
                applicant: pool.applicant,
                documents.filter { !$0.ranges.intersecting([part]).isEmpty })
            if !recalled.intersecting([part]).isEmpty {
                for account in Set([custody.keeper] + registrars).subtracting(custody.reporters)
                    .sorted()
                {
                    append(RegistryTask(.report, by: account, part, programme: run.value.programme))
                }
            } else if paused.intersecting([part]).isEmpty, run.retired == nil {
                for task in try steps(for: part, of: run, lot, custody, registrars) { append(task) }
            }
        }
    }

    private func steps(
        for part: DRECRange, of run: CertificateRecord, _ lot: LotRecord, _ custody: Custody,
        _ registrars: [AccountID]
    ) throws -> [RegistryTask] {
        func task(
            _ step: ProtoRegistryStep, by account: AccountID, after document: DocumentRecord? = nil,
            into recipient: AccountID? = nil
        ) throws -> RegistryTask {
            var task: RegistryTask = .init(step, by: account, part, programme: run.value.programme)
            task.party = step == .confirm ? custody.keeper : lot.owner
            task.document = document?.number
            task.since = document.map { Timestamp($0.value.time) }
            if lot.status == .redeemed { task.redemption = lot.entry }
            if let recipient, let code = try access.declaration(of: recipient)?.tradeAccount,
                !code.isEmpty
            {
                task.tradeAccount = code
            }
            return task
        }
        guard run.value.issued > 0 else {
            guard let answer = custody.answer else {
                return [try task(.apply, by: custody.keeper, into: custody.keeper)]
            }
            return try registrars.map { try task(.record, by: $0, after: answer) }
        }
        if let transfer = custody.transfer {
            let recipient: AccountID = .init(transfer.value.readers[0])
            return [try task(.confirm, by: recipient, after: transfer, into: recipient)]
        }
        if lot.status == .redeemed {
            guard let statement = custody.statement else {
                return [try task(.redeem, by: custody.keeper)]
            }
            return try registrars.map { try task(.retire, by: $0, after: statement) }
        }
        guard lot.status == .registryLocked, lot.owner != custody.keeper else { return [] }
        return [try task(.transfer, by: custody.keeper, into: lot.owner)].filter {
            $0.tradeAccount != nil
        }
    }

    /// Joins a task with the one before, if only their MWh differ. A registrar's record takes one
    /// run at a time, so its tasks stay apart.
    private mutating func append(_ task: RegistryTask) {
        if var last = tasks.last, !task.step.isRegistrars,
            case let both = [last.range, task.range].merged, both.count == 1
        {
            last.range = task.range
            if last == task {
                tasks[tasks.count - 1].range = both[0]
                return
            }
        }
        tasks.append(task)
    }
}

extension DocumentRecord {
    fileprivate var ranges: [DRECRange] { value.certificates.compactMap { DRECRange($0) } }
}
