import Catalogue
import Client
import Custody
import FormData
import HTTPTypes
import Localization
import Markup
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles members' votes, and the initiative's decisions about accounts and yields.
struct NetworkPage: VisitorPage {
    let visit: Visit

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:], notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard visitor.isInitiative || visitor.isMember else {
            return .problem(
                Phrase("Network"),
                tr("This page is for the administrators of the initiative and of members."),
                .forbidden)
        }
        let members: HTML = MembersView(
            model: try await .load(for: visitor.own, client),
            failed: problems["password"].map { (UInt64(values["change"]) ?? 0, $0) }
        ).html
        guard visitor.isInitiative else {
            return .page(NetworkView.page(notice + members, hasProblems: !problems.isEmpty))
        }
        var problems = problems
        let country = values.filled("in") == nil ? nil : values.country("in", &problems)
        let model = try await NetworkModel.load(values, country: country?.code, client)
        return .page(
            NetworkView(
                model: model, values: values, problems: problems, notice: notice, members: members
            ).page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        if values["do"] == "vote", visitor.isMember { return try await vote(values) }
        guard visitor.isInitiative else { return try await page() }
        let isAboutAccount = ["approve", "suspend"].contains(values["do"])
        do {
            if isAboutAccount { return try await setStatus(values) }
            return try await values["do"] == "cancel" ? cancel(values) : setYield(values)
        } catch ClientFailure.refused(let reason) {
            return try await page(
                values, problems: [isAboutAccount ? "account" : "effective": reason.localized])
        }
    }

    /// Asks for the password: a browser that was left open must not hand out a seat.
    private func vote(_ values: FormValues) async throws -> PortalAnswer {
        guard let change = UInt64(values["change"]) else { return .redirect(.network) }
        if let problem = try await passwordProblem(values) {
            return try await page(values, problems: ["password": problem.localized])
        }
        try await signed(AuthorityApproval(of: change, client).action)
        return try await page(notice: .done(tr("Your approval is recorded.")))
    }

    private func setStatus(_ values: FormValues) async throws -> PortalAnswer {
        var problems: [String: String] = [:]
        guard let id = try await values.account("account", client, &problems) else {
            return try await page(values, problems: problems)
        }
        let account = try await client.get(.account(id))
        let name = HTML(user: account.name)
        if values["do"] == "approve" {
            try await signed(Administration.approve(id).action)
            return try await page(notice: .done(tr("{name} can act now.", ["name": name])))
        }
        guard ConfirmationPage.isConfirmed(values) else {
            return NetworkView.confirmSuspension(of: account, values)
        }
        let hasRules8: Bool = try await client.hasRules8()
        let reason: ProtoSuspensionReason? = hasRules8 ? .init(typed: values["reason"]) : nil
        try await signed(Administration.suspend(id, reason ?? .unspecified).action)
        if hasRules8, let note = values.filled("note") {
            try await business.explainSuspension(of: "\(id)", note, to: id)
        }
        return try await page(
            notice: .done(tr("The account of {name} is suspended.", ["name": name])))
    }

    private func setYield(_ values: FormValues) async throws -> PortalAnswer {
        var problems: [String: String] = [:]
        guard let request = YieldForm.request(values, &problems) else {
            return try await page(values, problems: problems)
        }
        let preview: YieldRequest.Preview = try await request.preview(client)
        guard ConfirmationPage.isConfirmed(values) else {
            return NetworkView.confirm(request, replacing: preview.current, values)
        }
        try await signed(preview.action)
        return try await yields(of: request.country, tr("The yield is set."))
    }

    private func cancel(_ values: FormValues) async throws -> PortalAnswer {
        guard let country = CountryCode(values["country"]),
            let effective = Moment(argument: values["effective"])
        else { return .redirect(.network) }
        try await signed(Administration.cancelYield(country, effective: effective.timestamp).action)
        return try await yields(of: country, tr("The change is cancelled."))
    }

    /// The changed country may not be on the first page of all yields.
    private func yields(of country: CountryCode, _ result: HTML) async throws -> PortalAnswer {
        try await page(FormValues(encoded: "in=\(country)"), notice: .done(result))
    }
}
