import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Requests for certificates, and the steps at their registry.
extension FacilitySteps {
    func finishStep(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Summary {
        input.require(.certificates)
        let ranges: [DRECRange] = input.certificates() ?? []
        let note: String = input.words(.note)
        try input.invalid.check()
        // A report ends its task, and a colleague may be making the same one.
        plan.require(unchanged: .documents(of: account))
        let steps: [RegistryStep] = try await business.registry.steps().filter {
            !$0.task.step.isRegistrars && !ranges.intersecting([$0.task.range]).isEmpty
        }
        guard let task = steps.first?.task,
            ranges.subtracting(steps.map(\.task.range).merged).isEmpty
        else {
            throw ClientFailure.refused(
                Phrase("You have no step to report for some of these certificates."),
                advice: "See drec registry due --owner \(account).")
        }
        guard
            steps.allSatisfy({
                $0.task.step == task.step && (task.step == .apply || $0.task.party == task.party)
            })
        else {
            throw ClientFailure.refused(
                Phrase("These certificates have different steps. Report each by itself."))
        }
        if let obstacle = steps.compactMap(\.obstacle).first {
            throw ClientFailure.refused(obstacle)
        }
        guard !task.step.needsFile || !files.isEmpty else {
            throw InvalidRequest([.files: Phrase("Choose the file that the registry gave you.")])
        }
        var report: DocumentDraft = .init(
            .registry, ["note": note], files: files.map(\.attached),
            readers: try await readers(of: task))
        report.registryStep = task.step
        report.certificates = ranges.map { ProtoRange($0) }
        try plan.add(report)
        let news: Phrase =
            switch task.step {
            case .apply, .redeem: Phrase("The file is sent to the registrar, who records it next.")
            case .transfer: Phrase("The transfer is reported. Its recipient confirms it next.")
            default: Phrase("It is on the ledger.")
            }
        return Summary(news)
    }

    private func readers(of task: V1.RegistryTask) async throws -> [AccountID] {
        let party: [AccountID] = [task.party].compactMap(\.self)
        guard ![.transfer, .confirm].contains(task.step) else { return party }
        let registrars: [AccountID] =
            try await client.all(.programmes).first { $0.number == task.programme }?.registrars
            ?? []
        guard !registrars.isEmpty else {
            throw ClientFailure.refused(
                Phrase("The programme has no registrar yet. Ask the initiative to name one."))
        }
        // Any one registrar can record the step. The statement is also the redeemer's.
        return Array(
            ((task.step == .redeem ? party : []) + registrars).prefix(LedgerLimits.documentReaders))
    }

    func requestCertificates(_ input: inout RequestReader) async throws -> Summary {
        let number: UInt64 = try await programme(&input).number
        input.require(.certificates)
        let named: [DRECRange] = input.certificates() ?? []
        try input.invalid.check()
        let trading: Trading = .init(account, client)
        let ranges: [DRECRange] = try await trading.dueRequests(among: named, programme: number)
            .map(\.range).merged.intersecting(named)
        guard !ranges.isEmpty || !isFirstRound else {
            throw ClientFailure.refused(
                Phrase("Name MWh of yours that are not requested yet, and whose month is over."))
        }
        var requests: [Plan.Candidate] = []
        for range in ranges.prefix(LedgerLimits.groupSteps) {
            let request: RegistryRequest = .init(range, programme: number)
            requests.append(.init(try await trading.action(for: request)))
        }
        if try await plan.add(asManyAsFit: requests) < ranges.count { plan.isLast = false }
        var earlier: [DRECRange] = []
        for case .requestCertificates(let action) in plan.earlierActions {
            earlier.append(action.range)
        }
        return Summary { [all = earlier + ranges] _ in
            let news = Phrase(
                "{certificates} requested. The facility’s owner applies at the registry next.",
                ["certificates": PhraseValue.list(all.map { .text($0.shortName) })])
            let warning: Phrase? = try await trading.mixingWarning(about: all)
            return Phrase(sentences: [news, warning].compactMap(\.self))
        }
    }
}
