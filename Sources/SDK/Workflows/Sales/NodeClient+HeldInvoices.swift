package import Client
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Invoices whose bank account may belong to somebody who no longer acts for the seller.
extension NodeClient {
    /// The same sales, with those open invoices on hold.
    package func holdingInvoices(of deals: [Deal]) async throws -> [Deal] {
        let owed: Set<AccountID> = .init(deals.filter { !$0.account.payable.isEmpty }.map(\.seller))
        guard !owed.isEmpty else { return deals }
        let sellers: [AccountID: V1.Account] = try await accounts(owed)
        var checked: [Deal] = deals
        for (index, deal) in deals.enumerated() {
            guard let seller = sellers[deal.seller] else { continue }
            for header in deal.account.payable.map(\.document.header) {
                guard try await isFromFormerAgent(header, of: seller) else { continue }
                checked[index].heldInvoices.insert(header.number)
            }
        }
        return checked
    }

    private func isFromFormerAgent(_ invoice: V1.DocumentHeader, of seller: V1.Account)
        async throws -> Bool
    {
        // A sponsor may know its client's own key, so the signer does not matter here.
        if try await hasChangedSponsor(seller, since: invoice) { return true }
        let signers: [V1.TransactionSigner] = try await find(.entry(invoice.entry))?.signers ?? []
        for signer in signers where !seller.keys.contains(signer.publicKey) {
            guard let holder = try await find(.key(signer.publicKey))?.account else { continue }
            guard holder != seller.id else { continue }
            let stillSells: Bool = try await all(.delegations(of: seller.id)).contains {
                $0.delegate == holder && $0.validUntilEntry == nil && $0.roles.contains(.trading)
            }
            if !stillSells { return true }
        }
        return false
    }

    private func hasChangedSponsor(_ seller: V1.Account, since invoice: V1.DocumentHeader)
        async throws -> Bool
    {
        guard let changed = seller.sponsorChanged else { return false }
        guard changed == invoice.time else { return changed > invoice.time }
        // Times have whole seconds, so the order of the entries decides.
        return try await all(.transactions(account: seller.id, action: .changeSponsor)).contains {
            $0.time == changed && $0.entry > invoice.entry
        }
    }
}
