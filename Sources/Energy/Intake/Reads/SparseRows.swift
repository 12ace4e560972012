import Localization
package import Primitives

/// Compares rows whose length is only the distance between them with what is recorded there.
///
/// Refused rows and corrections are a selection. Taken as long as their distance, they would
/// replace the correct readings between them.
package struct SparseRows {
    package typealias Reading = (start: Timestamp, end: Timestamp, energy: WattHours)

    /// The devices whose rows may be a selection.
    package let devices: Set<ExternalID>
    private let file: ReadFile
    private var steps: [ExternalID: Step] = [:]

    package init(_ file: ReadFile) {
        self.file = file
        let isGuessed: Bool =
            file.kind == .energy && !file.isDerived && !file.columns.hasWindows
            && file.givenOptions.intervalSeconds == nil
        devices = isGuessed ? Set(file.series.all.lazy.filter(file.mayBeSparse).map(\.id)) : []
    }

    /// Takes rows and recorded readings of one device, in any order.
    ///
    /// - Throws: a question if a row can be as long as its distance or as those readings.
    package mutating func compare(_ rows: [ReadRecord], with recorded: [Reading])
        throws(IntakeError)
    {
        guard let device = rows.first?.externalID, let survey = file.series.survey(of: device)
        else { return }
        var rest: ArraySlice<Reading> = recorded.sorted { $0.start < $1.start }[...]
        for row in rows.sorted(by: { $0.end < $1.end }) {
            guard let start = row.start else { continue }
            rest = rest.drop { $0.end <= start }
            let covered: ArraySlice<Reading> = rest.prefix { $0.start < row.end }
            let own: Step = .init(about: row.end.rawValue - start.rawValue)
            if !covered.isEmpty { try compare(row, of: own, in: survey, with: covered) }
        }
    }

    private mutating func compare(
        _ row: ReadRecord, of own: Step, in survey: SeriesSurvey, with covered: ArraySlice<Reading>
    ) throws(IntakeError) {
        let lengths: [UInt64] = covered.map { $0.end.rawValue - $0.start.rawValue }.sorted()
        var step: Step = .init(about: lengths[lengths.count / 2])
        if !survey.hasClock, step.seconds < Step.day.seconds { step = .day }
        guard step.seconds * 3 <= own.seconds * 2 else { return }
        // The total of a day or a month has far more energy than one of its many parts.
        let energy: UInt64 = covered.reduce(0) { $0 &+ $1.energy.rawValue }
        let isTotal: Bool = covered.count >= 4 && row.nanoWattHours.wattHours.rawValue >= energy / 2
        if own.isUsual, isTotal { return }
        let earlier: Step? = steps.updateValue(step, forKey: row.externalID)
        guard !own.isUsual, !isTotal, earlier == nil || earlier == step,
            file.fits(step, to: row.externalID, survey)
        else { throw Self.question(about: row.externalID, between: [step, own]) }
    }

    /// Whether a row has covered shorter readings.
    package var isFound: Bool { !steps.isEmpty }

    /// The file with the recorded lengths; nil if it stays as it is.
    package func shortened() throws(IntakeError) -> ReadFile? {
        guard isFound else { return nil }
        var options: ReadOptions = file.givenOptions
        options.recordedSteps.merge(steps) { $1 }
        return try ReadFile(file.table, options)
    }

    private static func question(about device: ExternalID, between steps: [Step]) -> IntakeError {
        var answers: [ReadAnswer] = []
        for case .seconds(let seconds) in steps {
            answers.append(ReadAnswer(.interval, String(seconds)))
        }
        return .ask(
            Phrase(
                """
                The rows of {device} would cover shorter readings that are recorded. Specify the \
                seconds that each row covers, or give each row a start and an end.
                """, ["device": device]),
            remedy: .choose(answers))
    }
}

extension ReadFile {
    /// False for ordinary days and hours, which so cost no request.
    fileprivate func mayBeSparse(_ device: (id: ExternalID, survey: SeriesSurvey)) -> Bool {
        guard let first = device.survey.edges.earliest, first.precision != .month,
            givenOptions.recordedSteps[device.id] == nil,
            givenOptions.usualSeconds[device.id] == nil
        else { return false }
        var longest: Step = step(of: device.id, at: first, isEnd: false)
        if let own = lengths(of: device.id), reader.closedPeriod == nil { longest = own.longest }
        if longest == .day {
            return device.survey.hasClock && !first.isMidnight && reader.closedPeriod == nil
        }
        return longest.seconds > 3_600 || !device.survey.spacing.hasLongRun(of: longest)
    }

    /// Whether all of a device's rows can have this length.
    fileprivate func fits(_ step: Step, to device: ExternalID, _ survey: SeriesSurvey) -> Bool {
        guard reader.closedPeriod == nil, lengths(of: device)?.isEven != false else { return false }
        if case .months = step, !survey.edges.areMonthStarts { return false }
        return survey.spacing.shortest.map { step.seconds <= $0.seconds } != false
    }
}

extension Step {
    /// Days and months are an hour longer or shorter where the clocks change.
    fileprivate init(about seconds: UInt64) {
        let length: Int = .init(clamping: seconds)
        let days: Int = (length + 3_600) / Step.day.seconds
        if days == 0 || length > days * Step.day.seconds + 3_600 {
            self = .seconds(length)
        } else {
            self = (28...31).contains(days) ? .months(1) : .seconds(days * Step.day.seconds)
        }
    }
}
