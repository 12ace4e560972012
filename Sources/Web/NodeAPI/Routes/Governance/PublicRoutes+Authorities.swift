import Gateway
import Ledger
import LedgerSchema
import Primitives

extension PublicRoutes {
    /// Who votes, who voted and who will.
    func addAuthorities(to table: inout RouteTable) {
        table.list(
            "/v1/authorities", "Sets of authorities by epoch, the present one first.",
            of: AuthoritySetRecord.fields
        ) { _ in
            ListSource("authorities", .number, by: \.set.epoch) {
                try await gateway.authoritySets(before: $0, limit: $1)
            }
        }
        table.list(
            "/v1/authority-changes", "Changes of the set, newest first.", of: AuthorityChange.fields
        ) { _ in
            ListSource("authority-changes", .number, by: \.number) {
                try await gateway.authorityChanges(before: $0, limit: $1)
            }
        }
        table.item(
            "/v1/authority-changes/{id}", "A change of the set.", as: AuthorityChange.fields,
            called: "authority change", by: .entry
        ) { try await gateway.authorityChange($0) }
        table.list(ProposalRecord.self, "Proposals under shared control, newest first.")
        table.item(
            ProposalRecord.self, "A proposal with its old and new values.", called: "proposal")
        table.list(
            "/v1/double-votes", "Double votes on record, latest epoch first.",
            of: DoubleVoteRecord.fields
        ) { _ in
            ListSource("double-votes", .doubleVote, by: \.position) {
                try await gateway.doubleVotes(before: $0, limit: $1)
            }
        }
        table.list(
            "/v1/authority-joins", "Keys that accounts have presented for seats.",
            of: AuthorityJoinsRecord.fields
        ) { _ in
            ListSource("authority-joins", .text(TextForm.account.read), by: \.account) {
                try await gateway.authorityJoins(after: $0, limit: $1)
            }
        }
    }
}
