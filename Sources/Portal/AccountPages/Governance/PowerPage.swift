import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The form for one power of the initiative, which shows the old and new values before signing.
struct PowerPage: VisitorPage {
    let visit: Visit
    let power: Power

    /// - Parameter unused: powers over parts that the network does not use. They are folded away
    ///   rather than left out, because they also set those parts up.
    static func menu(hasSharedControl: Bool, unused: [Power]) -> HTML {
        func list(_ powers: [Power]) -> HTML {
            .bullets(powers.map { HTML.link(.network.with("power", $0.rawValue), HTML($0.title)) })
        }
        let powers: [Power] = Power.allCases.filter { hasSharedControl || $0 != .successor }
        var body: HTML = list(powers.filter { !unused.contains($0) })
        if !unused.isEmpty { body += .folded(tr("Not used on this network"), list(unused)) }
        return .card(
            tr("Change the network"),
            note: hasSharedControl ? tr("Each change is a proposal to the members.") : .empty, body)
    }

    static func unusedPowers(_ node: HostNode) async throws -> [Power] {
        let usesRegistries: Bool = try await node.usesRegistries()
        let usesEDM: Bool = try await node.usesEDM()
        var powers: [Power] = []
        if !usesRegistries { powers += [.programme, .registrars] }
        if !usesEDM { powers += [.units, .rate] }
        if !usesRegistries, !usesEDM { powers.append(.policy) }
        return powers
    }

    func form(
        _ values: FormValues, problems: [String: String] = [:], notice: HTML = .empty
    ) async throws -> PortalAnswer {
        var fields: [HTML.FormField] = try await power.fields(client).map { field in
            HTML.FormField(
                field.name, HTML(field.label), value: values.filled(field.name) ?? field.value,
                problem: problems[field.name], isRequired: field.isRequired)
        }
        if try await client.parametersInForce().sharedControl > 0 {
            fields.append(BallotForms.reasonField(values.exact("why")))
        }
        let form: HTML = .form(
            .network, tr("Preview"), HTML.hidden("power", power.rawValue) + .fields(fields))
        return .page(
            PortalPage(
                power.title, menu: .network, hasProblems: !problems.isEmpty || !notice.isEmpty,
                body: "<section class=\"narrow\">\(notice)\(form)</section>\n"))
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        do {
            let request: Power.Request = try await power.request({ values.filled($0) }, client)
            // An invalid reason must be refused before the proposal is made.
            guard values["why"].utf8.count <= LedgerLimits.reasonBytes else {
                throw ClientFailure.refused(Phrase("Shorten your reason."))
            }
            guard ConfirmationPage.isConfirmed(values) else { return preview(request, values) }
            if let problem = try await passwordProblem(values) {
                return preview(request, values, problem: problem.localized)
            }
            let done: FinishedOperation<LogIndex?> = try await carryOut("power", .admin, values) {
                try await signer.propose(request.action, reason: values.filled("why"), in: $0)
            }
            let receipt: FinalReceipt =
                try await client.proposingReceipt(of: done) ?? done.firstReceipt()
            return redirect(to: .network, saying: .done(result(receipt, or: tr("It is recorded."))))
        } catch let problem as Power.Problem {
            return try await form(values, problems: [problem.field: problem.message.localized])
        } catch ClientFailure.refused(let reason) {
            return try await form(values, notice: .notice(HTML(reason.phrase), .bad))
        }
    }

    /// Asks for the password, as a vote does.
    private func preview(_ request: Power.Request, _ values: FormValues, problem: String? = nil)
        -> PortalAnswer
    {
        let hidden: [HTML] = values.filled.filter {
            !["for", "sure", "password"].contains($0.name)
        }
        .map { HTML.hidden($0.name, $0.value) }
        let table: HTML = BallotView.table(
            request.values.map { ($0.field.phrase, $0.oldText, $0.newText) })
        let form: HTML = .form(
            .network, HTML(power.title),
            hidden.joined(by: .empty) + HTML.hidden("sure", "yes")
                + .fields([.password(problem: problem)]))
        return .page(
            PortalPage(
                ConfirmationPage.title, menu: .network, hasProblems: problem != nil,
                body: """
                    <section class="narrow">\(table)\(form)
                    \(HTML.paragraph(.link(.network, tr("No, back"))))</section>

                    """))
    }
}

extension VisitorPage {
    /// Says that an action became a proposal, or else that it is done.
    func result(_ receipt: FinalReceipt, or done: HTML) -> HTML {
        receipt.proposalState(at: client.clock.now).map { HTML($0) } ?? done
    }
}
