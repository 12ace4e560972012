import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// An inspector's steps: the draw, a finding for each visit, and the publication.
struct InspectionSteps: Planner {
    private static let usualDraws: UInt64 = 299
    private static let usualDays: UInt64 = 30

    let business: Business
    let plan: Plan

    // MARK: Drawing

    func drawSample(_ input: inout RequestReader) async throws -> Summary {
        var entry: LogIndex? = plan.earlier.last?.index
        if isFirstRound {
            let deadline: UInt64 = deadline(&input)
            let terms: ProtoInspectionPlan = try await terms(&input)
            plan.require(unchanged: .documents(of: account))
            entry = try await standingDraw(of: terms)
            if entry == nil { try await draw(terms, until: deadline) }
        }
        guard let entry else { return .recorded }
        let drawn: V1.Inspection = try await client.get(.inspection(entry))
        // The seed needs the next block, which an idle network makes only after a minute.
        let next: Height = .init(drawn.block.rawValue + 1)
        if try await client.find(.block(next)) == nil || !isFirstRound {
            let note: Phrase = Phrase("Inspection {number}", ["number": entry.urlText])
            try await plan.add(replyDraft(["note": note.localized], to: drawn.document))
        }
        plan.result = .entry(entry)
        return Summary { _ in
            let count: Int = try await Inspection(entry, client, as: business)?.visits.count ?? 0
            let stands = Phrase("You have already drawn this plan, and that draw stands.")
            let visits = Phrase(
                "{count} device is drawn. Record its visit by {day}.",
                plural: "{count} devices are drawn. Record their visits by {day}.", count: count,
                ["day": CivilDay(Timestamp(drawn.deadline.rawValue - 1))])
            return Phrase(sentences: (isFirstRound ? [stands] : []) + [visits])
        }
    }

    private func deadline(_ input: inout RequestReader) -> UInt64 {
        let day: UInt64 = Timestamp.secondsPerDay
        let today: UInt64 = CivilDay(now).start.rawValue
        guard input.text(.deadline) != nil, let last = input.day(.deadline) else {
            return today + (Self.usualDays + 1) * day
        }
        let end: UInt64 = CivilDay(last).start.rawValue + day
        if end <= today || end > today + LedgerLimits.inspectionSeconds {
            input.invalid.problems[.deadline] = Phrase("Enter a day within the next 179 days.")
        }
        return end
    }

    private func terms(_ input: inout RequestReader) async throws -> ProtoInspectionPlan {
        var plan: ProtoInspectionPlan = ProtoInspectionPlan()
        plan.start = input.day(.from)?.rawValue ?? 0
        plan.end = input.day(.until)?.rawValue ?? .max
        if plan.end <= plan.start {
            input.invalid.problems[.until] = Phrase("It must be after the first day.")
        }
        let draws: UInt64? = input.decimal(.draws, in: 1...UInt64(LedgerLimits.inspectionDraws))
        plan.draws = UInt32(draws ?? Self.usualDraws)
        if input.text(.producer) != nil, input.text(.buyer) != nil {
            input.invalid.problems[.buyer] = Phrase("Name a producer or a buyer, not both.")
        }
        try input.invalid.check()
        if let name = input.text(.producer) {
            let producer: AccountID? = try await input.invalid.attempt(.producer) {
                try await inspectable(client.account(called: name))
            }
            plan.producer = producer?.rawValue ?? 0
        }
        if let name = input.text(.buyer) {
            let ranges: [DRECRange]? = try await input.invalid.attempt(.buyer) { [plan] in
                try await certificates(of: client.account(called: name), for: plan)
            }
            plan.ranges = ranges?.map { ProtoRange($0) } ?? []
        }
        try input.invalid.check()
        return plan
    }

    /// A draw hides its producer, so the ledger would refuse only the findings, after the visits.
    private func inspectable(_ owner: AccountID) async throws -> AccountID {
        let own: V1.Account = try await client.get(.account(account))
        guard try await own.seemsIndependent(of: client.get(.account(owner))) else {
            throw ClientFailure.refused(
                Phrase(
                    "You are not independent of {id}, so you cannot inspect its devices.",
                    ["id": owner.description]))
        }
        return owner
    }

    /// The D-RECs that an account holds or has redeemed, of the years that a plan touches.
    private func certificates(of buyer: AccountID, for plan: ProtoInspectionPlan) async throws
        -> [DRECRange]
    {
        let day: UInt64 = Timestamp.secondsPerDay
        let first: Int = CivilDay(Timestamp(max(plan.start, day) - day)).year
        let last: Int = CivilDay(min(Timestamp(plan.end + day), .maximum)).year
        let ranges: [DRECRange] = try await client.all(.lots(owner: buyer)).map(\.range)
            .filter { (first...last).contains(Int($0.series.vintage)) }.merged
        guard !ranges.isEmpty else {
            throw ClientFailure.refused(Phrase("It has no certificates of that period."))
        }
        guard ranges.count <= LedgerLimits.rangesPerAction else {
            throw ClientFailure.refused(
                Phrase(
                    """
                    Its certificates form more than {limit} ranges. Inspect their producers or \
                    the whole network.
                    """, ["limit": LedgerLimits.rangesPerAction]))
        }
        return ranges
    }

    /// A second draw of the same plan would look like a search for a convenient sample.
    private func standingDraw(of plan: ProtoInspectionPlan) async throws -> LogIndex? {
        for one in try await client.all(.inspections(inspector: account))
        where one.status == .open && one.deadline > now {
            let opened: OpenedDocument = try await business.documents.open([
                business.header(one.document)
            ])[0]
            if (try? PlanNote(opened))?.plan == plan { return one.entry }
        }
        return nil
    }

    private func draw(_ terms: ProtoInspectionPlan, until deadline: UInt64) async throws {
        let trial: V1.InspectionSample = try await client.sample(
            of: terms, before: nil, seed: Digest.sha256([]))
        guard trial.frameWattHours > 0 else {
            throw ClientFailure.refused(Phrase("No energy was issued for that period and scope."))
        }
        let key: any AccountKey = business.signer.keys[0]
        // A portal holds its users' keys anyway, and several of them share the visits. The day
        // renews the secret if an idempotency key is used again after it has expired.
        let note: PlanNote = .init(
            terms, random: plan.secret("draw \(CivilDay(now).text)").bytes,
            for: business.channel == .cli ? key.publicKey : nil)
        var action: ProtoInspect = ProtoInspect()
        action.step = .draw
        action.commitment = try Data(terms.commitment(secret: note.secret(key)).bytes)
        action.deadline = deadline
        try plan.add(.inspect(action), referringTo: plan.add(DocumentDraft(.case, note.fields)))
        plan.isLast = false
    }

    // MARK: Visits

    private func ownInspection(_ input: inout RequestReader) async throws -> Inspection {
        let number: LogIndex = try input.subject(.inspection)
        guard let found = try await Inspection(number, client, as: business),
            found.summary.inspector == account
        else { throw InvalidRequest([.inspection: Phrase("You have drawn no such inspection.")]) }
        guard found.summary.status != .published else {
            throw ClientFailure.refused(Phrase("It is already published."))
        }
        plan.result = .entry(found.summary.entry)
        return found
    }

    func recordVisit(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Summary
    {
        let inspection: Inspection = try await ownInspection(&input)
        var finding: ProtoInspectionFinding = Self.finding(&input, among: inspection.visits)
        let note: String = input.words(.note)
        try input.invalid.check()
        let device: V1.Device = try await client.get(.device(DeviceID(finding.device)))
        var evidence: Plan.Step?
        if !note.isEmpty || !files.isEmpty {
            let subject: Phrase = Phrase("Inspection of {id}", ["id": device.id.description])
            let fields: [String: String] = [
                "subject": subject.localized, "about": device.id.description, "note": note,
            ]
            evidence = try plan.add(
                DocumentDraft(
                    .case, fields, files: files.map(\.attached),
                    readers: [device.owner, .initiative]))
        } else {
            // A correction without new evidence keeps the old, unless that was erased.
            plan.require(unchanged: .documents(of: account))
            let old: LogIndex? = inspection.visits.first { $0.drawn.device == device.id }?.finding?
                .document
            if let old, try await !business.header(old).withdrawn { finding.evidence = old }
        }
        var action: ProtoInspect = ProtoInspect()
        action.step = .findings
        action.inspection = inspection.summary.entry.rawValue
        action.findings = [finding]
        plan.add(.inspect(action), referringTo: evidence)
        let left: Int = inspection.visits.count {
            $0.finding == nil && $0.drawn.device != device.id
        }
        return Summary(
            Phrase(
                "{id}: {outcome}. Visits left: {number}.",
                ["id": device.id.description, "outcome": finding.outcome.phrase, "number": left]))
    }

    private static func finding(_ input: inout RequestReader, among visits: [Inspection.Visit])
        -> ProtoInspectionFinding
    {
        let drawn: V1.SampledDevice? = input.required(
            .device, Phrase("Enter a device from the list of visits.")
        ) { text in visits.first { $0.drawn.device == DeviceID(argument: text) }?.drawn }
        let names: [PhraseValue] = ProtoVisitOutcome.choices.compactMap(\.name).map { .user($0) }
        let choices: Phrase = Phrase(
            "Choose one of {choices}.", ["choices": PhraseValue.list(names)])
        let outcome: ProtoVisitOutcome? = input.required(.outcome, choices) { text in
            ProtoVisitOutcome.allCases.dropFirst().first { "\($0)" == text.lowercased() }
        }
        var finding: ProtoInspectionFinding = ProtoInspectionFinding()
        finding.device = drawn?.device.rawValue ?? 0
        finding.outcome = outcome ?? .unspecified
        if outcome == .smaller, let drawn {
            input.require(.supported)
            finding.supportedWattHours =
                input.decimal(.supported, places: 3, in: 0...max(drawn.wattHours, 1) - 1) ?? 0
        } else if drawn != nil, input.text(.supported) != nil {
            input.invalid.problems[.supported] = Phrase(
                "Fill this in only if the energy is smaller than reported.")
        }
        return finding
    }

    // MARK: Publishing

    func publish(_ input: inout RequestReader) async throws -> Summary {
        let inspection: Inspection = try await ownInspection(&input)
        plan.consequences = try inspection.consequencesOfPublishing()
        var action: ProtoInspect = ProtoInspect()
        action.step = .reveal
        action.inspection = inspection.summary.entry.rawValue
        action.plan = inspection.plan ?? .init()
        action.secret = Data(inspection.secret)
        action.sample = inspection.sample
        plan.add(.inspect(action))
        try await requireConfirmation(&input)
        return Summary { _ in
            // A colleague may have recorded a visit meanwhile.
            let published: Inspection =
                try await Inspection(inspection.summary.entry, client, as: nil) ?? inspection
            return Phrase(sentences: [Phrase("The inspection is published."), published.result])
        }
    }
}
