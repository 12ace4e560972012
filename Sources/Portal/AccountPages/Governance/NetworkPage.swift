import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import SwiftProtobuf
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
        let hasSharedControl: Bool = try await client.parametersInForce().sharedControl > 0
        let governs: Bool = visitor.isInitiative || hasSharedControl
        if governs, let power = Power(rawValue: values["power"]) {
            return try await PowerPage(visit: visit, power: power).form(values)
        }
        if values.filled("change") != nil { return try await BallotPage(visit: visit).page(values) }
        // A user who sorts or pages the yields should not scroll past the members each time.
        let browsesYields: Bool =
            governs && ["yields", "yieldsSort"].contains { values.filled($0) != nil }
        let members: HTML = browsesYields ? .empty : try await members()
        guard governs else {
            return .page(NetworkView.page(notice + members, hasProblems: !problems.isEmpty))
        }
        var problems = problems
        let country = values.filled("in") == nil ? nil : values.country("in", &problems)
        let model = try await NetworkModel.load(values, country: country?.code, client)
        return .page(
            NetworkView(
                model: model, values: values, problems: problems, notice: notice, members: members,
                hasSharedControl: hasSharedControl,
                unusedPowers: try await PowerPage.unusedPowers(pages.node)
            ).page)
    }

    private func members() async throws -> HTML {
        let membership: Membership = try await .init(client)
        let names: AccountNames = try await client.names(of: membership.seats.map(\.account))
        return try await BallotPage(visit: visit).cards(membership)
            + MembersView(model: membership, names: names).html
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        if values["do"] == "vote", visitor.isMember {
            return try await BallotPage(visit: visit).approve(values)
        }
        if ["reject", "explain"].contains(values["do"]), visitor.isMember || visitor.isInitiative {
            return try await BallotPage(visit: visit).comment(
                values, against: values["do"] == "reject")
        }
        guard try await governs() else { return try await page() }
        if let power = Power(rawValue: values["power"]) {
            return try await PowerPage(visit: visit, power: power).change(values)
        }
        if values["do"] == "withdraw" { return try await withdraw(values) }
        let isAboutAccount = ["approve", "suspend"].contains(values["do"])
        do {
            if isAboutAccount { return try await setStatus(values) }
            return try await values["do"] == "cancel" ? cancel(values) : setYield(values)
        } catch ClientFailure.refused(let reason) {
            return try await page(
                values, problems: [isAboutAccount ? "account" : "effective": reason.localized])
        }
    }

    private func withdraw(_ values: FormValues) async throws -> PortalAnswer {
        guard let change = UInt64(values["change"]) else { return .redirect(.network) }
        let receipt: FinalReceipt = try await record(values, .admin) {
            .withdrawAuthorityChange(.with { $0.change = change })
        }
        return try await page(notice: .done(result(receipt, or: tr("The proposal is withdrawn."))))
    }

    private func governs() async throws -> Bool {
        guard !visitor.isInitiative else { return true }
        guard visitor.isMember else { return false }
        return try await client.parametersInForce().sharedControl > 0
    }

    private func setStatus(_ values: FormValues) async throws -> PortalAnswer {
        var problems: [String: String] = [:]
        guard let id = try await values.account("account", client, &problems) else {
            return try await page(values, problems: problems)
        }
        let account = try await client.get(.account(id))
        let name = HTML(user: account.name)
        if values["do"] == "approve" {
            let receipt: FinalReceipt = try await record(values, .admin) {
                Administration.approve(id).action
            }
            return try await page(
                notice: .done(result(receipt, or: tr("{name} can act now.", ["name": name]))))
        }
        guard ConfirmationPage.isConfirmed(values) else {
            return NetworkView.confirmSuspension(
                of: account, values,
                hasSharedControl: try await client.parametersInForce().sharedControl > 0)
        }
        let reason: ProtoSuspensionReason = .init(typed: values["reason"]) ?? .unspecified
        let receipt: FinalReceipt? = try await carryOut("suspend-account", .admin, values) { plan in
            plan.add(Administration.suspend(id, reason).action)
            guard let note = values.filled("note") else { return }
            try OversightSteps(business: business, plan: plan).explainSuspension(
                of: "\(id)", note, to: id)
        }.receipts.first
        let done: HTML = tr("The account of {name} is suspended.", ["name": name])
        return try await page(notice: .done(receipt.map { result($0, or: done) } ?? done))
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
        let receipt: FinalReceipt = try await record(values, .admin) { preview.action }
        return try await yields(of: request.country, result(receipt, or: tr("The yield is set.")))
    }

    private func cancel(_ values: FormValues) async throws -> PortalAnswer {
        guard let country = CountryCode(values["country"]),
            let effective = Moment(argument: values["effective"])
        else { return .redirect(.network) }
        let receipt: FinalReceipt = try await record(values, .admin) {
            Administration.cancelYield(country, effective: effective.timestamp).action
        }
        return try await yields(of: country, result(receipt, or: tr("The change is cancelled.")))
    }

    /// The changed country may not be on the first page of all yields.
    private func yields(of country: CountryCode, _ result: HTML) async throws -> PortalAnswer {
        try await page(FormValues(encoded: "in=\(country)"), notice: .done(result))
    }
}
