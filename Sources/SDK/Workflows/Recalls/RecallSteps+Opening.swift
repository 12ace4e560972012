import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// Opens a case about false readings, and the recalls of their D-RECs.
extension RecallSteps {
    func open(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Summary {
        input.require(.devices)
        let devices: DeviceRanges? = input.devices()
        let start: Timestamp? = input.text(.from) == nil ? nil : input.day(.from)
        let end: Timestamp? = input.text(.until) == nil ? nil : input.day(.until)
        if let start, let end, end <= start {
            input.invalid.problems[.until] = Phrase("It must be after the first day.")
        }
        let note: String = input.words(.note, isRequired: true)
        guard let devices, input.invalid.problems.isEmpty else { throw input.invalid }
        let producer: V1.Account? = try await input.invalid.attempt(.devices) {
            try await self.producer(of: devices)
        }
        var second: AccountID?
        if let name = input.text(.to) {
            second = try await input.invalid.attempt(.to) { try await client.account(called: name) }
        }
        guard let producer, input.invalid.problems.isEmpty else { throw input.invalid }
        var readings: FalseReadings = FalseReadings(of: devices, from: start, until: end)
        // A colleague may be opening the same case.
        plan.require(unchanged: .documents(of: account))
        let begun: RecallCase? = try await openCase(about: readings, of: producer.id)
        readings.document = begun?.first.document
        if let document = readings.document, let second {
            try await requireReader(second, of: document)
        }
        let named: [DRECRange] = (begun?.recalls.flatMap(\.ranges) ?? []).merged
        let missing: [DRECRange] = try await client.get(.recallPlan(readings)).ranges
            .subtracting(named)
        guard !missing.isEmpty || begun != nil else {
            throw ClientFailure.refused(
                Phrase("These readings are in no whole certificate that is left to recall."))
        }
        var reasons: Plan.Step?
        if begun == nil {
            // The sponsor reads it in order to suspend the devices.
            let readers: [AccountID?] = [producer.id, producer.sponsor, .initiative, second]
            reasons = try plan.add(
                DocumentDraft(
                    .case, Self.caseFields(about: readings, note: note),
                    files: files.map(\.attached), readers: readers.compactMap(\.self)))
        }
        plan.result = begun.map { .entry($0.number) }
        // More of these readings may be issued just before the case is.
        plan.checkAgainAfterwards()
        try await plan.add(
            asManyAsFit: missing.batched(upTo: LedgerLimits.rangesPerAction).map {
                .init(
                    Self.opening($0, readings, from: start, until: end, of: producer.id),
                    referringTo: reasons)
            })
        return Summary(
            Phrase(
                """
                The recall of {amount} kWh is open. Nothing is recalled until a second reviewer \
                confirms it.
                """, ["amount": named.kilowattHours + missing.kilowattHours]))
    }

    private func requireReader(_ reviewer: AccountID, of document: LogIndex) async throws {
        guard try await !business.header(document).readers.contains(reviewer) else { return }
        throw InvalidRequest([
            .to: Phrase("This recall is open with other readers. Withdraw it first.")
        ])
    }

    private static func opening(
        _ ranges: [DRECRange], _ readings: FalseReadings, from start: Timestamp?,
        until end: Timestamp?, of producer: AccountID
    ) -> AnyAction {
        var action: ProtoRecall = .init()
        action.step = .open
        action.terms.producer = producer.rawValue
        action.terms.document = readings.document?.rawValue ?? 0
        action.terms.devices = readings.devices.messages
        action.terms.start = start?.rawValue ?? 0
        action.terms.end = end?.rawValue ?? 0
        action.terms.ranges = ranges.map { ProtoRange($0) }
        return .recall(action)
    }

    private func producer(of devices: DeviceRanges) async throws -> V1.Account {
        let owners: [AccountID: DeviceRanges] = try await client.survey.byOwner(devices)
        let known: Set<DeviceID> = Set(owners.values.flatMap(\.devices))
        if let missing = devices.devices.first(where: { !known.contains($0) }) {
            throw ClientFailure.refused(
                Phrase("There is no device {id}.", ["id": missing.description]))
        }
        guard owners.count == 1, let owner = owners.keys.first else {
            throw ClientFailure.refused(Phrase("A recall concerns the devices of one owner."))
        }
        return try await client.get(.account(owner))
    }

    /// The case that this operation has begun, or else this account's undecided one about the same
    /// readings. It gets the recalls that it lacks, so that nothing is named twice.
    private func openCase(about readings: FalseReadings, of producer: AccountID) async throws
        -> RecallCase?
    {
        if let begun = plan.earlier.last?.events.first(V1.RecallChanged.self) {
            return try await RecallCase.load(begun.recall, client)
        }
        for one in RecallCase.all(try await client.all(.recalls(producer: producer)))
        where one.first.opener == account && one.recalls.allSatisfy({ $0.status == .open })
            && one.devices == readings.devices && one.readings.period == readings.period
        {
            if try await !business.header(one.first.document).withdrawn { return one }
        }
        return nil
    }

    private static func caseFields(about readings: FalseReadings, note: String) -> [String: String]
    {
        let devices: DeviceRanges = readings.devices
        let subject: Phrase =
            devices.count == 1
            ? Phrase("False readings of {id}", ["id": devices.text])
            : Phrase(
                "False readings of {count} device", plural: "False readings of {count} devices",
                count: devices.count)
        var fields: [String: String] = [
            "subject": subject.localized, "note": note, "recallOf": devices.text,
        ]
        if devices.count == 1 { fields["about"] = devices.text }
        let period: Range<UInt64> = readings.period
        if period.lowerBound > 0 { fields["from"] = Timestamp(period.lowerBound).description }
        if period.upperBound < Timestamp.maximum.rawValue {
            fields["until"] = Timestamp(period.upperBound).description
        }
        return fields
    }
}
