import Foundation
import GRDB
import Ledger
package import LedgerSchema
import Primitives
import Wire

/// Names of accounts and beneficiaries by the words in them.
extension ChainAccess {
    /// Whose names they are. Numbers are frozen.
    private enum NameKind: Int64 {
        case account = 1
        /// By the first statement that has the name.
        case beneficiary = 2
    }

    /// Rows of one word that are looked through.
    private static let nameLimit = 2_000

    /// Takes a changed leaf, after the index of lists has.
    func indexName(_ key: StateKey, _ value: Data?) throws {
        guard let value else { return }
        switch key.kind {
        case .account:
            let account = try decode(ProtoAccountValue.self, value, key)
            try index(account.legalName, .account, key.word0)
        case .redemption:
            let redemption = try decode(ProtoRedemptionValue.self, value, key)
            let first = try direct(.postingAfter)
            first.bind(1, Facet.redemptionBeneficiary.rawValue)
            first.bind(2, FilterValue.text(redemption.beneficiary).posting)
            first.bind(3, Int64(0))
            // The same name again needs no second row.
            guard try first.first({ $0.number(0) }) == key.word0 else { return }
            try index(redemption.beneficiary, .beneficiary, key.word0)
        default: return
        }
    }

    private func index(_ name: String, _ kind: NameKind, _ item: UInt64) throws {
        for word in NameWords.words(of: name) {
            try run(
                "INSERT OR IGNORE INTO name VALUES (?, ?, ?)",
                [kind.rawValue, word, Int64(bitPattern: item)])
        }
    }

    /// Makes the index of names anew from the state.
    func indexAllNames() throws {
        for kind in [StateKind.account, .redemption] {
            try forEachLeaf(of: kind) { try indexName($0, $1) }
        }
    }

    /// Accounts and beneficiaries whose names have words that begin as those asked for.
    package func named(_ text: String, limit: Int) throws -> NameMatches {
        let words = NameWords.words(of: text)
        var matches = NameMatches()
        // The longest one leaves the fewest.
        guard let longest = words.max(by: { $0.count < $1.count }) else { return matches }
        for item in try items(.account, beginning: longest) {
            guard matches.accounts.count < limit else { break }
            let account = try message(ProtoAccountValue.self, for: .account(AccountID(item)))
            if let account, NameWords.fits(account.legalName, words) {
                matches.accounts.append(AccountRecord(id: AccountID(item), value: account))
            }
        }
        for item in try items(.beneficiary, beginning: longest) {
            guard matches.beneficiaries.count < limit else { break }
            let entry = LogIndex(item)
            let value = try message(ProtoRedemptionValue.self, for: .redemption(entry))
            if let value, NameWords.fits(value.beneficiary, words) {
                matches.beneficiaries.append(
                    RedemptionRecord(entry: entry, transaction: nil, value: value))
            }
        }
        return matches
    }

    private func items(_ kind: NameKind, beginning word: String) throws -> [UInt64] {
        let rows = try Int64.fetchAll(
            db,
            sql: """
                SELECT item FROM name WHERE kind = ? AND word >= ? AND word < ? LIMIT ?
                """,
            arguments: [kind.rawValue, word, word + "\u{10FFFF}", ChainAccess.nameLimit])
        return Set(rows.map { unsigned($0) }).sorted()
    }
}
