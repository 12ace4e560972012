import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
package import PortalKit
import Primitives
import Wire
import Workflows

/// Handles cases, and papers about devices.
package struct CasesPage: VisitorPage {
    private static let pageSize: Int = 25

    package let visit: Visit

    package init(visit: Visit) { self.visit = visit }

    /// Reports go to the account that runs the portal, or else to the members who log in here.
    package var handlesReports: Bool {
        pages.settings.sponsor.map { visitor.maySponsor && $0 == visitor.own }
            ?? (visitor.isMember || visitor.isInitiative)
    }

    func list(_ kind: ProtoDocumentKind, _ form: FormState) async throws -> PortalAnswer {
        try require(kind.roles)
        let page = try await business.threads(
            of: kind, after: form.values.filled("cursor"), limit: Self.pageSize)
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            page.threads.flatMap(\.parties) + [visitor.account, .initiative])
        var view: CasesView = CasesView(
            kind: kind, threads: page.threads,
            links: PageLinks(.documents(kind), form.values, next: page.next),
            names: AccountNames(accounts.compactMapValues(\.legalName)), visitor: visitor,
            form: form)

        if kind == .case, handlesReports { view.reports = try await store.reports() }
        if kind == .evidence, visitor.generates, let own = accounts[visitor.account] {
            view.papersForm = try await papersForm(of: own, initiative: accounts[.initiative], form)
        }
        return .page(view.page)
    }

    private func papersForm(of owner: V1.Account, initiative: V1.Account?, _ form: FormState)
        async throws -> PapersForm
    {
        var reviewers: [V1.Account] = [initiative].compactMap(\.self)
        for kind in [ProtoAccountKind.meteringOperator, .auditor] {
            reviewers = try await client.all(.accounts(kind: kind)) + reviewers
        }
        var project: MarketListing?
        if let number = LogIndex(argument: form.values["page"]) {
            project = try await pages.node.ledger.page(number)
        }
        let devices: [DeviceProgress] = try await progress(
            of: [owner.id], among: project?.devices.all
        ).devices.filter(\.takesPapers)
        let active: [V1.Account] = try await pages.node.chain.read { [reviewers] chain in
            try reviewers.filter {
                try $0.mayReview(owner) && chain.ledgerState.standing(ofReviewer: $0.id) == .active
            }
        }
        return PapersForm(
            owner: owner, reviewers: active, devices: devices,
            names: try await deviceNames(devices.prefix(PapersForm.listedDevices).map(\.id)),
            subject: project?.page?.presentation.name)
    }

    func change(_ kind: ProtoDocumentKind, _ form: FileForm) async throws -> PortalAnswer {
        if let id = Int64(form.values["report"]) {
            return try await handle(report: id, forwards: form.values["do"] == "forward")
        }
        let lacksDevices: Bool =
            kind == .evidence && form.values["do"] == Procedure.send.rawValue
            && form.values.all(RequestField.devices.rawValue).joined().allSatisfy(\.isWhitespace)
        return try await perform(
            form, at: .documents(kind),
            problems: lacksDevices
                ? ["devices": Phrase("Choose at least one device.").localized] : [:],
            next: { $0 == .send ? $1.map { .document(kind, $0) } : nil },
            again: { try await list(kind, $0) })
    }

    func page(_ number: LogIndex, _ form: FormState) async throws -> PortalAnswer {
        let business: Business = business
        let thread: DocumentThread = try await business.thread(number)
        let kind: ProtoDocumentKind = thread.first.header.kind
        guard kind == .case || kind == .evidence else { return .redirect(.document(kind, number)) }
        try require(kind.roles)
        let deal: Deal? = try await business.sales.enclosedDeal(in: thread.first)
        var view: CaseView = CaseView(
            thread: thread, deal: deal,
            accounts: try await client.accounts(
                thread.parties + (deal?.thread.parties ?? [])),
            visitor: visitor, form: form, now: context.clock.now)
        if let deal, visitor.isInitiative {
            let warnings: SaleWarnings = try await business.sales.warnings(
                about: deal, seller: nil, business.sales.deliveries(of: deal))
            view.warnings = warnings.sentences
            view.isDoubted = warnings.stopsSale
        }
        if let named = try await business.reviews.devices(in: thread),
            let owner = view.accounts[thread.first.header.author]
        {
            var model: PapersModel = try await .load(thread, named, on: self)
            try await model.show(page: Int(form.values["page"]) ?? 1, client)
            let isReviewer: Bool =
                visitor.isReviewer && view.accounts[visitor.account]?.mayReview(owner) == true
            if isReviewer { try await model.prepareDecision(on: self) }
            if isReviewer || owner.id == visitor.account { try await model.loadProfiles(on: self) }
            return .page(
                PapersView(
                    model: model, owner: owner, isReviewer: isReviewer, form: form,
                    messages: view.messages,
                    recalls: isReviewer ? try await recalls(of: owner.id, model) : [],
                    standingApproval: isReviewer
                        ? try await StandingApprovalPage(visit: visit, papers: thread.number).card(
                            model, form) : .empty, isOwner: owner.id == visitor.account
                ).page)
        }
        view.recall = LogIndex(argument: thread.first.fields["recall"] ?? "")
        if thread.first.fields["recallOf"] != nil {
            view.recall = try await client.all(.recalls()).last { $0.document == thread.number }?
                .entry
        }
        return .page(view.page)
    }

    func change(_ kind: ProtoDocumentKind, _ number: LogIndex, _ form: FileForm) async throws
        -> PortalAnswer
    {
        if [StandingApprovalPage.give, StandingApprovalPage.end].contains(form.values["do"]) {
            let state: FormState = try await StandingApprovalPage(visit: visit, papers: number)
                .change(form.values)
            guard state.hasSucceeded else { return try await refused(page(number, state)) }
            return redirect(to: .paper(number), saying: state.notice)
        }
        var form: FileForm = form
        if let choice = PapersView.Choice(rawValue: form.values["choice"]),
            form.values["do"].isEmpty
        {
            let problems: [String: String] = try await complete(&form.values, choice, of: number)
            guard problems.isEmpty else {
                return try await refused(
                    page(number, FormState(values: form.values, problems: problems)))
            }
        }
        return try await perform(
            form, at: .document(kind, number), again: { try await page(number, $0) })
    }

    /// Turns the button and the ticks of a decision into the fields of its procedure.
    ///
    /// - Returns: the form's problems.
    private func complete(
        _ values: inout FormValues, _ choice: PapersView.Choice, of number: LogIndex
    )
        async throws -> [String: String]
    {
        let ticked: DeviceRanges = .init(
            values.all(DecisionView.tickName).compactMap { DeviceID(argument: $0) })
        if choice.needsTicks, ticked.count == 0 {
            return ["devices": Phrase("Tick at least one device.").localized]
        }
        guard !choice.asks else {
            guard values.filled("note") != nil else {
                return ["note": Phrase("Write your question.").localized]
            }
            if choice.needsTicks {
                values.set(["\(ticked.text): \(values.exact("note"))"], as: "note")
            }
            values.add(Procedure.send.rawValue, as: "do")
            values.add(number.urlText, as: "thread")
            return [:]
        }
        let procedure: Procedure = choice.declines ? .reject : .approve
        values.add(procedure.rawValue, as: "do")
        values.add(number.urlText, as: "document")
        let thread: DocumentThread = try await business.thread(number)
        guard var chosen = try await business.reviews.devices(in: thread) else { return [:] }
        if choice == .all, values.filled("declineOthers") == "yes" {
            return [
                "devices": Phrase("To decline some devices, approve only the ticked ones.")
                    .localized
            ]
        }
        if choice.needsTicks { chosen = ticked }
        if choice.needsTicks || chosen != thread.first.devices() {
            values.add(chosen.text, as: "devices")
        }
        guard values.filled("note") == nil else { return [:] }
        if choice.declines || choice == .ticked && values.filled("declineOthers") == "yes" {
            return ["note": Phrase("Say why you decline.").localized]
        }
        let model: PapersModel = try await .load(thread, chosen, on: self)
        return model.devices.contains(where: model.isDoubtful)
            ? ["note": Phrase("Say why you approve a doubtful device.").localized] : [:]
    }

    /// The member signs the case, and leaves out the reporter's contact.
    private func handle(report id: Int64, forwards: Bool) async throws -> PortalAnswer {
        guard handlesReports else { throw UnreadableDocument(.forbidden) }
        var path: PortalURL = .cases
        guard let report = try await store.reports().first(where: { $0.id == id }) else {
            return .redirect(path)
        }
        if forwards {
            let sponsor: AccountID? = try await ReportSubject(report.about)?.owner(client)?
                .sponsor
            let readers: [AccountID] = [sponsor, .initiative].compactMap(\.self).filter {
                $0 != visitor.account
            }
            guard !readers.isEmpty else {
                return redirect(
                    to: path,
                    saying: .notice(
                        tr("This report is yours to decide. Take a measure below, or delete it."),
                        .neutral))
            }
            let fields: [String: String] = [
                "subject": Phrase("Report about {subject}", ["subject": report.about]).localized,
                "about": report.about, "note": report.text,
            ]
            let request: OperationRequest = operation(
                "case", key: "report \(id) \(report.time)", roles: .all)
            path = .caseThread(try await business.openCase(fields, to: readers, as: request))
        }
        try await store.deleteReport(id)
        return .redirect(path)
    }

    /// Also those of the accounts that sold it one of the devices.
    private func recalls(of owner: AccountID, _ model: PapersModel) async throws -> [RecallCase] {
        let earlier: [DeviceID: V1.Device] = try await client.devices(
            model.devices.compactMap(\.predecessor))
        var recalls: [V1.Recall] = []
        for id in Set(earlier.values.map(\.owner) + [owner]) {
            recalls += try await client.all(.recalls(producer: id))
        }
        return RecallCase.all(recalls)
    }
}
