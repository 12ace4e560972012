import Client
import FormData
import HTTPTypes
import Ledger
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles the requests under People.
struct PeoplePage: VisitorPage {
    let visit: Visit

    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:], notice: HTML = .empty
    ) async throws -> PortalAnswer {
        let model = try await PeopleModel.load(
            visitor, store, client, at: context.clock.now)
        return .page(
            PeopleView(model: model, values: values, problems: problems, notice: notice).page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.roles.contains(.admin) else {
            return .problem(
                Phrase("Only administrators can do that"),
                tr("Ask an administrator of your account."), .forbidden)
        }
        if values["do"] == AccountErasure.name {
            return try await AccountErasure(visit: visit).perform(values) {
                try await page(notice: $0)
            }
        }
        switch PeopleForm(values) {
        case .invalid(let field, let problem):
            return try await page(values, problems: [field: problem.localized])
        case .delegate(let roles): return try await delegate(roles, values)
        case .extendAccess(let roles): return try await delegate(roles, values, keepsRoles: true)
        case .endAccess(let key, let choices):
            let ending = AccessEnding(key: key, store: store, signer: signer)
            guard ConfirmationPage.isConfirmed(values) else {
                return .page(try await view(of: ending.preview()).page)
            }
            return try await page(notice: view(of: ending.run(choices)).result)
        case .requireCodes(let isRequired):
            guard visitor.hasSecond, !visitor.isClient else { return .redirect(.people) }
            if isRequired {
                try await pages.authenticator.requireCodes(by: ownSigner)
            } else {
                try await store.requireCodes(false, of: visitor.own)
            }
            return .redirect(.people)
        case .createToken(let name, let roles, let days):
            return try await page(notice: createToken(name, roles, days: days, values))
        case .invite(let name, let roles):
            return try await page(notice: invite(name, roles, values))
        }
    }

    private func createToken(_ name: String, _ roles: KeyRoles, days: UInt64?, _ values: FormValues)
        async throws -> HTML
    {
        let granted: Authenticator.Granted? = try await pages.authenticator.makeToken(
            name, roles, seconds: days.map { $0 * Timestamp.secondsPerDay }, by: ownSigner,
            as: operation("token", values, roles: .admin))
        guard let granted else { return .doneBefore }
        return TokenView(
            token: granted.secret, account: visitor.own, address: pages.settings.address,
            pending: granted.transaction
        ).notice
    }

    private func invite(_ name: String, _ roles: KeyRoles, _ values: FormValues) async throws
        -> HTML
    {
        let granted: Authenticator.Granted? = try await pages.authenticator.invite(
            name, roles, by: signer, as: operation("invitation", values, roles: .admin))
        guard let granted else { return .doneBefore }
        return InvitationView(
            name: name, code: granted.secret, address: pages.settings.address,
            pending: granted.transaction
        ).notice
    }

    private func view(of effects: AccessEnding.Effects) async throws -> AccessEndingView {
        let accounts: [AccountID] = effects.leftovers.delegates + effects.leftovers.recoveries
        let webhooks: [AccountWebhook] = try await store.webhooks(of: visitor.own)
        return AccessEndingView(
            model: effects, names: try await client.names(of: accounts),
            hasWebhooks: webhooks.contains { $0.maker == effects.key })
    }

    private func delegate(_ roles: KeyRoles, _ values: FormValues, keepsRoles: Bool = false)
        async throws -> PortalAnswer
    {
        var problems: [String: String] = [:]
        guard let id = try await values.account("delegate", client, &problems) else {
            return try await page(values, problems: problems)
        }
        let all: [V1.Delegation] = try await client.all(.delegations(of: visitor.account))
        let present: KeyRoles =
            all.first { $0.delegate == id && $0.validUntilEntry == nil }?.roles ?? []
        let granted: KeyRoles = keepsRoles ? present.union(roles) : roles
        if keepsRoles, granted == present { return try await page() }
        do {
            try await record(values, .admin) { Administration.delegate(id, granted).action }
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["delegate": reason.localized])
        }
        let lost: KeyRoles = present.subtracting(granted)
        let loss: HTML = tr(
            "The account no longer has this access: {roles}.", ["roles": lost.phrase])
        let warning: HTML = lost.isEmpty ? .empty : .notice(loss, .waiting)
        return try await page(notice: .done(tr("The change is saved.")) + warning)
    }
}
