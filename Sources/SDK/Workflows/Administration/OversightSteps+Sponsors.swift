import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// A client's change of sponsor.
extension OversightSteps {
    func changeSponsor(_ input: inout RequestReader) async throws -> Summary {
        var action: ProtoChangeSponsor = .init()
        if input.text(.client) != nil {
            guard input.text(.to) == nil else {
                throw InvalidRequest([.to: Phrase("Name either a client or a new sponsor.")])
            }
            action.client = try await namedAccount(in: .client, &input).rawValue
            plan.add(.changeSponsor(action))
            return Summary(Phrase("The client can change to you within 30 days."))
        }
        action.sponsor = try await namedAccount(in: .to, &input).rawValue
        action.former = try await client.get(.account(account)).sponsor?.rawValue ?? 0
        guard action.sponsor != action.former else { return .recorded }
        plan.add(.changeSponsor(action))
        do {
            _ = try await plan.tried()
        } catch ClientFailure.refused(let reason) where reason.code == .consentInvalid {
            throw InvalidRequest([
                .to: Phrase("Ask the new sponsor to agree first. Its consent lasts 30 days.")
            ])
        }
        let sponsor: V1.Account = try await client.get(.account(AccountID(action.sponsor)))
        let access = Phrase(
            "{name} can then suspend your devices. Your present sponsor loses its access.",
            ["name": PhraseValue.user(sponsor.name)])
        let invoices = Phrase("Your open invoices go on hold until you send them again.")
        plan.consequences = Phrase(sentences: [access, invoices])
        return Summary(
            Phrase("Your sponsor is changed. Delegate to the new one if it is to act for you."))
    }

    private func namedAccount(in field: RequestField, _ input: inout RequestReader) async throws
        -> AccountID
    {
        let name: String = input.words(field, isRequired: true)
        try input.invalid.check()
        return try await InvalidRequest.checking(field) { try await client.account(called: name) }
    }
}
