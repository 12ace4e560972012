package import Intake
import Ledger
import Primitives
import Wire

/// What people say of a file of reads where it does not say so itself, as they wrote it.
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

    /// Which of them cannot be read, and why: `dates is dmy or mdy, not ymd`.
    package struct Problem: Error, CustomStringConvertible {
        /// As options have it: `time-zone`.
        package let choice: String
        package let message: String

        package var description: String { "--\(choice)\(message)" }
    }

    package init(
        device: String? = nil, timestamp: String? = nil, interval: String? = nil,
        timeZone: String? = nil, kind: String? = nil, unit: String? = nil, columns: [String] = [],
        only: [String] = [], dates: String? = nil, decimal: String? = nil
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
    }

    package func options() throws(Problem) -> ReadOptions {
        var options = ReadOptions()
        if let device {
            guard let id = ExternalID(written: device) else {
                throw Problem(
                    choice: "device",
                    message: ": 1 to 64 letters, digits, _, - or blanks, not \(device)")
            }
            options.deviceExternalID = id
        }
        options.timestampMeans = try choice(timestamp, "timestamp") ?? .start
        if let interval {
            guard let seconds = UInt64(decimal: interval),
                (1...ReadOptions.maximumIntervalSeconds).contains(seconds)
            else {
                throw Problem(
                    choice: "interval",
                    message: " is 1 to \(ReadOptions.maximumIntervalSeconds) seconds")
            }
            options.intervalSeconds = seconds
        }
        do {
            options.timeZone = try ReadOptions.timeZone(named: timeZone ?? "")
        } catch {
            throw Problem(
                choice: "time-zone",
                message: ": \(timeZone ?? "") is not a time zone, such as Asia/Kolkata or +05:30")
        }
        if let kind {
            let kinds: [ProtoReadKind] = [.history, .delta, .aggregate]
            guard let known = kinds.first(where: { "\($0)" == kind.lowercased() }) else {
                throw Problem(
                    choice: "kind", message: ": \(kind) must be one of history, delta, aggregate")
            }
            options.kind = known
        }
        if let unit {
            guard let known = EnergyUnit(unit) else {
                throw Problem(choice: "unit", message: " is Wh, kWh, MWh or GWh, not \(unit)")
            }
            options.unit = known
        }
        options.columns = columns
        for condition in only {
            let parts = condition.split(separator: "=", maxSplits: 1)
            guard parts.count == 2 else {
                throw Problem(choice: "only", message: " is COLUMN=TEXT, not \(condition)")
            }
            options.only.append((String(parts[0]), String(parts[1])))
        }
        options.dateOrder = try choice(dates, "dates")
        options.decimalMark = try choice(decimal, "decimal")
        return options
    }

    private func choice<Value: RawRepresentable & CaseIterable>(
        _ text: String?, _ name: String
    ) throws(Problem) -> Value? where Value.RawValue == String {
        guard let text else { return nil }
        guard let value = Value(rawValue: text.lowercased()) else {
            let names = Value.allCases.map(\.rawValue).joined(separator: " or ")
            throw Problem(choice: name, message: " is \(names), not \(text)")
        }
        return value
    }
}

extension RecordedReads {
    /// Reads what a file is. Columns that bear the names of the owner's devices are theirs, and a
    /// device's only row is as long as its last one.
    ///
    /// - Throws: ``Intake/IntakeError``, among others.
    package mutating func open(
        _ table: TableFile, _ options: ReadOptions
    ) async throws -> ReadFile {
        var options = options
        if var payments = try PaymentFile(table, options) {
            try await PaymentEnergy(client).derive(&payments, &self)
            self.payments = payments.payments.reduce(into: [:]) {
                $0[$1.device, default: []].insert($1.start)
            }
            return try ReadFile(payments)
        }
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
