package import Intake
import Ledger
package import Localization
import Primitives
import Wire

/// The user's specifications for a file, as typed. Jobs and partner sources store them.
package struct ReadChoices: Codable, Equatable, Sendable {
    package var device: String?
    package var timestamp: String?
    package var interval: String?
    package var timeZone: String?
    package var kind: String?
    package var unit: String?
    package var columns: [String]
    /// `COLUMN=TEXT`, each.
    package var only: [String]
    package var dates: String?
    package var decimal: String?
    package var sheet: String?

    /// The roles that the user gave to columns, by index.
    package var roles: [Int: ColumnRole]?
    /// Whether the file may have devices of the account's clients.
    package var servesClients: Bool?
    /// Whether attested devices share their entries.
    package var groupsEvidence: Bool?
    /// Whether unapproved energy is issued as declared, as far as the allowance goes.
    package var usesAllowance: Bool?
    /// Whether devices are recorded even if they look implausible, or like others.
    package var acceptsDoubts: Bool?
    /// The code of the language for the list of refused rows; nil if a program sent the file.
    package var languageCode: String?

    package var language: Language? { languageCode.flatMap { Language(code: $0) } }

    package init(
        device: String? = nil, timestamp: String? = nil, interval: String? = nil,
        timeZone: String? = nil, kind: String? = nil, unit: String? = nil, columns: [String] = [],
        only: [String] = [], dates: String? = nil, decimal: String? = nil, sheet: String? = nil
    ) {
        self.device = device
        self.timestamp = timestamp
        self.interval = interval
        self.timeZone = timeZone
        self.kind = kind
        self.unit = unit
        self.columns = columns
        self.only = only
        self.dates = dates
        self.decimal = decimal
        self.sheet = sheet
    }

    /// - Throws: ``Intake/IntakeError/invalidOption(_:reason:)``.
    package func options() throws(IntakeError) -> ReadOptions {
        var options = ReadOptions()
        if let device {
            guard let id = ExternalID(written: device) else {
                throw .invalidOption(.device, reason: ExternalID.problem(with: device))
            }
            options.deviceExternalID = id
        }
        options.timestampMeans =
            try pick(timestamp, .timestamp, ReadOptions.TimestampMeaning.allCases, \.rawValue)
        options.intervalSeconds = interval.map { UInt64(decimal: $0) ?? 0 }
        options.timeZone = try ReadOptions.timeZone(named: timeZone ?? "")
        options.kind = try pick(kind, .kind, [ProtoReadKind.history, .delta, .aggregate]) {
            "\($0)"
        }
        if let unit {
            options.unit = EnergyUnit(unit)
            options.convertedUnit = ConvertedUnit(unit)
            guard options.unit != nil || options.convertedUnit != nil else {
                throw .invalidChoice(.unit, unit, among: EnergyUnit.allCases.map(\.symbol))
            }
        }
        options.sheet = sheet
        options.columns = columns
        for condition in only {
            let parts = condition.split(separator: "=", maxSplits: 1)
            guard parts.count == 2 else {
                throw .invalidOption(
                    .only,
                    reason: Phrase(
                        "“{text}” is not of the form COLUMN=TEXT", ["text": condition.cell]))
            }
            options.only.append((String(parts[0]), String(parts[1])))
        }
        options.dateOrder = try pick(dates, .dates, DateOrder.allCases, \.rawValue)
        options.decimalMark = try pick(decimal, .decimal, DecimalMark.allCases, \.rawValue)
        (options.roles, options.readsClients) = (roles ?? [:], servesClients == true)
        try options.check()
        return options
    }

    private func pick<Value>(
        _ text: String?, _ choice: ReadChoice, _ values: [Value], _ name: (Value) -> String
    ) throws(IntakeError) -> Value? {
        guard let text else { return nil }
        guard let value = values.first(where: { name($0) == text.lowercased() }) else {
            throw .invalidChoice(choice, text, among: values.map(name))
        }
        return value
    }
}

extension RecordedReads {
    /// Reads what a file is. Columns that bear the names of the owner's devices are theirs, and a
    /// device's only row is as long as its last one. Sparse rows are as long as those between them.
    ///
    /// - Throws: ``Intake/IntakeError``, among others.
    package mutating func open(
        _ table: TableFile, _ options: ReadOptions
    ) async throws -> ReadFile {
        let file: ReadFile = try await read(table, options)
        return try await withRecordedLengths(file)
    }

    private mutating func read(_ table: TableFile, _ options: ReadOptions) async throws -> ReadFile
    {
        let table = try table.opening(sheet: options.sheet)
        if let payments = try PaymentFile(table, options) {
            let derived: PaymentImport = try await .init(payments, self)
            paymentImport = derived
            self.payments = payments.payments.reduce(into: [:]) {
                $0[$1.device, default: []].insert($1.start)
            }
            return try ReadFile(derived.file)
        }
        do {
            return try await readings(in: table, options)
        } catch let error as IntakeError {
            try PaymentFile.refuseIfTimeIsMissing(in: table)
            throw error
        }
    }

    private mutating func readings(in table: TableFile, _ options: ReadOptions) async throws
        -> ReadFile
    {
        var options: ReadOptions = options
        do throws(IntakeError) {
            return try ReadFile(table, options)
        } catch {
            switch error {
            case .noDevice where unnamed != nil: options.deviceExternalID = unnamed
            case .question(.column(let uses, _)):
                // Those that may be generation come first: most files end the search at once.
                for use in uses.filter(\.meaning.mayBeGeneration)
                    + uses.filter({ !$0.meaning.mayBeGeneration })
                {
                    if let id = ExternalID(written: use.name), try await device(id) != nil {
                        options.devices.insert(id)
                    } else if use.meaning.mayBeGeneration || options.devices.isEmpty {
                        throw error
                    }
                }
            case .openLength(let ids):
                // A logger that sends row by row: its windows are as long as the one before.
                let rows = try await latest(of: ids)
                guard rows.count == ids.count else { throw error }
                if rows.values.allSatisfy({ $0.kind == .aggregate }) { options.kind = .aggregate }
                options.usualSeconds = rows.mapValues { $0.end.rawValue - $0.start.rawValue }
            default: throw error
            }
        }
        return try ReadFile(table, options)
    }
}
